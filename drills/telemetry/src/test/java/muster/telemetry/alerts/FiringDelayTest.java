package muster.telemetry.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import muster.telemetry.alerts.FiringDelay.Episode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FiringDelayTest {

    private static FiringDelay delay(int scrape, int evaluation, int pending, Episode... episodes) throws Exception {
        Rule rule = new Rule(
                true,
                "A",
                "",
                null,
                "",
                Duration.ofSeconds(pending),
                Map.of(),
                null,
                Duration.ZERO,
                new Rule.Position("", 0));
        var intervals = new PrometheusIntervals(Duration.ofSeconds(scrape), Duration.ofSeconds(evaluation));
        return FiringDelay.of(rule, new FiringDelay.Schedule(intervals, Duration.ZERO), 0, 0, _ -> List.of(episodes));
    }

    /** All times are in seconds. */
    @ParameterizedTest
    @CsvSource(useHeadersInDisplayName = true, textBlock = """
            scrape, evaluation, for, fault, tenths, least, most
            15,     15,         30,  600,   10,     30,    60
            60,     60,         60,  600,   10,     60,    180
            15,     60,         90,  600,   10,     120,   195
            60,     15,         30,  10,    2,      30,    53
            15,     15,         30,  10,    0,      30,    30
            """)
    void waitsForScrapeAndEvaluation_addUp(
            int scrape, int evaluation, int pending, int fault, int tenths, int least, int most) throws Exception {
        FiringDelay delay = delay(scrape, evaluation, pending, new Episode(0, 0, fault * 1_000L));

        assertThat(delay.tenths()).isEqualTo(tenths);
        assertThat(delay.least()).hasSeconds(least);
        assertThat(delay.most()).isCloseTo(Duration.ofSeconds(most), Duration.ofMillis(2));
    }

    @Test
    void gapThatNoScrapeSees_doesNotEndTheConditionOfOneSeries() throws Exception {
        Episode first = new Episode(0, 0, 50_000);

        assertThat(delay(15, 15, 60, first, new Episode(0, 53_000, 100_000)).tenths())
                .isEqualTo(8);
        assertThat(delay(15, 15, 60, first, new Episode(1, 53_000, 100_000)).tenths())
                .isZero();
    }
}
