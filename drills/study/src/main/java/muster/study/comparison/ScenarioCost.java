package muster.study.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import muster.engine.check.FaultEffective;
import muster.engine.check.Quantities;
import muster.engine.history.Interval;
import muster.engine.history.Prediction;
import muster.engine.history.Terminology;
import muster.engine.history.Timers;
import muster.engine.report.Findings;
import muster.engine.report.JudgedRun;
import org.jspecify.annotations.Nullable;

/**
 * The cost of one failure in one store, over several comparable runs. All of them have the same server version and the same timers as the
 * newest run.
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
 * @param afterRecovery for a failure that stops writes until it is reverted: the time from the end of the recovery to the end of the outage
 * @param redundancy the time from the end of the recovery to full redundancy; the time for which the drill kept the fault open does not count
 * @param twoLeaders how long two servers reported themselves as leader at the same time
 * @param acknowledged the number of acknowledged writes
 * @param lost how many of them no longer existed anywhere afterwards
 * @param diverged how many of them only existed in the discarded data of a losing server, and were exported from there
 * @param linearizable the number of runs with a linearizable history
 * @param notLinearizable the number of runs with a history that is not linearizable. In the remaining runs this is undecided or was not
 *     checked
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
        int notLinearizable) {

    /** The phase in which the promotion of a standby starts. Stored reports contain the names of phases, so these must not change. */
    public static final String PROMOTION = "promotion ordered";

    private static final String FIRST_WRITE = "first acknowledged write";
    private static final String REDUNDANCY = "full redundancy";
    private static final int LAST_JUDGED_EXIT = 2;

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
        List<JudgedRun> complete = own.stream().filter(ScenarioCost::complete).toList();
        List<JudgedRun> used = complete.stream()
                .filter(judged -> comparable(complete.getFirst(), judged))
                .toList();
        List<Findings> findings = used.stream().map(JudgedRun::findings).toList();
        return new ScenarioCost(
                store,
                drill,
                Terminology.product(store),
                used.isEmpty()
                        ? Terminology.product(store)
                        : servers(used.getFirst().findings()),
                used.isEmpty() ? null : used.getFirst().findings().facts().timers(),
                used.stream().map(JudgedRun::run).toList(),
                own.size() - used.size(),
                spread(findings, ScenarioCost::gap),
                spread(findings, one -> phase(one, PROMOTION).map(Interval::fromNanos)),
                spread(findings, ScenarioCost::afterOrder),
                spread(findings, ScenarioCost::afterRecovery),
                spread(findings, ScenarioCost::redundancy),
                spread(findings, one -> Optional.of(TwoLeaders.nanos(one.lanes()))),
                findings.stream()
                        .mapToLong(one -> one.writeCounts().acknowledged()
                                + one.writeCounts().acknowledgedLate())
                        .sum(),
                findings.stream().mapToLong(one -> one.writeCounts().lost()).sum(),
                findings.stream().mapToLong(one -> one.writeCounts().diverged()).sum(),
                count(findings, "holds"),
                count(findings, "broken"));
    }

    /** Returns the command that measures this. */
    public String command() {
        return "muster run " + drill;
    }

    /** Describes the median write outage without the time for which the drill chose to wait, such as "until promotion + 234 ms". */
    public String outage() {
        return outageAfterWait().orElse(gap == null ? "?" : Quantities.length(gap.medianNanos()));
    }

    /** Describes the outage for a sentence, such as "for 1.2 s" or "until recovery". */
    String outageClause() {
        return outageAfterWait().orElse("for " + outage());
    }

    /** Describes an outage that lasted until the drill promoted a standby or reverted the fault; empty if it ended by itself. */
    public Optional<String> outageAfterWait() {
        if (gap != null && ordered != null && afterOrder != null && gap.medianNanos() > ordered.medianNanos()) {
            return Optional.of("until promotion + " + Quantities.length(afterOrder.medianNanos()));
        }
        return Optional.ofNullable(afterRecovery)
                .map(DurationSpread::medianNanos)
                .map(nanos -> nanos == 0 ? "until recovery" : "until recovery + " + Quantities.length(nanos));
    }

    /** True if there are runs to compare. */
    public boolean measured() {
        return !runs.isEmpty();
    }

    private static boolean complete(JudgedRun judged) {
        Findings findings = judged.findings();
        return findings.exit() <= LAST_JUDGED_EXIT
                && findings.writeCounts().readBack()
                && findings.verdicts().stream()
                        .noneMatch(verdict -> FaultEffective.isNamed(verdict.check())
                                && !verdict.verdict().equals("holds"));
    }

    private static boolean comparable(JudgedRun newest, JudgedRun other) {
        return newest.findings()
                        .facts()
                        .storeVersion()
                        .equals(other.findings().facts().storeVersion())
                && Objects.equals(
                        newest.findings().facts().timers(),
                        other.findings().facts().timers())
                && newest.findings().facts().members().size()
                        == other.findings().facts().members().size();
    }

    private static String servers(Findings findings) {
        return "%d × %s %s"
                .formatted(
                        findings.facts().members().size(),
                        Terminology.product(findings.facts().store()),
                        findings.facts().storeVersion());
    }

    private interface Length {
        Optional<Long> of(Findings findings);
    }

    private static @Nullable DurationSpread spread(List<Findings> findings, Length length) {
        List<Long> lengths = new ArrayList<>();
        findings.forEach(one -> length.of(one).ifPresent(lengths::add));
        return DurationSpread.of(lengths).orElse(null);
    }

    private static Optional<Long> gap(Findings findings) {
        return writeGap(findings).map(gap -> (gap.leastNanos() + gap.mostNanos()) / 2);
    }

    private static Optional<Long> afterRecovery(Findings findings) {
        Interval fault = findings.fault();
        return fault != null && findings.facts().prediction() instanceof Prediction.UntilRecovery
                ? writeGap(findings)
                        .map(Findings.Gap::window)
                        .map(window -> Math.max(0, window.toNanos() - fault.toNanos()))
                : Optional.empty();
    }

    private static Optional<Findings.Gap> writeGap(Findings findings) {
        return findings.gaps().stream()
                .filter(gap -> gap.of().equals("all") && gap.kind().equals("writes") && gap.undecided() == null)
                .findFirst();
    }

    private static Optional<Long> afterOrder(Findings findings) {
        Optional<Interval> ordered = phase(findings, PROMOTION);
        Optional<Interval> written = phase(findings, FIRST_WRITE);
        return ordered.isPresent() && written.isPresent()
                ? Optional.of(written.get().toNanos() - ordered.get().fromNanos())
                : Optional.empty();
    }

    private static Optional<Long> redundancy(Findings findings) {
        Interval fault = findings.fault();
        return fault == null
                ? Optional.empty()
                : phase(findings, REDUNDANCY)
                        .map(reached -> Math.max(0, findings.zeroNanos() + reached.toNanos() - fault.toNanos()));
    }

    private static Optional<Interval> phase(Findings findings, String name) {
        return findings.phases().stream()
                .filter(phase -> phase.name().equals(name))
                .flatMap(phase -> Optional.ofNullable(phase.at()).stream())
                .findFirst();
    }

    private static int count(List<Findings> findings, String verdict) {
        return (int) findings.stream()
                .filter(one -> one.verdicts().stream()
                        .anyMatch(judged -> judged.check().equals("linearizable")
                                && judged.verdict().equals(verdict)))
                .count();
    }
}
