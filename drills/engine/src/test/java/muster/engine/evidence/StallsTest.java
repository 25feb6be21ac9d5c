package muster.engine.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StallsTest {

    private static final long MILLI = 1_000_000;

    private static final Evidence STALLED = EvidenceBuilder.members(3)
            .event(
                    20_000,
                    new Event.PausesMeasured(
                            20_000,
                            300_000,
                            List.of(
                                    new Event.Pause(5_000 * MILLI, 90 * MILLI),
                                    new Event.Pause(9_000 * MILLI, 7 * MILLI),
                                    new Event.Pause(12_000 * MILLI, 2 * MILLI))))
            .ended(20_001)
            .build();

    @Test
    void worstStall_isLongestPauseOfRun() {
        assertThat(STALLED.worstStallNanos()).contains(90 * MILLI);
    }

    @Test
    void timeNearPause_hasLengthOfThatPause() {
        assertThat(STALLED.stallNanosAt(5_010 * MILLI)).isEqualTo(90 * MILLI);
        assertThat(STALLED.stallNanosAt(5_120 * MILLI)).isEqualTo(90 * MILLI);
        assertThat(STALLED.stallNanosAt(8_990 * MILLI)).isEqualTo(7 * MILLI);
    }

    @Test
    void timeInTheBacklogOfALongPause_hasLengthOfThatPause() {
        Event.Pause frozen = new Event.Pause(5_000 * MILLI, 4_000 * MILLI);
        Evidence evidence = EvidenceBuilder.members(3)
                .event(20_000, new Event.PausesMeasured(1, 300_000, List.of(frozen)))
                .ended(20_001)
                .build();

        assertThat(evidence.stallNanosAt(9_400 * MILLI)).isEqualTo(4_000 * MILLI);
        assertThat(evidence.stallNanosAt(12_000 * MILLI)).isZero();
    }

    @Test
    void timeFarFromPauses_hasLengthOfShortestPause() {
        assertThat(STALLED.stallNanosAt(7_000 * MILLI)).isEqualTo(2 * MILLI);
    }

    @Test
    void missingMeasurement_hasNoWorstStall() {
        Evidence unmeasured = EvidenceBuilder.members(3).ended(1).build();

        assertThat(unmeasured.worstStallNanos()).isEmpty();
        assertThat(unmeasured.stallNanosAt(0)).isZero();
    }
}
