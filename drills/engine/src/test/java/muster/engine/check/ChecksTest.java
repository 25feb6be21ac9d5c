package muster.engine.check;

import static muster.engine.check.CheckFixtures.MILLI;
import static muster.engine.check.CheckFixtures.broken;
import static muster.engine.check.CheckFixtures.holds;
import static muster.engine.check.CheckFixtures.members;
import static muster.engine.check.CheckFixtures.millis;
import static muster.engine.check.CheckFixtures.outage;
import static muster.engine.check.CheckFixtures.undecided;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import muster.engine.call.Interval;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.RecoveredWrite;
import muster.engine.check.session.Guarantee;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.member.Prediction;
import org.junit.jupiter.api.Test;

/** Each check with evidence for every verdict: holds, broken and undecided. */
class ChecksTest {

    @Test
    void writeGap_holdsWithinLimit() {
        holds(new WriteGap(millis(1_500)), outage().ended(5_100).build(), "1.01 s ± 0.004 s");
        holds(new WriteGap(new DurationLimit.Predicted()), outage().ended(5_100).build(), "1.01 s ± 0.004 s");
    }

    @Test
    void writeGap_withoutAPrediction_isUndecidedUnlessItsLimitIsFixed() {
        Evidence unpredicted =
                outage().predicts(new Prediction.None()).ended(5_100).build();

        undecided(new WriteGap(new DurationLimit.Predicted()), unpredicted, "Give a fixed limit");
        holds(new WriteGap(millis(1_500)), unpredicted, "1.01 s ± 0.004 s");
    }

    @Test
    void writeGap_isBrokenBeyondLimitAndNamesWrites() {
        broken(
                new WriteGap(millis(900)),
                outage().ended(5_100).build(),
                "acknowledged at -0.009 s, the first one after");
        Evidence none = outage().predicts(new Prediction.NoGap()).ended(5_100).build();
        broken(new WriteGap(new DurationLimit.Predicted()), none, "at 1.001 s");
        broken(
                new WriteGap(new DurationLimit.Predicted()),
                none,
                "last step before it ended: kill of m1, from 0.000 s on");
    }

    @Test
    void writeGap_isAttributedToRecoveryThatCausedIt() {
        Evidence late = members()
                .steadyWrites(0, 3_100, 10)
                .refusedWrites(3_100, 3_800, 10)
                .steadyWrites(3_800, 5_000, 10)
                .killed(1, "m1", 1_000)
                .recovered(1, 3_000)
                .stalled(3)
                .predicts(new Prediction.NoGap())
                .ended(5_100)
                .build();
        broken(
                new WriteGap(new DurationLimit.Predicted()),
                late,
                "last step before it ended: the recovery of kill of m1, from 2.000 s on");
    }

    @Test
    void writeGap_isUndecidedWhenErrorRangeIncludesLimit() {
        undecided(new WriteGap(millis(1_010)), outage().ended(5_100).build(), "may or may not exceed");
    }

    @Test
    void writeGap_isUndecidedWithoutTraffic() {
        Evidence sparse = members()
                .steadyWrites(0, 5_000, 400)
                .killed(1, "m1", 1_000)
                .recovered(1, 2_500)
                .stalled(3)
                .ended(5_100)
                .build();
        undecided(
                new WriteGap(millis(500)),
                sparse,
                "Only 4 writes were attempted while a fault was active; 31 are needed to measure a gap of 500 ms.");
        undecided(new WriteGap(millis(500)), members().stalled(1).ended(1).build(), "No write was attempted");
        undecided(
                new WriteGap(millis(500)),
                members().refusedWrites(0, 500, 10).stalled(1).ended(600).build(),
                "None of 50 writes was acknowledged.");
    }

    @Test
    void writeGap_isUndecidedWithoutPauseMeasurement() {
        Evidence evidence = members().steadyWrites(0, 500, 10).ended(600).build();
        undecided(new WriteGap(millis(500)), evidence, "Muster's own pauses were not measured");
    }

    @Test
    void openWriteGap_isBrokenOnlyBeyondLimit() {
        Evidence evidence = members()
                .steadyWrites(0, 1_000, 10)
                .refusedWrites(1_000, 2_000, 10)
                .stalled(3)
                .ended(2_100)
                .build();
        broken(new WriteGap(millis(500)), evidence, "and none after it");
        undecided(new WriteGap(millis(1_500)), evidence, "until the load ended");
    }

    @Test
    void incompleteRun_isUndecidedOrBroken() {
        undecided(
                new WriteGap(millis(1_500)),
                outage().event(5_050, new Event.Interrupted("INT")).ended(5_100).build(),
                "interrupted by SIGINT");
        undecided(
                new WriteGap(millis(1_500)),
                outage().event(5_050, new Event.RunFailed("m3 died"))
                        .ended(5_100)
                        .build(),
                "m3 died");
        undecided(new WriteGap(millis(1_500)), outage().build(), "the run did not finish");
        broken(new WriteGap(millis(900)), outage().build(), "acknowledged at -0.009 s");
    }

    @Test
    void lostWrites_holdsWhenEveryWriteIsFound() {
        Evidence evidence = members()
                .steadyWrites(0, 30, 10)
                .readBack(100, 0, 1, 2)
                .ended(200)
                .build();
        holds(new LostWrites(0), evidence, "0 of 3");
    }

    @Test
    void lostWrites_namesMissingAcknowledgedWrites() {
        Evidence evidence = members()
                .steadyWrites(0, 50, 10)
                .readBack(100, 0, 2, 3)
                .ended(200)
                .build();
        broken(
                new LostWrites(0),
                evidence,
                "write 1 of client 1 (k1 = v1) was acknowledged by m1 at 0.011 s and is not in the store");
        broken(new LostWrites(1), evidence, "write 4 of client 4");
        holds(new LostWrites(2), evidence, "2 of 5");
    }

    @Test
    void writeWithDifferentValue_isLost() {
        Evidence evidence = members()
                .steadyWrites(0, 20, 10)
                .found(new RecoveredWrite(1, "something else", 1, new LogPosition("m1", 4, 7)))
                .readBack(100, 0)
                .ended(200)
                .build();
        broken(new LostWrites(0), evidence, "write 1 of client 1");
    }

    @Test
    void lostWrites_isBrokenByAppliedRefusalOrDuplicate() {
        Evidence risen = members()
                .acked("m1", 0, 1)
                .refused("m1", 2, 3)
                .readBack(100, 0, 1)
                .ended(200)
                .build();
        broken(
                new LostWrites(0),
                risen,
                "write 1 of client 1 (k1 = v1) was refused by m1 at 0.003 s and is in the store");
        Evidence twice =
                members().acked("m1", 0, 1).found(0, 2).readBack(100).ended(200).build();
        broken(new LostWrites(0), twice, "applied more than once");
    }

    @Test
    void unknownWrite_mayBeAppliedOrNot() {
        Evidence evidence = members()
                .acked("m1", 0, 1)
                .unknown("m1", 2, 1_002)
                .unknown("m1", 4, 1_004)
                .readBack(1_100, 0, 2)
                .ended(1_200)
                .build();
        holds(new LostWrites(0), evidence, "0 of 1");
        WriteAccounting accounting = WriteAccounting.of(evidence);
        assertThat(accounting.unknown()).hasSize(2);
        assertThat(accounting.unknownApplied()).hasSize(1);
    }

    /** Four acknowledged writes, the last with a warning. The store has only the first; the second was salvaged from m1. */
    private static EvidenceBuilder diverged() {
        return members()
                .acked("m1", 0, 1)
                .acked("m1", 2, 3)
                .acked("m1", 4, 5)
                .ackedLocally("m1", 6, 7)
                .salvaged(90, "m1", 1)
                .readBack(100, 0)
                .ended(200);
    }

    @Test
    void writeOnLosingSideOnly_countsAsDiverged() {
        Evidence evidence = diverged().build();
        WriteAccounting accounting = WriteAccounting.of(evidence);
        assertThat(accounting.acknowledged()).hasSize(3);
        assertThat(accounting.acknowledgedLocally()).extracting(Operation::id).containsExactly(3L);
        assertThat(accounting.found()).extracting(Operation::id).containsExactly(0L);
        assertThat(accounting.diverged()).extracting(Operation::id).containsExactly(1L);
        assertThat(accounting.lost()).extracting(Operation::id).containsExactly(2L, 3L);
        broken(
                new LostWrites(1),
                evidence,
                "write 1 of client 1 (k1 = v1) was acknowledged by m1 at 0.003 s and existed only on the losing side");
        assertThat(new LostWrites(1).evaluate(evidence).why())
                .isEqualTo("2 of 3 acknowledged writes are not in the store"
                        + " (1 of them existed only on the losing side, and was salvaged)."
                        + " Of 1 acknowledged with a warning (not replicated), 1 is not in the store.");
        holds(new LostWrites(2), evidence, "2 of 3");
    }

    @Test
    void lossesSalvaged_requiresSalvageOfMissingWrites() {
        broken(new LossesSalvaged(), diverged().build(), "write 3 of client 3 (k3 = v3) was acknowledged with a");
        holds(
                new LossesSalvaged(),
                members()
                        .acked("m1", 0, 1)
                        .acked("m1", 2, 3)
                        .salvaged(90, "m1", 1)
                        .readBack(100, 0)
                        .ended(200)
                        .build(),
                "1 of 1");
        holds(
                new LossesSalvaged(),
                members().acked("m1", 0, 1).readBack(100, 0).ended(200).build(),
                "none missing");
        undecided(
                new LossesSalvaged(),
                members().acked("m1", 0, 1).salvaged(90, "m1", 0).ended(200).build(),
                "not read back");
        undecided(
                new LossesSalvaged(),
                members().refused("m1", 0, 1).readBack(50).ended(100).build(),
                "No write was acknowledged");
    }

    @Test
    void lostWrites_isUndecidedWithoutReadBackOrAcknowledgement() {
        undecided(
                new LostWrites(0), members().steadyWrites(0, 50, 10).ended(100).build(), "not read back");
        undecided(
                new LostWrites(0),
                members().refused("m1", 0, 1).readBack(50).ended(100).build(),
                "No write was acknowledged");
    }

    @Test
    void linearizable_isUndecidedWithoutAnswers() {
        undecided(new Linearizable(), members().refused("m1", 0, 1).ended(2).build(), "No call was answered");
        undecided(new Linearizable(), members().acked("m1", 0, 1).ended(2).build(), "No read was answered");
    }

    @Test
    void elections_areCountedByTerm() {
        EvidenceBuilder builder = members()
                .says("m2", "m1", 4, 0, 1_000, 25)
                .says("m3", "m1", 4, 1, 1_000, 25)
                .says("m2", null, 5, 1_000, 1_100, 25)
                .says("m2", "m3", 6, 1_100, 2_000, 25)
                .says("m3", "m3", 6, 1_100, 2_000, 25);
        holds(new Elections(2), builder.ended(2_000).build(), "1 (term 4 → 6)");
        broken(new Elections(0), builder.build(), "m3 led in term 6 from 1.100 s to 1.976 s");
    }

    @Test
    void elections_includeTermsSeenOnlyInAnswers() {
        Evidence evidence = members()
                .says("m1", "m1", 2, 0, 1_000, 25)
                .acked("m1", 500, 501)
                .ended(1_000)
                .build();
        broken(new Elections(0), evidence, "m1 led in term 2");
    }

    @Test
    void elections_areUndecidedWithRareSamplesOrNoLeader() {
        Evidence seldom =
                members().says("m1", "m1", 4, 0, 2_000, 200).ended(2_000).build();
        undecided(new Elections(2), seldom, "m1 was polled every 200 ms");
        undecided(
                new Elections(2),
                members().says("m1", null, 4, 0, 500, 25).ended(600).build(),
                "No member reported a leader");
    }

    @Test
    void elections_needFrequentSamplesOfMajorityOnly() {
        EvidenceBuilder one = members().says("m1", "m1", 4, 0, 2_000, 1_000).says("m2", "m1", 4, 0, 2_000, 25);
        undecided(new Elections(0), one.ended(2_000).build(), "m1 was polled every 1.00 s");

        EvidenceBuilder two = members()
                .says("m1", "m1", 4, 0, 2_000, 1_000)
                .says("m2", "m1", 4, 0, 2_000, 25)
                .says("m3", "m1", 4, 0, 2_000, 25);
        holds(new Elections(0), two.ended(2_000).build(), "0 (term 4)");
    }

    @Test
    void faultEffective_isBrokenByIneffectiveFault() {
        Evidence missed = members()
                .event(1, new Event.FaultIntended(1, "kill", "m1", "n1", "start m1"))
                .event(2, new Event.FaultInjected(1, new Interval(1 * MILLI, 2 * MILLI)))
                .event(3, new Event.FaultIneffective(1, "m1 still answers"))
                .ended(4)
                .build();
        broken(new FaultEffective(), missed, "kill of m1: m1 still answers");
        holds(new FaultEffective(), outage().ended(5_000).build(), "1 of 1");
        undecided(new FaultEffective(), members().ended(4).build(), "Nothing was injected");
        Evidence failed = members()
                .event(1, new Event.FaultIntended(1, "kill", "m1", "n1", "start m1"))
                .ended(4)
                .build();
        undecided(new FaultEffective(), failed, "never verified");
    }

    @Test
    void redundancyReturns_givesEachVerdict() {
        Event reached = new Event.RedundancyReached(new Interval(5 * MILLI, 6 * MILLI), "3 of 3 voters");
        holds(new RedundancyReturns(), members().event(6, reached).ended(7).build(), "at 0.006 s");
        broken(
                new RedundancyReturns(),
                members()
                        .event(6, new Event.RedundancyMissed("m2 lags"))
                        .ended(7)
                        .build(),
                "m2 lags");
        undecided(new RedundancyReturns(), members().ended(7).build(), "ended before it waited");
    }

    @Test
    void everyCheck_describesItsLimit() {
        List<Check> all = List.of(
                new WriteGap(millis(500)),
                new LostWrites(0),
                new LossesSalvaged(),
                new Linearizable(),
                new Elections(2),
                new WritesStop(),
                new LocalReadsAnswer(),
                new LocalReadGap(Duration.ofSeconds(2)),
                new StaleLocalReads(),
                new StalenessBound(Duration.ofMillis(500)),
                new SessionGuarantees(),
                new BrokenGuarantees(Set.of(Guarantee.READ_YOUR_WRITES)),
                new ElementsPersist(),
                new BankInvariant(),
                new FaultEffective(),
                new RedundancyReturns(),
                new ServiceReturns(Set.of()),
                new SecondaryLostWrites(),
                new RestoredToSnapshot(),
                new RestoredToArchive(),
                new RestoredToMark(),
                new ProbeGap("wiki", Duration.ofSeconds(2)),
                new AsPredicted(),
                new DrainCompletes(),
                new WriteLatency(Duration.ofMillis(500)));
        assertThat(all.stream().<Class<?>>map(Check::getClass).toList())
                .as("every kind of check is tried")
                // Each workload tests its own checks.
                .containsExactlyInAnyOrderElementsOf(Stream.of(Check.class.getPermittedSubclasses())
                        .filter(type -> type != WorkloadCheck.class)
                        .toList());
        assertThat(all).allSatisfy(check -> assertThat(check.allows()).isNotBlank());
        assertThat(all.stream().map(Check::id)).doesNotHaveDuplicates();
    }
}
