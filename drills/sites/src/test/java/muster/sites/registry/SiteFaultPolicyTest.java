package muster.sites.registry;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import muster.engine.error.UserException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The nodes, faults and hours that a site's permission allows. */
final class SiteFaultPolicyTest {

    private static SiteFaultPolicy allowed(SiteEntry.@Nullable Allowance allowance, String time) {
        SiteEntry entry = new SiteEntry("prod", "/k", "c", null, null, null, null).with(allowance);
        return new SiteFaultPolicy(entry, () -> ZonedDateTime.parse("2026-01-05T%s:00Z".formatted(time)));
    }

    @Test
    void withoutPermission_drillsAreRefused() {
        assertThatThrownBy(() -> allowed(null, "12:00").requireAnything())
                .isInstanceOf(UserException.class)
                .hasMessage("drills are not allowed on prod");
        assertThatThrownBy(() -> allowed(null, "12:00").require("n1", "kill")).isInstanceOf(UserException.class);
    }

    @Test
    void otherNodesAndFaults_areRefused() {
        SiteFaultPolicy some = allowed(new SiteEntry.Allowance(List.of("n2"), List.of("kill"), null, null), "12:00");
        assertThatCode(() -> some.require("n2", "kill")).doesNotThrowAnyException();
        assertThatThrownBy(() -> some.require("n1", "kill"))
                .hasMessageContaining("drills are not allowed on node n1 of prod");
        assertThatThrownBy(() -> some.require("n2", "pause")).hasMessageContaining("pause is not allowed on prod");
    }

    @ParameterizedTest
    @CsvSource({
        "09:00-17:00, 08:59, false",
        "09:00-17:00, 09:00, true",
        "09:00-17:00, 16:59, true",
        "09:00-17:00, 17:00, false",
        "22:00-06:00, 23:00, true",
        "22:00-06:00, 05:59, true",
        "22:00-06:00, 06:00, false",
        "22:00-06:00, 12:00, false"
    })
    void drills_areAllowedOnlyInTheirTimeRange(String hours, String time, boolean may) {
        SiteEntry.Allowance allowance = new SiteEntry.Allowance(List.of(), List.of(), hours, "UTC");
        if (may) {
            assertThatCode(() -> allowed(allowance, time).requireAnything()).doesNotThrowAnyException();
        } else {
            assertThatThrownBy(() -> allowed(allowance, time).requireAnything())
                    .hasMessageContaining(
                            "drills are allowed on prod only at %s (UTC); the time there is %s".formatted(hours, time));
        }
    }

    @Test
    void timeRange_appliesInItsTimeZone() {
        SiteEntry.Allowance allowance = new SiteEntry.Allowance(List.of(), List.of(), "09:00-17:00", "Asia/Tokyo");
        SiteFaultPolicy there = new SiteFaultPolicy(
                new SiteEntry("prod", "/k", "c", null, null, allowance, null),
                () -> ZonedDateTime.parse("2026-01-05T01:00:00Z").withZoneSameInstant(ZoneId.of("UTC")));
        assertThatCode(there::requireAnything).doesNotThrowAnyException();
    }
}
