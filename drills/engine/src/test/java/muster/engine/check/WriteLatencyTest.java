package muster.engine.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import org.junit.jupiter.api.Test;

class WriteLatencyTest {

    private static final Duration LIMIT = Duration.ofMillis(100);

    /** Writes take 1 ms before the fault, which lasts from 1 s to 2 s. */
    private static Evidence evidence(long latencyMillis) {
        EvidenceBuilder builder = EvidenceBuilder.members(3).steadyWrites(0, 1_000, 10);
        for (long sent = 1_010; sent + latencyMillis < 2_000; sent += 10) {
            builder.acked("m1", sent, sent + latencyMillis);
        }
        return builder.killed(1, "m1", 1_000).recovered(1, 2_000).ended(3_000).build();
    }

    @Test
    void writeLatency_holdsWithinLimitAndReportsBothMedians() {
        Verdict verdict = new WriteLatency(LIMIT).evaluate(evidence(55));

        assertThat(verdict).isInstanceOf(Verdict.Holds.class);
        assertThat(verdict.measured()).isEqualTo("55 ms; 1.0 ms without a fault");
        assertThat(verdict.why()).isEqualTo("With kill of m1, the median latency of 94 writes was at most 55 ms.");
    }

    @Test
    void writeLatency_isBrokenByLongerMedian() {
        assertThat(new WriteLatency(LIMIT).evaluate(evidence(101))).isInstanceOf(Verdict.Broken.class);
    }

    @Test
    void writeLatency_isUndecidedWithoutWritesDuringFault() {
        assertThat(new WriteLatency(LIMIT).evaluate(evidence(950))).isInstanceOf(Verdict.Undecided.class);
    }

    @Test
    void writeLatency_isUndecidedWhenSlowBeforeFault() {
        assertThat(new WriteLatency(Duration.ofNanos(999_999)).evaluate(evidence(55)))
                .isInstanceOf(Verdict.Undecided.class)
                .extracting(Verdict::why)
                .asString()
                .startsWith("Not steady before the fault: the median write took 1.0 ms");
    }
}
