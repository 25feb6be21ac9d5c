package muster.sites.registry;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.function.Supplier;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.site.FaultPolicy;
import muster.sites.error.SiteError;
import org.jspecify.annotations.Nullable;

/** The faults that the operator allowed on a site with {@code muster site allow}. */
public final class SiteFaultPolicy implements FaultPolicy {

    private static final DateTimeFormatter HOUR = DateTimeFormatter.ofPattern("HH:mm");

    private final SiteEntry site;
    private final Supplier<ZonedDateTime> now;

    /**
     * @param site the site's configuration
     * @param now returns the current time of this machine
     */
    public SiteFaultPolicy(SiteEntry site, Supplier<ZonedDateTime> now) {
        this.site = site;
        this.now = now;
    }

    /**
     * Checks whether drills may run at all.
     *
     * @throws UserException if drills are forbidden on the site, or at this time
     */
    public void requireAnything() {
        require(allowance());
    }

    @Override
    public void require(String node, String fault) {
        SiteEntry.Allowance allowance = allowance();
        require(allowance);
        if (!allowance.nodes().isEmpty() && !allowance.nodes().contains(node)) {
            throw refusal("drills are not allowed on node %s of %s. Allowed: %s"
                    .formatted(node, site.name(), allowance.describe()));
        }
        if (!allowance.faults().isEmpty() && !allowance.faults().contains(fault)) {
            throw refusal("the fault %s is not allowed on %s. Allowed: %s"
                    .formatted(fault, site.name(), allowance.describe()));
        }
    }

    private SiteEntry.Allowance allowance() {
        SiteEntry.Allowance allowance = site.allowance();
        if (allowance == null) {
            throw refusal("drills are not allowed on %s".formatted(site.name()));
        }
        return allowance;
    }

    private void require(SiteEntry.Allowance allowance) {
        String hours = allowance.hours();
        if (hours == null) {
            return;
        }
        ZonedDateTime here = now.get().withZoneSameInstant(zone(allowance));
        if (!within(hours, here.toLocalTime())) {
            throw refusal("drills are allowed on %s only at %s (%s); the time there is %s"
                    .formatted(site.name(), hours, here.getZone().getId(), HOUR.format(here)));
        }
    }

    private static ZoneId zone(SiteEntry.Allowance allowance) {
        @Nullable String zone = allowance.zone();
        return zone == null ? ZoneId.systemDefault() : ZoneId.of(zone);
    }

    /** True for two different times of day, such as {@code 09:00-17:00}. */
    public static boolean isTimeRange(String hours) {
        String[] ends = hours.split("-", -1);
        try {
            return ends.length == 2 && !LocalTime.parse(ends[0]).equals(LocalTime.parse(ends[1]));
        } catch (DateTimeParseException _) {
            return false;
        }
    }

    /** True if a time is within a range. The range can include midnight, and excludes its end. */
    private static boolean within(String hours, LocalTime time) {
        LocalTime from = LocalTime.parse(hours.substring(0, hours.indexOf('-')));
        LocalTime until = LocalTime.parse(hours.substring(hours.indexOf('-') + 1));
        boolean begun = !time.isBefore(from);
        boolean over = !time.isBefore(until);
        return from.isBefore(until) ? begun && !over : begun || !over;
    }

    private UserException refusal(String why) {
        return new UserException(
                SiteError.DRILLS_NOT_ALLOWED.with(why), Suggestion.of("muster site allow %s", site.name()));
    }
}
