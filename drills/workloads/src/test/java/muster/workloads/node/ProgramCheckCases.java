package muster.workloads.node;

import java.time.Duration;
import java.util.List;
import muster.engine.call.Outcome;
import muster.engine.check.HistoryBuilder;
import muster.engine.check.WorkloadCheck;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.evidence.NodeEvent;
import muster.workloads.mistake.RetriedTransfers;
import muster.workloads.mistake.VariantCalls;
import muster.workloads.trace.ClockGrows;
import muster.workloads.trace.HappensBefore;
import muster.workloads.trace.LeaderElected;
import muster.workloads.trace.MajorityElects;
import muster.workloads.trace.OneLeaderPerTerm;
import muster.workloads.trace.ProgramRuns;
import muster.workloads.trace.StableLeader;
import muster.workloads.trace.TermSurvives;

/** The cases of the checks that client programs bring with them. Times are milliseconds. */
final class ProgramCheckCases {
    private static final long MILLI = 1_000_000;
    private static final Outcome DONE = HistoryBuilder.acked(null, "m1");

    private ProgramCheckCases() {}

    static List<CheckCase> all() {
        List<WorkloadCheck> compared = new RetriedTransfers().checks();
        return List.of(
                CheckCase.of(
                        new LeaderElected(Duration.ofSeconds(10)),
                        killed().elect(100, "m1", "m2", 1).elect(6_000, "m2", "m3", 2),
                        killed().elect(100, "m1", "m2", 1),
                        killed().elect(100, "m2", "m3", 1)),
                CheckCase.of(
                        new OneLeaderPerTerm(), led(), led().elect(200, "m3", "m2", 1), run().vote(100, "m1", "m2", 1)),
                CheckCase.of(
                        new MajorityElects(),
                        killed().elect(100, "m1", "m2", 1),
                        killed().node(new NodeEvent.Announced("m3", 6_000 * MILLI, 2)),
                        led()),
                CheckCase.of(
                        new StableLeader(),
                        led().steady("1", 0, 5_000),
                        led().steady("1", 0, 5_000).elect(3_000, "m2", "m3", 2),
                        run().steady("1", 0, 5_000).elect(6_000, "m2", "m3", 1)),
                CheckCase.of(
                        new TermSurvives(),
                        restarted().vote(2_000, "m1", "m2", 5),
                        restarted().vote(2_000, "m1", "m2", 1),
                        restarted()),
                CheckCase.of(
                        new ClockGrows(),
                        stamped().stamped(1_000, "m2", "m3", 51),
                        stamped().stamped(1_000, "m2", "m3", 50),
                        stamped()),
                CheckCase.of(
                        new HappensBefore(),
                        stamped().stamped(1_000, "m3", "m2", 51),
                        stamped().stamped(1_000, "m3", "m2", 2),
                        stamped()),
                CheckCase.of(
                        new ProgramRuns(),
                        restarted(),
                        restarted().node(new NodeEvent.Failed("m1", 0, "m1 crashed", "see why", List.of())),
                        run()),
                CheckCase.of(
                        new NodeRegisters.RegistersLinearizable(),
                        written(1_000).function(2_000, 2_001, "m2", "read 1", VariantCalls.ok(2)),
                        written(1_000).function(2_000, 2_001, "m2", "read 1", VariantCalls.ok(1)),
                        written(1_000)),
                CheckCase.of(
                        new NodeRegisters.WritesReturn(Duration.ofSeconds(1)),
                        written(500),
                        written(5_000),
                        run().function(0, 1, "m1", "read 1", VariantCalls.ok(1))),
                CheckCase.of(
                        new NodeSet.NothingLost("add"),
                        added(run(), 7, "[7]", "[7]"),
                        added(run(), 7, "[7]", "[]"),
                        added(killed().stamped(100, "m1", "m2", 1), 7, "[7]", "[7]")),
                CheckCase.of(
                        new NodeCounter.SumReached(),
                        added(run(), 3, "3", "3"),
                        added(run(), 3, "3", "0"),
                        added(run(), 0, "0", "0")),
                new CheckCase(compared.getFirst(), transfers(2, 0, 1), transfers(2, 2, 1), transfers(1, 0, 1)),
                new CheckCase(compared.getLast(), transfers(2, 0, 1), transfers(2, 0, 2), transfers(2, 0)));
    }

    private static EvidenceBuilder run() {
        return EvidenceBuilder.members(3);
    }

    private static EvidenceBuilder killed() {
        return run().killed(1, "m1", 5_000).recovered(1, 20_000);
    }

    private static EvidenceBuilder led() {
        return run().elect(100, "m1", "m2", 1);
    }

    private static EvidenceBuilder restarted() {
        return run().node(new NodeEvent.Started("m1", 0, false))
                .elect(100, "m1", "m2", 4)
                .node(new NodeEvent.Started("m1", 1_000 * MILLI, true));
    }

    private static EvidenceBuilder stamped() {
        return run().stamped(100, "m2", "m3", 50);
    }

    /** Two writes, and refused ones between them. */
    private static EvidenceBuilder written(long second) {
        EvidenceBuilder run = run().function(0, 1, "m1", "write 1 1", DONE);
        for (long at = 100; at < second; at += 100) {
            run.function(at, at + 1, "m1", "write 1 " + at, new Outcome.Refused("error 11: no leader"));
        }
        return run.function(second, second + 1, "m1", "write 1 2", DONE);
    }

    private static EvidenceBuilder added(EvidenceBuilder run, int value, String mostRead, String lastReads) {
        return run.function(0, 1, "m1", "add " + value, DONE)
                .function(30_000, 30_001, "m1", "final-read", VariantCalls.ok(mostRead))
                .function(30_000, 30_001, "m2", "final-read", VariantCalls.ok(mostRead))
                .function(30_000, 30_001, "m3", "final-read", VariantCalls.ok(lastReads));
    }

    /** One transfer of each variant times out, and is applied this often. */
    private static Evidence transfers(int... applied) {
        RetriedTransfers program = new RetriedTransfers();
        VariantCalls calls = new VariantCalls(program, program.variants().getFirst());
        for (int index = 0; index < applied.length; index++) {
            calls.continueWith(program.variants().get(index));
            long transfer = calls.add(null, 0, "transfer", 1_000, 3_000, DONE);
            calls.add(transfer, 0, "attempt " + transfer, 1_000, 2_000, VariantCalls.TIMED_OUT);
            calls.add(
                    null,
                    2,
                    "final-read",
                    9_000,
                    9_010,
                    VariantCalls.ok((transfer + " ").repeat(applied[index]).strip()));
        }
        return calls.evidence();
    }
}
