package muster.engine.report;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.call.Interval;
import muster.engine.check.FaultEffective;
import muster.engine.check.OutageAccount;
import muster.engine.check.Quantities;
import muster.engine.report.Figure.Unit;
import muster.engine.report.Findings.CheckResult;

/**
 * The figures of one report, each with the verdict that the report gave it. It reads the stored reports of every version. A method returns
 * empty if the run did not measure the figure.
 *
 * <p>A time is undecided if its own check is, if the cluster was not steady before the fault, if the fault was not verified, or if the run
 * did not reach its end. A count of writes stays decided once the store was read back.
 *
 * @param findings the report
 */
public record RunFigures(Findings findings) {

    /** The phase in which the promotion of a standby starts. Stored reports contain the names of phases, so these must not change. */
    public static final String PROMOTION = "promotion ordered";

    /** The phase in which all members have caught up. */
    public static final String REDUNDANCY = "full redundancy";

    static final String FIRST_WRITE = "first acknowledged write";
    static final String WRITE_GAP = "write-gap";
    private static final String REDUNDANCY_RETURNS = "redundancy-returns";

    private static final int LAST_JUDGED_EXIT = 2;

    /** True if the run reached its end, and each of its faults had its effect. */
    public boolean complete() {
        return findings.exit() <= LAST_JUDGED_EXIT && ineffective().isEmpty();
    }

    /** Returns the longest time without an acknowledged write: the fault's and the store's, without Muster's own. */
    public Optional<Figure> writeOutage() {
        OutageAccount account = findings.outage();
        return account == null
                ? outage("writes", WRITE_GAP)
                : outage(
                        "writes",
                        WRITE_GAP,
                        _ -> Figure.between(Unit.NANOSECONDS, account.leastNanos(), account.mostNanos()));
    }

    /** Returns the step for which writes waited. An undecided outage is not divided, so it has none. */
    public OutageAccount.Until until() {
        OutageAccount account = findings.outage();
        return account == null || writeOutage().filter(Figure::decided).isEmpty()
                ? OutageAccount.Until.ITSELF
                : account.until();
    }

    /** Returns the store's part of the write outage, with the verdict on the whole. */
    public Optional<Figure> storeOutage() {
        return until() == OutageAccount.Until.ITSELF
                ? writeOutage()
                : Optional.ofNullable(findings.outage()).map(account -> timed(storePart(account), WRITE_GAP));
    }

    static Figure storePart(OutageAccount account) {
        return Figure.between(Unit.NANOSECONDS, account.storeLeastNanos(), account.storeMostNanos());
    }

    /** Returns the time without a write that has some causes; empty if there was none. */
    public Optional<Figure> outageOf(Predicate<OutageAccount.Cause> causes) {
        return Optional.ofNullable(findings.outage())
                .map(account -> account.nanos(causes))
                .filter(nanos -> nanos > 0)
                .flatMap(RunFigures::time);
    }

    /** Returns the length of one stretch as every page states it. */
    public String length(OutageAccount.Stretch stretch) {
        return storeOutage()
                .filter(_ -> stretch.cause() == OutageAccount.Cause.STORE)
                .map(Figure::brief)
                .orElse(Quantities.length(stretch.time().widthNanos()));
    }

    /** Returns how an outage that waited for a step divides, such as {@code until promotion + 234 ms}; empty for any other. */
    public Optional<String> division() {
        return storeOutage()
                .filter(_ -> until() != OutageAccount.Until.ITSELF)
                .map(own -> until().describe(own.brief()));
    }

    /** True if the load of Muster's machine may have lengthened the times of this run. */
    public boolean busyMachine() {
        return findings.load() != null && findings.load().busyMachine();
    }

    /** Returns the longest time without an acknowledged read, not counting reads that may be stale. */
    public Optional<Figure> readOutage() {
        return outage("reads", "");
    }

    /** Returns the time from the fault to the start of the promotion: the drill's own wait, in place of an operator's. */
    public Optional<Figure> untilPromotion() {
        return reached(PROMOTION).map(at -> timed(Figure.exactly(Unit.NANOSECONDS, at.fromNanos()), ""));
    }

    /** Returns the store's time after a step of the drill; empty if writes did not wait for that step. */
    public Optional<Figure> after(OutageAccount.Until step) {
        return storeOutage().filter(_ -> until() == step);
    }

    /** Returns the time from the fault until all members answer, follow the same leader and have caught up. */
    public Optional<Figure> redundancy() {
        return redundancySince(findings.zeroNanos());
    }

    /** Returns the time to full redundancy without the time for which the drill kept the fault open. */
    public Optional<Figure> redundancyAfterRecovery() {
        return Optional.ofNullable(findings.fault()).flatMap(fault -> redundancySince(fault.toNanos()));
    }

    /** Returns the number of acknowledged writes that no longer exist anywhere. */
    public Optional<Figure> lostWrites() {
        return counted(findings.writeCounts().lost());
    }

    /** Returns the number of acknowledged writes that only a losing server had: the cluster discarded them, and Muster salvaged them. */
    public Optional<Figure> divergedWrites() {
        return counted(findings.writeCounts().diverged());
    }

    /** Returns the number of acknowledged writes that the store does not have after the recovery, whether salvaged or not. */
    public Optional<Figure> missingWrites() {
        return counted(findings.writeCounts().lost() + findings.writeCounts().diverged());
    }

    /** Returns the median latency of an acknowledged write. */
    public Optional<Figure> writeLatency() {
        return findings.traffic().stream()
                .filter(calls -> List.of("write", "insert", "transfer").contains(calls.kind()))
                .filter(calls -> calls.acknowledged() > 0)
                .findFirst()
                .map(calls -> timed(Figure.exactly(Unit.NANOSECONDS, calls.medianNanos()), "write-latency"));
    }

    /** Returns the time from the start of one of several promotions to the first acknowledged write. */
    public Optional<Figure> afterPromotion(PromotionRound round) {
        return time(round.afterOrderNanos()).map(figure -> timed(figure, WRITE_GAP));
    }

    /** Returns the median latency of a write before one of several promotions. */
    public Optional<Figure> writeLatency(PromotionRound round) {
        return time(round.medianNanos()).map(figure -> timed(figure, ""));
    }

    /** Returns the number of acknowledged writes that one of several promotions lost. */
    public Optional<Figure> missingWrites(PromotionRound round) {
        return counted(round.missing());
    }

    /**
     * Returns the report's headline, for a page that quotes it without the verdicts. The headline that an earlier version stored can state an
     * undecided outage as a fact, so such a run is described by its figures.
     */
    public String sentence() {
        return writeOutage()
                .filter(outage -> !outage.decided() && outage.most() != null && complete())
                .filter(outage -> EarlierWording.hidesDoubt(findings, outage))
                .map(outage -> "Writes paused for %s; %s."
                        .formatted(
                                outage.text(),
                                missingWrites()
                                        .map(missing -> "acknowledged writes missing: " + missing.text())
                                        .orElse("whether every acknowledged write survived was not checked")))
                .orElse(findings.summary());
    }

    /** Returns why the checks leave the write outage undecided, as a phrase; empty if they do not. */
    static Optional<String> outageDoubt(List<CheckResult> verdicts) {
        return doubt(verdicts, WRITE_GAP);
    }

    private Optional<Figure> outage(String kind, String check) {
        return outage(
                kind,
                check,
                gap -> Figure.between(Unit.NANOSECONDS, gap.leastNanos(), gap.open() ? null : gap.mostNanos()));
    }

    private Optional<Figure> outage(String kind, String check, Function<Findings.Gap, Figure> length) {
        return gap(kind)
                .filter(gap -> gap.open() || gap.undecided() == null)
                .map(gap -> timed(length.apply(gap), check))
                .map(figure -> figure.most() == null && figure.verdict() == Figure.Standing.MEASURED
                        ? figure.undecided(Findings.Gap.NOT_OVER)
                        : figure);
    }

    private Optional<Figure> redundancySince(long nanos) {
        long offset = findings.zeroNanos() - nanos;
        return phase(REDUNDANCY)
                .filter(phase -> phase.at() != null || phase.missed())
                .map(phase -> phase.at() == null
                        ? Figure.between(Unit.NANOSECONDS, findings.endNanos() - nanos, null)
                        : Figure.between(
                                Unit.NANOSECONDS,
                                phase.at().fromNanos() + offset,
                                phase.at().toNanos() + offset))
                .map(figure -> timed(figure, REDUNDANCY_RETURNS));
    }

    /** @param check the check that judges this figure; empty if there is none */
    private Figure timed(Figure figure, String check) {
        Optional<String> doubt = findings.exit() > LAST_JUDGED_EXIT
                ? Optional.of("the run did not end in order")
                : ineffective().map(RunFigures::phrase).or(() -> doubt(findings.verdicts(), check));
        return doubt.map(figure::undecided)
                .orElseGet(() -> findings.verdicts().stream()
                        .filter(result -> result.check().equals(check))
                        .findFirst()
                        .map(result -> figure.judged(result.verdict()))
                        .orElse(figure));
    }

    private static Optional<String> doubt(List<CheckResult> verdicts, String check) {
        return Stream.concat(
                        verdicts.stream().filter(result -> result.check().equals(check)),
                        verdicts.stream().filter(CheckResult::unsteady))
                .filter(result -> result.verdict() == VerdictKind.UNDECIDED)
                .findFirst()
                .map(RunFigures::phrase);
    }

    private Optional<CheckResult> ineffective() {
        return findings.verdicts().stream()
                .filter(result -> FaultEffective.isNamed(result.check()) && result.verdict() != VerdictKind.HOLDS)
                .findFirst();
    }

    private static String phrase(CheckResult result) {
        String why = result.why().replaceFirst("\\.$", "");
        return why.isEmpty() || why.startsWith("Muster")
                ? why
                : Character.toLowerCase(why.charAt(0)) + why.substring(1);
    }

    private Optional<Figure> counted(long writes) {
        return findings.writeCounts().readBack() ? Optional.of(Figure.exactly(Unit.WRITES, writes)) : Optional.empty();
    }

    private static Optional<Figure> time(long nanos) {
        return nanos < 0 ? Optional.empty() : Optional.of(Figure.exactly(Unit.NANOSECONDS, nanos));
    }

    private Optional<Findings.Gap> gap(String kind) {
        return findings.gaps().stream()
                .filter(gap -> gap.of().equals("all") && gap.kind().equals(kind))
                .findFirst();
    }

    private Optional<Findings.Phase> phase(String name) {
        return findings.phases().stream()
                .filter(phase -> phase.name().equals(name))
                .findFirst();
    }

    private Optional<Interval> reached(String name) {
        return phase(name).map(Findings.Phase::at);
    }
}
