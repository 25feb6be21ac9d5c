package muster.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import muster.checker.verdict.VerdictKind;
import muster.engine.call.Interval;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.Check;
import muster.engine.check.Linearizable;
import muster.engine.check.LostWrites;
import muster.engine.check.WriteGap;
import muster.engine.drill.Drill;
import muster.engine.drill.Step;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.json.Json;
import muster.engine.member.Prediction;
import org.junit.jupiter.api.Test;

class ReporterTest {

    private static final long MILLI = 1_000_000;

    private static Drill drill(List<Step> timeline, List<Check> expect) {
        Drill sample = SampleEvidence.drill();
        return new Drill(
                sample.name(),
                sample.title(),
                sample.believes(),
                sample.teaches(),
                sample.store(),
                sample.load(),
                timeline,
                expect,
                sample.runbook());
    }

    private static final List<Check> EXPECT = List.of(
            new WriteGap(new muster.engine.check.DurationLimit.Predicted()), new LostWrites(0), new Linearizable());

    private static Findings findings(Evidence evidence) {
        List<Step> quiet = List.of(new Step.Steady(Duration.ofSeconds(5)));
        return Reporter.report(drill(quiet, EXPECT), evidence).findings();
    }

    private static EvidenceBuilder outage() {
        return EvidenceBuilder.members(3)
                .steadyWrites(0, 1_000, 10)
                .refusedWrites(1_000, 2_000, 10)
                .steadyWrites(2_000, 5_000, 10)
                .killed(1, "m1", 1_000);
    }

    /** Adds a read-back that finds every acknowledged write, and the end of the run. */
    private static EvidenceBuilder whole(EvidenceBuilder builder) {
        long[] acknowledged = builder.build().ops().stream()
                .filter(op -> op.mutates() && op.settled().acknowledged())
                .mapToLong(Operation::id)
                .toArray();
        return builder.stalled(3).readBack(5_100, acknowledged).ended(5_200);
    }

    @Test
    void checkThatThrows_isUndecidedAndCostsNoOther() {
        // This limit has more nanoseconds than a long.
        Check throwing = new WriteGap(new muster.engine.check.DurationLimit.Fixed(Duration.ofSeconds(Long.MAX_VALUE)));
        Drill drill = drill(List.of(new Step.Steady(Duration.ofSeconds(5))), List.of(throwing, new LostWrites(0)));

        Findings findings = Reporter.report(drill, whole(outage()).build()).findings();

        assertThat(findings.verdicts())
                .map(Findings.CheckResult::verdict)
                .containsExactly(VerdictKind.UNDECIDED, VerdictKind.HOLDS);
        assertThat(findings.verdicts().getFirst().why()).contains("ArithmeticException");
        assertThat(findings.summary()).endsWith("Undecided: write-gap.");
    }

    @Test
    void latencies_countFromTheFirstStep() {
        Findings findings = findings(whole(EvidenceBuilder.members(3)
                        .acked("m1", 0, 900)
                        .refused("m1", 100, 101)
                        .event(1_000, new Event.StepStarted("1", "steady", "5 s"))
                        .acked("m1", 1_000, 1_005)
                        .acked("m1", 1_010, 1_012))
                .build());

        assertThat(findings.longestCall())
                .isEqualTo(new Findings.LongestCall(2, "write", "m1", 5 * MILLI, "acknowledged"));
        assertThat(findings.traffic()).containsExactly(new Findings.Traffic("write", 2, 2, 0, 0, 2 * MILLI, 5 * MILLI));
        assertThat(findings.fault()).isNull();
        assertThat(findings.writeCounts().attempted()).isEqualTo(4);
    }

    @Test
    void sampleRun_isReportedCompletely() {
        Findings findings = SampleEvidence.report().findings();
        assertThat(findings.exit()).isZero();
        assertThat(findings.summary())
                .isEqualTo("For 1.05 s nothing could be written; every acknowledged write survived.");
        assertThat(findings.verdicts())
                .extracting(Findings.CheckResult::check)
                .containsExactly(
                        "write-gap",
                        "lost-writes",
                        "linearizable",
                        "elections",
                        "fault-effective",
                        "redundancy-returns",
                        "service-returns");
        assertThat(findings.verdicts())
                .extracting(Findings.CheckResult::verdict)
                .containsOnly(VerdictKind.HOLDS);
        assertThat(findings.prediction().fits()).isEqualTo("within one round");
        assertThat(findings.elections().leaders())
                .extracting(Findings.LeaderPeriod::leader)
                .containsExactly("m2", "m3");
        assertThat(findings.lanes().get(1).stretches())
                .extracting(Findings.RolePeriod::state)
                .containsExactly("leader", "dead", "no-leader", "follower");
        assertThat(findings.writeCounts().unknownApplied()).isPositive();
        assertThat(findings.traffic())
                .extracting(Findings.Traffic::kind)
                .containsExactly("read", "write", "compare-and-set");
    }

    @Test
    void phases_encloseActualTimes() {
        List<Findings.Phase> phases = SampleEvidence.report().findings().phases();
        assertThat(phases)
                .extracting(Findings.Phase::name)
                .containsExactly(
                        "injected",
                        "first failed call",
                        "old leader lost",
                        "new leader agreed",
                        "first acknowledged write",
                        "full redundancy");
        brackets(phases.get(2), 940 * MILLI);
        brackets(phases.get(3), 1_035 * MILLI);
        assertThat(phases.get(4).at()).isNotNull();
    }

    private static void brackets(Findings.Phase phase, long nanos) {
        Interval at = phase.at();
        assertThat(at).as(phase.name()).isNotNull();
        if (at != null) {
            assertThat(nanos).as(phase.name()).isBetween(at.fromNanos(), at.toNanos());
            assertThat(at.widthNanos()).as(phase.name()).isLessThan(60 * MILLI);
        }
    }

    @Test
    void findings_surviveJsonRoundTrip() {
        Findings findings = SampleEvidence.report().findings();
        assertThat(Json.read(Findings.class, Json.writeIndented(findings))).isEqualTo(findings);
    }

    @Test
    void sameEvidence_givesSameReport() {
        assertThat(SampleEvidence.report()).isEqualTo(SampleEvidence.report());
    }

    @Test
    void uninterruptedWrites_areReportedWithLongestPause() {
        Evidence evidence = whole(EvidenceBuilder.members(3)
                        .predicts(new Prediction.NoGap())
                        .steadyWrites(0, 5_000, 10)
                        .killed(1, "m1", 1_000)
                        .recovered(1, 2_000))
                .build();
        Findings findings = findings(evidence);
        assertThat(findings.summary())
                .isEqualTo(
                        "Writes continued (longest pause 7.0 ms to 14 ms); every acknowledged write survived. Undecided: linearizable.");
        assertThat(findings.exit()).as("no read could have missed a write").isEqualTo(2);
        assertThat(findings.prediction().fits()).isEqualTo("as predicted");
    }

    @Test
    void sentence_beginsWithLostWrites() {
        Evidence evidence = outage().recovered(1, 3_000)
                .stalled(3)
                .readBack(5_100)
                .ended(5_200)
                .build();
        Findings findings = findings(evidence);
        assertThat(findings.summary())
                .isEqualTo(
                        "400 acknowledged writes were lost; for 1.01 s nothing could be written. Undecided: linearizable.");
        assertThat(findings.exit()).isEqualTo(1);
        assertThat(findings.writeCounts().lostOps()).hasSize(400);
    }

    @Test
    void sentence_beginsWithStaleRead() {
        EvidenceBuilder builder = outage().recovered(1, 3_000);
        long id = builder.build().ops().size();
        builder.op(new Operation(
                id,
                5,
                id,
                Operation.Kind.READ,
                "k0",
                null,
                null,
                "m3",
                4_990 * MILLI,
                4_990 * MILLI,
                4_991 * MILLI,
                new Outcome.Acked("v0", new LogPosition("m3", 4, 9)),
                null));
        Findings findings = findings(whole(builder).build());
        assertThat(findings.summary())
                .startsWith("The history is not linearizable. A read by client 5 of v0 began ")
                .contains("The history is not linearizable.")
                .contains("For 1.01 s nothing could be written");
        assertThat(findings.exit()).isEqualTo(1);
    }

    @Test
    void quorumLoss_isSplitIntoFaultAndTimeAfterIt() {
        Evidence evidence = whole(EvidenceBuilder.members(3)
                        .predicts(new Prediction.UntilRecovery(Duration.ofSeconds(2), Duration.ofSeconds(10)))
                        .steadyWrites(0, 1_000, 10)
                        .refusedWrites(1_000, 3_500, 10)
                        .steadyWrites(3_500, 5_000, 10)
                        .killed(1, "m1", 1_000)
                        .killed(2, "m2", 1_010)
                        .recovered(2, 3_000)
                        .recovered(1, 3_050))
                .build();
        Findings findings = findings(evidence);
        assertThat(findings.summary())
                .isEqualTo("Nothing could be written until the recovery and 501 ms more;"
                        + " every acknowledged write survived. Undecided: linearizable.");
        assertThat(findings.prediction().fits()).isEqualTo("within the prediction");
    }

    @Test
    void runWithoutWrites_isUndecided() {
        Findings findings =
                findings(EvidenceBuilder.members(3).stalled(1).ended(100).build());
        assertThat(findings.summary())
                .isEqualTo("Nothing was measured: no write was attempted."
                        + " Undecided: write-gap, lost-writes, linearizable.");
        assertThat(findings.exit()).isEqualTo(2);
    }

    @Test
    void sentence_beginsWithIneffectiveFault() {
        Evidence evidence = whole(EvidenceBuilder.members(3)
                        .steadyWrites(0, 5_000, 10)
                        .event(1, new Event.FaultIntended(1, "kill", "m1", "n1", "start m1"))
                        .event(3, new Event.FaultIneffective(1, "m1 still answers"))
                        .event(4, new Event.RecoveryVerified(1, "it runs")))
                .build();
        Findings findings = Reporter.report(SampleEvidence.drill(), evidence).findings();
        assertThat(findings.summary()).startsWith("The fault had no effect, so nothing was tested.");
        assertThat(findings.exit()).isEqualTo(1);
    }

    @Test
    void exitCode_ranksOpenFaultAboveSignal() {
        EvidenceBuilder left =
                whole(outage()).event(5_300, new Event.Interrupted("TERM")).event(5_301, new Event.RunEnded());
        assertThat(findings(left.build()).exit()).isEqualTo(4);
        assertThat(findings(left.build()).unrecovered()).containsExactly("kill of m1 on n1: start m1");
        left.event(5_302, new Event.RecoveryFailed(1, "m1 is down", "systemctl start m1"));
        assertThat(findings(left.build()).unrecovered())
                .containsExactly("kill of m1 on n1 (m1 is down): systemctl start m1");
        assertThat(Reporter.report(SampleEvidence.drill(), left.build(), Set.of(1))
                        .findings()
                        .unrecovered())
                .as("struck from the ledger since")
                .isEmpty();
        left.event(5_303, new Event.RecoveryVerified(1, "it runs"));
        assertThat(findings(left.build()).exit()).isEqualTo(143);
        assertThat(findings(left.build()).unrecovered()).isEmpty();
    }

    @Test
    void everySignal_hasItsExitCode() {
        for (var expected :
                java.util.Map.of("INT", 130, "TERM", 143, "HUP", 129).entrySet()) {
            Evidence evidence = whole(
                            outage().recovered(1, 3_000).event(3_100, new Event.Interrupted(expected.getKey())))
                    .build();
            assertThat(findings(evidence).exit()).isEqualTo(expected.getValue());
            assertThat(findings(evidence).summary())
                    .startsWith("The run was interrupted by SIG%s. Until then: ".formatted(expected.getKey()));
        }
    }

    @Test
    void failedRun_exitsWith3() {
        Evidence evidence = whole(outage().recovered(1, 3_000).event(3_100, new Event.RunFailed("m3 died by itself")))
                .build();
        assertThat(findings(evidence).exit()).isEqualTo(3);
        assertThat(findings(evidence).summary())
                .startsWith("The run could not continue: m3 died by itself. Until then: ");
    }

    @Test
    void missingPhase_isUndecidedOrDoesNotApply() {
        Evidence blind = whole(outage().recovered(1, 3_000)).build();
        assertThat(findings(blind).phases().get(2).text()).startsWith("undecided: ");
        assertThat(findings(blind).phases().get(5).text()).startsWith("undecided: ");
        Evidence follower = whole(EvidenceBuilder.members(3)
                        .steadyWrites(0, 5_000, 10)
                        .says("m2", "m2", 4, 0, 5_000, 25)
                        .says("m3", "m2", 4, 1, 5_000, 25)
                        .says("m1", "m2", 4, 2, 1_000, 25)
                        .killed(1, "m1", 1_000)
                        .recovered(1, 2_000))
                .build();
        assertThat(findings(follower).phases())
                .extracting(Findings.Phase::text)
                .contains(
                        "does not apply: m2 led before and after",
                        "does not apply: writes continued",
                        "does not apply: no call failed");
    }

    @Test
    void externalFault_isInferredAsInterval() {
        Evidence evidence = whole(EvidenceBuilder.members(3)
                        .drill("observe")
                        .predicts(new Prediction.NoGap())
                        .steadyWrites(0, 1_000, 10)
                        .refusedWrites(1_005, 2_000, 10)
                        .steadyWrites(2_000, 5_000, 10)
                        .says("m1", "m1", 4, 0, 1_000, 25)
                        .dead("m1", 1_000, 2_000, 25))
                .build();
        Findings findings = findings(evidence);
        assertThat(findings.phases().getFirst().name()).isEqualTo("fault inferred");
        assertThat(findings.fault()).isEqualTo(new Interval(975 * MILLI, 1_996 * MILLI));
        assertThat(findings.zeroNanos()).isEqualTo(975 * MILLI);
        assertThat(findings(whole(EvidenceBuilder.members(3).drill("observe").steadyWrites(0, 5_000, 10))
                                .build())
                        .fault())
                .isNull();
    }
}
