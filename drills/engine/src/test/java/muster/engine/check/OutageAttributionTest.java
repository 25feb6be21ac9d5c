package muster.engine.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import muster.checker.verdict.VerdictKind;
import muster.engine.call.Interval;
import muster.engine.check.OutageAccount.Cause;
import muster.engine.check.OutageAccount.Until;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.member.Prediction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The primary is killed at 1 s. The plan promotes a standby 3 s later, and gives the store 4 s from there. */
class OutageAttributionTest {
    private static final Prediction PLAN = new Prediction.Promotion(Duration.ofSeconds(3), Duration.ofSeconds(7));
    private static final long MILLI = 1_000_000;

    @ParameterizedTest
    @CsvSource({"4000, 5000, HOLDS", "9000, 12000, HOLDS", "4000, 9000, BROKEN", "9000, 14000, BROKEN"})
    void lateOrder_neitherBreaksTheCheckNorExcusesTheStore(long ordered, long resumed, VerdictKind verdict) {
        Evidence run = ended(failover(ordered, resumed).steadyWrites(resumed, 40_000, 10));
        OutageAccount account = OutageAttribution.of(run).orElseThrow().account();

        assertThat(verdict(run)).isEqualTo(verdict);
        assertThat(account.until()).isEqualTo(Until.PROMOTION);
        assertThat(account.nanos(Cause.FAULT::equals) / MILLI).isCloseTo(3_000, within(30L));
        assertThat(account.nanos(Cause::ofMuster) / MILLI).isCloseTo(ordered - 4_000, within(30L));
        assertThat(account.storeLeastNanos() / MILLI).isCloseTo(resumed - ordered, within(30L));
    }

    @ParameterizedTest
    @CsvSource({"21000, 29500, HOLDS", "21000, 38000, BROKEN", "19000, 29500, BROKEN", "31000, 39000, BROKEN"})
    void recovery_excusesOnlyThePauseThatItBeganAndOnlyWhileItRuns(long from, long to, VerdictKind verdict) {
        assertThat(verdict(ended(failover(4_000, 5_000)
                        .steadyWrites(5_000, from, 10)
                        .refusedWrites(from, to, 10)
                        .steadyWrites(to, 40_000, 10))))
                .isEqualTo(verdict);
    }

    @Test
    void stepThatThePlanDoesNotWaitFor_excusesNothing() {
        Evidence run = ended(failover(9_000, 9_100).steadyWrites(9_100, 40_000, 10));

        assertThat(verdict(run.predicted(new Prediction.SecondPrimary(Duration.ofSeconds(4)))))
                .isEqualTo(VerdictKind.BROKEN);
    }

    private static EvidenceBuilder failover(long ordered, long resumed) {
        return EvidenceBuilder.members(3)
                .steadyWrites(0, 1_000, 10)
                .killed(1, "m1", 1_000)
                .refusedWrites(1_000, resumed, 10)
                .event(ordered, new Event.ActionStarted("2.2", "promote", "m2", ""));
    }

    private static Evidence ended(EvidenceBuilder run) {
        return run.event(30_000, new Event.FaultRecovered(1, new Interval(20_000 * MILLI, 30_000 * MILLI)))
                .stalled(1)
                .ended(40_100)
                .build()
                .predicted(PLAN);
    }

    private static VerdictKind verdict(Evidence run) {
        return new WriteGap(new DurationLimit.Predicted()).evaluate(run).kind();
    }
}
