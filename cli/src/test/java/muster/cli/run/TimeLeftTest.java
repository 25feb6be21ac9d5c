package muster.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import muster.engine.report.SampleEvidence;
import org.junit.jupiter.api.Test;

class TimeLeftTest {

    /** Ten runs, each with steps of 25 s. */
    private final TimeLeft time = new TimeLeft(Collections.nCopies(10, SampleEvidence.drill()));

    @Test
    void estimate_followsThePaceOfTheEarlierRuns() {
        assertThat(time.describe(0, Duration.ZERO)).isEqualTo("about 6 min left");
        assertThat(time.after(2, Duration.ofMinutes(2))).isEqualTo(Duration.ofMinutes(8));
        assertThat(time.describe(9, Duration.ofSeconds(9 * 31))).isEqualTo("about 40 s left");
    }

    @Test
    void skippedRuns_doNotShortenTheOthers() {
        assertThat(time.after(8, Duration.ofSeconds(1))).isEqualTo(Duration.ofSeconds(50));
    }
}
