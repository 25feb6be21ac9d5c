package muster.engine.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import muster.engine.call.Interval;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Timing checks judge only the time after the first fault. They are undecided if the cluster was not steady before it. */
class BaselineTest {

    private static final DurationLimit HALF_A_SECOND = new DurationLimit.Fixed(Duration.ofMillis(500));

    /** m1 is down from 2 s to 4 s. No operation fails because of that. */
    private static EvidenceBuilder follower() {
        return EvidenceBuilder.members(3)
                .killed(1, "m1", 2_000)
                .recovered(1, 4_000)
                .stalled(3)
                .ended(6_000);
    }

    private static Verdict judge(Check check, EvidenceBuilder builder) {
        return check.evaluate(builder.build());
    }

    private static void unsteady(Verdict verdict, String why) {
        assertThat(verdict).isInstanceOf(Verdict.Undecided.class);
        assertThat(verdict.why()).startsWith("Not steady before the fault: ").contains(why);
    }

    @Test
    void writeGap_isUndecidedWhenWritesPausedBeforeTheFault() {
        EvidenceBuilder paused = follower().steadyWrites(0, 500, 10).steadyWrites(1_200, 6_000, 10);

        unsteady(
                judge(new WriteGap(HALF_A_SECOND), paused),
                "no write was acknowledged for 710 ms ± 4.0 ms from -1.509 s on; 500 ms was allowed");
    }

    @Test
    void writeGap_isMeasuredFromTheFaultOn() {
        EvidenceBuilder paused = follower().steadyWrites(0, 500, 10).steadyWrites(900, 6_000, 10);

        Verdict verdict = judge(new WriteGap(HALF_A_SECOND), paused);

        assertThat(verdict).isInstanceOf(Verdict.Holds.class);
        assertThat(verdict.measured()).startsWith("7.0 ms to 14 ms");
    }

    @Test
    void writeGap_ignoresClientStartup() {
        EvidenceBuilder late = follower().refusedWrites(0, 900, 10).steadyWrites(900, 6_000, 10);

        assertThat(judge(new WriteGap(HALF_A_SECOND), late)).isInstanceOf(Verdict.Holds.class);
    }

    @Test
    void writeGap_isBrokenWhenNoWriteIsAcknowledgedSinceTheFault() {
        EvidenceBuilder dead = follower().steadyWrites(0, 2_000, 10).refusedWrites(2_000, 6_000, 10);

        assertThat(judge(new WriteGap(HALF_A_SECOND), dead)).isInstanceOf(Verdict.Broken.class);
    }

    @Test
    void writeGap_isUndecidedWhenMostOfThePauseLiesBeforeTheFault() {
        EvidenceBuilder straddling = follower().steadyWrites(0, 1_600, 10).steadyWrites(2_300, 6_000, 10);

        Verdict verdict = judge(new WriteGap(HALF_A_SECOND), straddling);

        assertThat(verdict).isInstanceOf(Verdict.Undecided.class);
        assertThat(verdict.why()).startsWith("Writes stopped 409 ms before the fault");
    }

    @Test
    void localReadGap_isUndecidedWhenAMemberPausedBeforeTheFault() {
        EvidenceBuilder builder = follower();
        for (long at = 0; at < 6_000; at += 50) {
            builder.localRead("m1", at, true);
            builder.localRead("m2", at, at < 300 || at > 1_100);
            builder.localRead("m3", at, true);
        }

        unsteady(judge(new LocalReadGap(Duration.ofMillis(500)), builder), "no local read of m2 was acknowledged for");
    }

    @Test
    void elections_areCountedFromTheFaultOn() {
        EvidenceBuilder builder = follower()
                .steadyWrites(0, 6_000, 10)
                .says("m2", "m3", 3, 0, 500, 25)
                .says("m2", "m2", 4, 500, 6_000, 25)
                .says("m3", "m2", 4, 500, 6_000, 25);

        Verdict allowed = judge(new Elections(1), builder);

        assertThat(allowed).isInstanceOf(Verdict.Holds.class);
        assertThat(allowed.measured()).isEqualTo("0 (term 4)");
        unsteady(judge(new Elections(0), builder), "1 election; 0 allowed");
    }

    @Test
    void staleness_isUndecidedWhenReadsWereTooOldBeforeTheFault() {
        EvidenceBuilder builder = follower();
        for (long at = 0; at < 6_000; at += 100) {
            write(builder, at);
            read(builder, at + 50, at > 1_000 && at < 1_900 ? 1_000 : at);
        }

        unsteady(
                judge(new StalenessBound(Duration.ofMillis(500)), builder),
                "a local read returned a value that was overwritten 749 ms before; 500 ms was allowed");
        assertThat(judge(new StalenessBound(Duration.ofMillis(800)), builder).measured())
                .startsWith("0 of 40 stale");
    }

    static List<Check> checksOfTimeAndFailures() {
        return List.of(
                new WriteGap(HALF_A_SECOND),
                new LocalReadGap(Duration.ofMillis(500)),
                new StalenessBound(Duration.ofMillis(500)),
                new Elections(1),
                new WritesStop(),
                new LocalReadsAnswer(),
                new StaleLocalReads(),
                new RedundancyReturns());
    }

    @ParameterizedTest
    @MethodSource("checksOfTimeAndFailures")
    void timingCheck_isUndecidedWhenCallsFailedBeforeTheFault(Check check) {
        EvidenceBuilder builder = follower()
                .says("m2", "m2", 4, 0, 6_000, 25)
                .says("m3", "m2", 4, 0, 6_000, 25)
                .event(5_000, new Event.RedundancyReached(new Interval(0, 0), "3 of 3"));
        for (long at = 0; at < 6_000; at += 10) {
            if (at < 2_000 && at % 100 == 50) {
                builder.unknown("m1", at, at + 1);
            } else {
                builder.acked("m1", at, at + 1);
            }
            builder.localRead("m" + (1 + at / 10 % 3), at, true);
        }

        unsteady(judge(check, builder), "20 of 398 calls failed");
    }

    @Test
    void safetyChecks_judgeTheWholeRun() {
        Evidence evidence = follower()
                .refusedWrites(0, 1_000, 10)
                .steadyWrites(1_000, 1_020, 10)
                .readBack(6_000, 100)
                .build();

        assertThat(new LostWrites(0).evaluate(evidence)).isInstanceOf(Verdict.Broken.class);
    }

    private static void write(EvidenceBuilder builder, long atMillis) {
        call(builder, Operation.Kind.WRITE, atMillis, "v" + atMillis);
    }

    private static void read(EvidenceBuilder builder, long atMillis, long writtenMillis) {
        call(builder, Operation.Kind.LOCAL_READ, atMillis, "v" + writtenMillis);
    }

    private static void call(EvidenceBuilder builder, Operation.Kind kind, long atMillis, String value) {
        long id = builder.build().ops().size();
        long at = atMillis * 1_000_000;
        builder.op(new Operation(
                id,
                0,
                id,
                kind,
                "k0",
                kind.mutates() ? value : null,
                null,
                "m1",
                at,
                at,
                at + 1_000_000,
                new Outcome.Acked(value, new LogPosition("m1", 4, id)),
                null));
    }
}
