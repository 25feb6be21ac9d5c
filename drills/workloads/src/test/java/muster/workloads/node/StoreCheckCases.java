package muster.workloads.node;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import muster.engine.call.Interval;
import muster.engine.check.BankInvariant;
import muster.engine.check.BrokenGuarantees;
import muster.engine.check.DurationLimit;
import muster.engine.check.Elections;
import muster.engine.check.ElementsPersist;
import muster.engine.check.FaultEffective;
import muster.engine.check.HistoryBuilder;
import muster.engine.check.Linearizable;
import muster.engine.check.LocalReadGap;
import muster.engine.check.LocalReadsAnswer;
import muster.engine.check.LossesSalvaged;
import muster.engine.check.LostWrites;
import muster.engine.check.RedundancyReturns;
import muster.engine.check.RestoredRuns;
import muster.engine.check.RestoredToArchive;
import muster.engine.check.RestoredToMark;
import muster.engine.check.RestoredToSnapshot;
import muster.engine.check.SecondaryLostWrites;
import muster.engine.check.ServiceReturns;
import muster.engine.check.SessionGuarantees;
import muster.engine.check.StaleLocalReads;
import muster.engine.check.StalenessBound;
import muster.engine.check.WriteGap;
import muster.engine.check.WriteLatency;
import muster.engine.check.WritesStop;
import muster.engine.check.session.Guarantee;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;

/** The cases of the checks of reads and writes. Times are milliseconds. */
final class StoreCheckCases {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private StoreCheckCases() {}

    static List<CheckCase> all() {
        Event reached = new Event.RedundancyReached(new Interval(0, 1), "3 of 3 voters");
        return List.of(
                CheckCase.of(
                        new WriteGap(new DurationLimit.Fixed(SECOND)),
                        outage(1_500),
                        outage(2_900),
                        killed().steadyWrites(0, 1_000, 10)),
                CheckCase.of(
                        new LostWrites(0),
                        twoWrites().readBack(50, 0, 1),
                        twoWrites().readBack(50, 0),
                        run().refused("m1", 0, 1).readBack(50)),
                CheckCase.of(
                        new LossesSalvaged(),
                        twoWrites().salvaged(40, "m1", 1).readBack(50, 0),
                        twoWrites().readBack(50, 0),
                        run().refused("m1", 0, 1).readBack(50)),
                new CheckCase(
                        new SecondaryLostWrites(),
                        beside(twoWrites().readBack(50, 0, 1)),
                        beside(twoWrites().readBack(50, 0)),
                        beside(twoWrites())),
                CheckCase.of(
                        new RestoredToSnapshot(),
                        restored().acked("m1", 25, 30).readBack(95, 0),
                        restored().acked("m1", 25, 30).readBack(95, 0, 1),
                        restored().readBack(95, 0)),
                CheckCase.of(
                        new RestoredToArchive(),
                        RestoredRuns.of(2_000).readBack(20_000, 0, 1, 4),
                        RestoredRuns.of(2_000).readBack(20_000, 1, 4),
                        restored().readBack(95, 0)),
                CheckCase.of(
                        new RestoredToMark(),
                        RestoredRuns.of(2_000).readBack(20_000, 0, 4),
                        RestoredRuns.of(2_000).readBack(20_000, 4),
                        restored().readBack(95, 0)),
                CheckCase.of(
                        new Linearizable(),
                        of(twoValues().read(2, "x", "b", 200)),
                        of(twoValues().read(2, "x", "a", 200)),
                        of(twoValues())),
                CheckCase.of(new Elections(0), led(4, 25), led(5, 25), led(4, 500)),
                CheckCase.of(
                        new WritesStop(),
                        quorumLost().refusedWrites(1_200, 3_000, 10),
                        quorumLost().steadyWrites(1_200, 3_000, 10),
                        quorumLost()),
                CheckCase.of(
                        new WriteLatency(Duration.ofMillis(100)),
                        slowWrites(50),
                        slowWrites(150),
                        killed().steadyWrites(0, 1_000, 10)),
                CheckCase.of(
                        new LocalReadsAnswer(),
                        quorumLost().localRead("m3", 2_000, true),
                        quorumLost().localRead("m3", 2_000, false),
                        quorumLost().localRead("m3", 500, true)),
                CheckCase.of(new LocalReadGap(SECOND), localReads(1_300), localReads(3_000), killed()),
                CheckCase.of(
                        new StaleLocalReads(),
                        of(killed(), twoValues().read(2, "x", "a", "m1", 2_000)),
                        of(killed(), twoValues().read(2, "x", "b", "m1", 2_000)),
                        of(killed(), twoValues().read(2, "x", "a", "m2", 2_000))),
                CheckCase.of(
                        new StalenessBound(SECOND),
                        of(tenReads(twoValues(), 200)),
                        of(tenReads(twoValues(), 2_000)),
                        of(twoValues())),
                CheckCase.of(
                        new SessionGuarantees(),
                        of(sessions()),
                        of(sessions().read(1, "x", "x3", "p3", 5_000)),
                        of(tenReads(twoValues(), 20))),
                CheckCase.of(
                        new BrokenGuarantees(Set.of(Guarantee.MONOTONIC_READS, Guarantee.READ_YOUR_WRITES)),
                        of(sessions().read(1, "x", "x3", "p3", 5_000)),
                        of(sessions()),
                        of(tenReads(twoValues(), 20))),
                CheckCase.of(
                        new ElementsPersist(),
                        of(element(10)).readBack(500, 0),
                        of(element(10)).readBack(500),
                        of(element(0)).readBack(500, 0)),
                CheckCase.of(
                        new BankInvariant(),
                        of(snapshots(new HistoryBuilder().transfer("a0>a1:5", 0), "a0=-5 a1=5")),
                        of(snapshots(new HistoryBuilder().transfer("a0>a1:5", 0), "a0=-5")),
                        of(snapshots(new HistoryBuilder(), "a0=0"))),
                CheckCase.of(
                        new FaultEffective(),
                        killed(),
                        killed().event(3_100, new Event.FaultEndedEarly(1, "it runs")),
                        killed().event(3_100, new Event.StepStarted("3", Event.StepStarted.SKIPPED, ""))
                                .event(3_100, new Event.StepEnded("3", "", "no leader"))),
                CheckCase.of(
                        new RedundancyReturns(),
                        killed().event(4_000, reached),
                        killed().event(4_000, new Event.RedundancyMissed("m1 is down")),
                        killed()),
                CheckCase.of(
                        new ServiceReturns(Set.of()),
                        outage(2_000).steady("3", 4_000, 5_000),
                        outage(5_000).steady("3", 4_000, 5_000),
                        outage(2_000).steady("3", 6_000, 7_000)));
    }

    private static EvidenceBuilder run() {
        return EvidenceBuilder.members(3).stalled(0);
    }

    private static EvidenceBuilder killed() {
        return run().killed(1, "m1", 1_000).recovered(1, 3_000);
    }

    private static EvidenceBuilder quorumLost() {
        return run().killed(1, "m1", 1_000)
                .killed(2, "m2", 1_100)
                .recovered(2, 3_000)
                .recovered(1, 3_100);
    }

    private static EvidenceBuilder outage(long until) {
        return killed().steadyWrites(0, 1_000, 10)
                .refusedWrites(1_000, until, 10)
                .steadyWrites(until, 5_000, 10);
    }

    private static EvidenceBuilder twoWrites() {
        return run().acked("m1", 0, 1).acked("m1", 10, 11);
    }

    private static Evidence beside(EvidenceBuilder secondary) {
        Evidence main = run().ended(100).build();
        return new Evidence(
                main.facts(),
                main.journal(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(secondary.ended(100).build()),
                List.of());
    }

    private static EvidenceBuilder restored() {
        return run().acked("m1", 0, 5)
                .event(10, new Event.ActionStarted("2", "snapshot", "m3", "save"))
                .event(20, new Event.ActionCompleted("2", new Interval(10_000_000, 20_000_000), "saved"))
                .event(40, new Event.ActionStarted("4", "restore", "m3", "restore"))
                .event(80, new Event.ActionCompleted("4", new Interval(40_000_000, 80_000_000), "restored"));
    }

    private static EvidenceBuilder led(long lastTerm, long polledEvery) {
        EvidenceBuilder run = run();
        for (String member : List.of("m1", "m2", "m3")) {
            run.says(member, "m1", 4, 0, 1_000, polledEvery).says(member, "m1", lastTerm, 1_000, 2_000, polledEvery);
        }
        return run;
    }

    private static EvidenceBuilder slowWrites(long latency) {
        EvidenceBuilder run = killed().steadyWrites(0, 1_000, 10);
        LongStream.range(110, 200).forEach(each -> run.acked("m2", each * 10, each * 10 + latency));
        return run;
    }

    private static EvidenceBuilder localReads(long silentUntil) {
        EvidenceBuilder run = killed();
        for (long at = 500; at < 4_000; at += 100) {
            run.localRead("m1", at, at < 1_000 || at >= silentUntil)
                    .localRead("m2", at, true)
                    .localRead("m3", at, true);
        }
        return run;
    }

    private static EvidenceBuilder of(HistoryBuilder history) {
        return of(run(), history);
    }

    private static EvidenceBuilder of(EvidenceBuilder run, HistoryBuilder history) {
        history.list().forEach(run::op);
        return run;
    }

    private static HistoryBuilder twoValues() {
        return new HistoryBuilder().write(1, "x", "a", 0).write(1, "x", "b", 100);
    }

    private static HistoryBuilder tenReads(HistoryBuilder history, long from) {
        LongStream.range(0, 10).forEach(each -> history.read(2, "x", "a", "p2", from + 2 * each));
        return history;
    }

    /** Two clients read each other's writes at a standby that is up to date. */
    private static HistoryBuilder sessions() {
        HistoryBuilder history = new HistoryBuilder();
        for (long round = 0; round < 12; round++) {
            long at = round * 100;
            history.write(1, "x", "x" + round, at)
                    .write(1, "y", "y" + round, at + 10)
                    .read(1, "x", "x" + round, "p2", at + 20)
                    .read(2, "y", "y" + round, "p2", at + 30)
                    .write(2, "z", "z" + round, at + 40)
                    .read(1, "z", "z" + round, "p2", at + 50)
                    .read(1, "y", "y" + round, "p2", at + 60);
        }
        return history;
    }

    private static HistoryBuilder element(int reads) {
        HistoryBuilder history = new HistoryBuilder().insert(1, "e0", "v0", 0);
        LongStream.range(0, reads).forEach(each -> history.read(2, "e0", "v0", 10 + 10 * each));
        return history;
    }

    private static HistoryBuilder snapshots(HistoryBuilder history, String balances) {
        LongStream.range(0, 10).forEach(each -> history.snapshot(balances, 10 + 10 * each));
        return history;
    }
}
