package muster.engine.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Times are milliseconds. The members are asked every 20 ms. */
class ElectionTimesTest {

    private static final ElectionTimes.Timeouts ETCD = ElectionTimes.Timeouts.of(EvidenceBuilder.STOCK);

    /** The leader m1 of term 2 is killed at 5 s, and m2 leads in a later term after some time; never if that is 10 s. */
    private static Evidence kill(long after, long term) {
        return EvidenceBuilder.members(3)
                .event(5_000, new Event.StepStarted("1", "inject", ""))
                .killed(1, "m1", 5_000)
                .recovered(1, 15_000)
                .says("m1", "m1", 2, 0, 5_001, 20)
                .dead("m1", 5_020, 15_000, 20)
                .says("m2", "m1", 2, 0, 5_001 + after, 20)
                .says("m2", "m2", term, 5_020 + after, 15_000, 20)
                .ended(16_000)
                .build();
    }

    @Test
    void time_runsFromTheDeathToTheNextLeader() {
        ElectionTimes times = ElectionTimes.of(List.of(kill(2_600, 4), kill(1_100, 3), kill(1_400, 3)), 0, ETCD);

        assertThat(times.millis())
                .zipSatisfy(
                        List.of(1_100L, 1_400L, 2_600L),
                        (measured, real) -> assertThat(measured).isCloseTo(real, within(times.resolutionMillis())));
        assertThat(times.resolutionMillis()).isBetween(20L, 40L);
        assertThat(times.quantile(0.5)).isEqualTo(times.millis().get(1));
        assertThat(times.sentence()).startsWith("After 3 kills").endsWith("1 took more than one term.");
    }

    @Test
    void killWithoutNewLeader_isCountedAndHasNoTime() {
        assertThat(ElectionTimes.of(List.of(kill(1_100, 3), kill(10_000, 3)), 0, null)
                        .sentence())
                .startsWith("After 1 kill,")
                .endsWith("No new leader was seen after 1 more.")
                .doesNotContain("predicted");

        ElectionTimes none = ElectionTimes.of(List.of(kill(10_000, 3)), 0, ETCD);
        assertThat(none.sentence()).isEqualTo("No new leader followed 1 kill.");
        assertThat(none.table()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void prediction_agreesWithSimulatedFollowers(int followers) {
        Random random = new Random(followers);
        long[] simulated = LongStream.generate(
                        () -> random.longs(followers, 1_000, 2_000).min().orElseThrow() - random.nextLong(100))
                .limit(50_000)
                .sorted()
                .toArray();

        for (int percent : List.of(10, 50, 90)) {
            assertThat(ETCD.quantile(percent / 100.0, followers))
                    .isCloseTo(simulated[simulated.length * percent / 100], within(10L));
        }
    }
}
