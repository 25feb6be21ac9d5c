package muster.study.comparison;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.evidence.RunFacts;
import muster.engine.member.Terminology;
import muster.engine.member.Timers;
import muster.engine.report.Figure;
import muster.engine.report.Findings;
import muster.engine.report.JudgedRun;
import muster.engine.report.RunFigures;
import muster.engine.report.RunLoad;
import muster.engine.report.TwoLeaders;
import org.jspecify.annotations.Nullable;

/**
 * The cost of one failure in one store, over several comparable runs. All of them have the same site, server version, timers and rate as
 * the newest run. A duration is null if it is decided in no run; {@code times} then has its bound.
 *
 * @param store {@code etcd} or {@code postgres}
 * @param drill the name of the drill
 * @param name the store's display name
 * @param servers the number and the version of the servers
 * @param timers the heartbeat interval and the election timeout; null if the store has no elections, or nothing was measured
 * @param runs the included runs, newest first; empty if there is nothing to compare
 * @param left the number of excluded runs: with other versions or timers, incomplete, or with an ineffective fault
 * @param gap the longest time without an acknowledged write
 * @param ordered the time from the fault to the start of the promotion, for a store without automatic failover. This is the operator's
 *     time, not the store's
 * @param afterOrder the time from the start of the promotion to the first acknowledged write
 * @param afterRecovery for a failure that stops writes until it is reverted: the time from the start of the recovery to the end of the outage
 * @param redundancy the time from the end of the recovery to full redundancy; the time for which the drill kept the fault open does not count
 * @param twoLeaders how long two servers reported themselves as leader at the same time
 * @param acknowledged the number of acknowledged writes
 * @param lost how many of them no longer existed anywhere afterwards
 * @param diverged how many of them only existed in the discarded data of a losing server, and were exported from there
 * @param linearizable the number of runs with a linearizable history
 * @param notLinearizable the number of runs with a history that is not linearizable. In the remaining runs this is undecided or was not
 *     checked
 * @param times the durations with their intervals and verdicts
 * @param undecided the number of included runs whose write outage is undecided
 * @param formerLeaderWrites the writes that a former leader acknowledged after its successor was seen
 * @param load the rate of all included runs, and whether the machine was busy in one; null if it is not known
 */
public record ScenarioCost(
        String store,
        String drill,
        String name,
        String servers,
        @Nullable Timers timers,
        List<String> runs,
        int left,
        @Nullable DurationSpread gap,
        @Nullable DurationSpread ordered,
        @Nullable DurationSpread afterOrder,
        @Nullable DurationSpread afterRecovery,
        @Nullable DurationSpread redundancy,
        @Nullable DurationSpread twoLeaders,
        long acknowledged,
        long lost,
        long diverged,
        int linearizable,
        int notLinearizable,
        OutageCost times,
        int undecided,
        long formerLeaderWrites,
        @Nullable RunLoad load) {

    public ScenarioCost {
        runs = List.copyOf(runs);
    }

    /**
     * Calculates the cost of one drill in one store.
     *
     * @param all the runs of all drills, newest first
     */
    static ScenarioCost of(String store, String drill, List<JudgedRun> all) {
        List<JudgedRun> own = all.stream()
                .filter(judged -> judged.findings().facts().drill().equals(drill))
                .toList();
        List<JudgedRun> used =
                comparable(own.stream().filter(ScenarioCost::complete).toList());
        List<Findings> findings = used.stream().map(JudgedRun::findings).toList();
        List<RunFigures> figures = findings.stream().map(RunFigures::new).toList();
        OutageCost times = OutageCost.of(figures);
        return new ScenarioCost(
                store,
                drill,
                Terminology.product(store),
                used.isEmpty() ? Terminology.product(store) : servers(findings.getFirst()),
                used.isEmpty() ? null : findings.getFirst().facts().timers(),
                used.stream().map(JudgedRun::run).toList(),
                own.size() - used.size(),
                DurationSpread.of(times.total()),
                DurationSpread.of(times.untilPromotion()),
                DurationSpread.of(times.afterPromotion()),
                DurationSpread.of(times.afterRecovery()),
                DurationSpread.of(times.redundancy()),
                DurationSpread.of(Figure.median(
                                findings.stream().map(ScenarioCost::twoLeaders).toList())
                        .orElse(null)),
                findings.stream()
                        .mapToLong(one -> one.writeCounts().acknowledged()
                                + one.writeCounts().acknowledgedLate())
                        .sum(),
                findings.stream().mapToLong(one -> one.writeCounts().lost()).sum(),
                findings.stream().mapToLong(one -> one.writeCounts().diverged()).sum(),
                count(findings, VerdictKind.HOLDS),
                count(findings, VerdictKind.BROKEN),
                times,
                (int) figures.stream()
                        .filter(run -> run.writeOutage().filter(Figure::decided).isEmpty())
                        .count(),
                findings.stream()
                        .flatMap(one -> Stream.ofNullable(one.twoLeaders()))
                        .mapToLong(TwoLeaders::writes)
                        .sum(),
                load(used));
    }

    /** Describes the median write outage without the time for which the drill chose to wait, such as "until promotion + 234 ms". */
    public String outage() {
        return times.describe(Figure::brief);
    }

    /** True if there are runs to compare. */
    public boolean measured() {
        return !runs.isEmpty();
    }

    /** Returns the number of runs with a decided write outage. */
    int decided() {
        return runs.size() - undecided;
    }

    /** Returns the acknowledged writes that the store did not have afterwards, in all runs together. */
    long missing() {
        return lost + diverged;
    }

    /** True if a run saw two servers that called themselves the leader at the same time. */
    boolean hadTwoLeaders() {
        return formerLeaderWrites > 0 || (twoLeaders != null && twoLeaders.mostNanos() > 0);
    }

    private static boolean complete(JudgedRun judged) {
        return new RunFigures(judged.findings()).complete()
                && judged.findings().writeCounts().readBack();
    }

    /** Returns the runs under the conditions of the first one. */
    static List<JudgedRun> comparable(List<JudgedRun> runs) {
        return runs.stream()
                .filter(run ->
                        alike(runs.getFirst().findings().facts(), run.findings().facts()))
                .filter(run -> rate(run).equals(rate(runs.getFirst())))
                .toList();
    }

    /** Returns the load of comparable runs: that of a busy one, if there is any. */
    static @Nullable RunLoad load(List<JudgedRun> runs) {
        return runs.stream()
                .flatMap(run -> Stream.ofNullable(run.findings().load()))
                .max(Comparator.comparing(RunLoad::busyMachine))
                .orElse(null);
    }

    private static Optional<Integer> rate(JudgedRun run) {
        return Optional.ofNullable(run.findings().load()).map(RunLoad::callsPerSecond);
    }

    private static boolean alike(RunFacts one, RunFacts other) {
        return one.site().equals(other.site())
                && one.storeVersion().equals(other.storeVersion())
                && Objects.equals(one.timers(), other.timers())
                && one.members().size() == other.members().size();
    }

    private static Figure twoLeaders(Findings findings) {
        return Figure.exactly(
                Figure.Unit.NANOSECONDS,
                findings.twoLeaders() == null ? 0 : findings.twoLeaders().nanos());
    }

    private static String servers(Findings findings) {
        return "%d × %s %s"
                .formatted(
                        findings.facts().members().size(),
                        Terminology.product(findings.facts().store()),
                        findings.facts().storeVersion());
    }

    private static int count(List<Findings> findings, VerdictKind verdict) {
        return (int) findings.stream()
                .filter(one -> one.verdicts().stream()
                        .anyMatch(judged -> judged.check().equals("linearizable") && judged.verdict() == verdict))
                .count();
    }
}
