package muster.pages;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.Linearizable;
import muster.engine.check.LostWrites;
import muster.engine.drill.Drill;
import muster.engine.drill.Runbook;
import muster.engine.drill.Step;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.evidence.RunFacts;
import muster.engine.member.Member;
import muster.engine.member.Prediction;
import muster.engine.report.Report;
import muster.engine.report.Reporter;
import muster.engine.report.SampleEvidence;

/** Reports of all kinds of runs. */
public final class Runs {

    /** Hostile server text: markup in three languages, control characters, an unpaired surrogate and a right-to-left override. */
    static final String HOSTILE =
            "</text><script>alert(1)</script> & \"q\" 'a' ]]> | `x` *b* [l](javascript:alert(1)) \u0000\u001b[31m\ud800 \u202e\n# h";

    private static final List<Report> ALL = List.of(
            leaderKill(),
            observed(),
            inferred(),
            empty(),
            withoutCalls(),
            interrupted(),
            unhealed(),
            lost(),
            hostile());

    private Runs() {}

    /** A run in which everything holds. */
    public static Report leaderKill() {
        return SampleEvidence.report();
    }

    /** An observation without any fault. */
    static Report observed() {
        return Reporter.report(
                observe(),
                EvidenceBuilder.members(3)
                        .drill("observe")
                        .predicts(new Prediction.NoGap())
                        .steadyWrites(0, 5_000, 10)
                        .says("m1", "m1", 4, 0, 5_000, 50)
                        .says("m2", "m1", 4, 0, 5_000, 50)
                        .says("m3", "m1", 4, 0, 5_000, 50)
                        .stalled(1)
                        .ended(5_000)
                        .build());
    }

    /** An observation during which the leader was killed from outside. */
    static Report inferred() {
        return Reporter.report(
                observe(),
                EvidenceBuilder.members(3)
                        .drill("observe")
                        .steadyWrites(0, 2_000, 10)
                        .refusedWrites(2_000, 3_200, 10)
                        .steadyWrites(3_200, 6_000, 10)
                        .says("m1", "m1", 4, 0, 2_000, 50)
                        .dead("m1", 2_000, 6_000, 50)
                        .says("m2", "m1", 4, 0, 3_000, 50)
                        .says("m2", "m2", 5, 3_000, 6_000, 50)
                        .says("m3", "m1", 4, 0, 3_000, 50)
                        .says("m3", "m2", 5, 3_000, 6_000, 50)
                        .stalled(1)
                        .ended(6_000)
                        .build());
    }

    /** A run that only started. */
    static Report empty() {
        return Reporter.report(
                SampleEvidence.drill(), EvidenceBuilder.members(3).build());
    }

    /** A run with member status but no operations. */
    static Report withoutCalls() {
        return Reporter.report(
                SampleEvidence.drill(),
                EvidenceBuilder.members(3)
                        .says("m1", "m1", 4, 0, 3_000, 50)
                        .killed(1, "m1", 1_000)
                        .recovered(1, 2_000)
                        .ended(3_000)
                        .build());
    }

    /** A run that was interrupted by a signal and recovered all faults. */
    static Report interrupted() {
        return Reporter.report(
                SampleEvidence.drill(),
                EvidenceBuilder.members(3)
                        .steadyWrites(0, 3_000, 10)
                        .killed(1, "m2", 1_000)
                        .event(1_500, new Event.Interrupted("INT"))
                        .recovered(1, 1_600)
                        .stalled(2)
                        .ended(3_000)
                        .build());
    }

    /** A run in which the recovery failed. */
    static Report unhealed() {
        return Reporter.report(
                SampleEvidence.drill(),
                EvidenceBuilder.members(3)
                        .steadyWrites(0, 3_000, 10)
                        .killed(1, "m2", 1_000)
                        .event(2_000, new Event.RecoveryFailed(1, "m2 still refuses connections", "start m2 & wait"))
                        .stalled(2)
                        .ended(3_000)
                        .build());
    }

    /** A run that lost acknowledged writes: of 300, only 1, 2 and 3 were found. */
    static Report lost() {
        return Reporter.report(
                SampleEvidence.drill(),
                EvidenceBuilder.members(3)
                        .steadyWrites(0, 3_000, 10)
                        .killed(1, "m2", 1_000)
                        .recovered(1, 2_000)
                        .readBack(3_500, 1, 2, 3)
                        .stalled(2)
                        .ended(3_600)
                        .build());
    }

    /** A run in which all external text is {@link #HOSTILE}. */
    static Report hostile() {
        Evidence plain = unhealed().evidence();
        RunFacts old = plain.facts();
        RunFacts facts = new RunFacts(
                HOSTILE,
                HOSTILE,
                HOSTILE,
                HOSTILE,
                HOSTILE,
                HOSTILE,
                HOSTILE,
                Instant.EPOCH,
                List.of(new Member(HOSTILE, HOSTILE, URI.create("http://198.18.1.1:2379"))),
                old.timers(),
                old.prediction(),
                HOSTILE,
                List.of(HOSTILE),
                HOSTILE);
        EvidenceBuilder builder = EvidenceBuilder.members(1)
                .says(HOSTILE, HOSTILE, 4, 0, 2_000, 50)
                .event(900, new Event.StepStarted("1", "steady", HOSTILE))
                .event(1_000, new Event.FaultIntended(1, HOSTILE, HOSTILE, HOSTILE, HOSTILE))
                .event(1_100, new Event.RecoveryFailed(1, HOSTILE, HOSTILE))
                .event(1_200, new Event.RunFailed(HOSTILE))
                .doubt(HOSTILE);
        Evidence built = builder.build();
        List<Operation> ops = List.of(new Operation(
                0,
                0,
                0,
                Operation.Kind.WRITE,
                HOSTILE,
                HOSTILE,
                null,
                HOSTILE,
                0,
                0,
                5_000_000,
                new Outcome.Acked(HOSTILE, new LogPosition(HOSTILE, 1, 1)),
                null));
        Drill drill = SampleEvidence.drill();
        Drill quoting = new Drill(
                HOSTILE,
                HOSTILE,
                HOSTILE,
                drill.teaches(),
                drill.store(),
                drill.load(),
                drill.timeline(),
                drill.expect(),
                new Runbook(HOSTILE, HOSTILE, HOSTILE, HOSTILE));
        return Reporter.report(
                quoting, new Evidence(facts, built.journal(), ops, List.of(), built.statusSamples(), built.doubts()));
    }

    /** A run with the operations of a long and busy drill and widely spread latencies. */
    static Report busy() {
        List<Operation> ops = new ArrayList<>();
        Random random = new Random(7);
        for (int id = 0; id < 120_000; id++) {
            long due = id * 500_000L;
            long done = due + (long) Math.pow(10, 5 + 4 * random.nextDouble());
            Outcome outcome = switch (random.nextInt(4)) {
                case 0 -> new Outcome.Refused("connection refused");
                case 1 -> new Outcome.Unknown("no answer within 1 s");
                default -> new Outcome.Acked("v" + id, new LogPosition("m1", 4, id));
            };
            Operation.Kind kind = random.nextBoolean() ? Operation.Kind.LOCAL_READ : Operation.Kind.WRITE;
            ops.add(new Operation(
                    id, id % 8, id, kind, "k" + id % 16, "v" + id, null, "m1", due, due, done, outcome, null));
        }
        Evidence quiet = observed().evidence();
        return Reporter.report(
                new Drill(
                        "observe",
                        "A busy run",
                        "",
                        List.of(),
                        "etcd",
                        SampleEvidence.drill().load(),
                        List.of(),
                        List.of(),
                        new Runbook("", "", "", "")),
                new Evidence(quiet.facts(), quiet.journal(), ops, List.of(), quiet.statusSamples(), List.of()));
    }

    /** All reports above except the busy one. */
    public static List<Report> all() {
        return ALL;
    }

    private static Drill observe() {
        return new Drill(
                "observe",
                "Nothing is broken on purpose",
                "",
                List.of(),
                "etcd",
                SampleEvidence.drill().load(),
                List.of(new Step.Steady(Duration.ofSeconds(5))),
                List.of(new LostWrites(0), new Linearizable()),
                new Runbook("", "", "", ""));
    }
}
