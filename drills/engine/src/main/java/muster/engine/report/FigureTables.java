package muster.engine.report;

import java.util.BitSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.check.LeaderTerms;
import muster.engine.check.ProbeInterval;
import muster.engine.check.WriteAccounting;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/** Converts the detailed figures of the checks to the format of the report. */
final class FigureTables {

    private FigureTables() {}

    private static final int MOST_MISSING = 10_000;

    static Findings.WriteCounts writeCounts(Evidence evidence, WriteAccounting accounting) {
        return new Findings.WriteCounts(
                accounting.attempted(),
                accounting.acknowledged().size(),
                accounting.acknowledgedLate().size(),
                accounting.acknowledgedLocally().size(),
                accounting.refused().size(),
                accounting.unknown().size(),
                accounting.unknownApplied().size(),
                accounting.found().size(),
                accounting.lost().size(),
                accounting.diverged().size(),
                accounting.resurrected().size(),
                accounting.duplicated().size(),
                ids(accounting.lost()),
                missing(accounting),
                evidence.events(Event.Salvaged.class).stream()
                        .map(Event.Salvaged::file)
                        .distinct()
                        .toList(),
                accounting.readBack());
    }

    private static List<Long> ids(OperationList calls) {
        return IntStream.range(0, calls.size()).mapToObj(calls::id).toList();
    }

    private static List<Findings.MissingWrite> missing(WriteAccounting accounting) {
        BitSet diverged = accounting.diverged().ids();
        return accounting.missing().stream()
                .limit(MOST_MISSING)
                .map(op -> missing(op, diverged.get(Math.toIntExact(op.id())) ? "diverged" : "lost"))
                .toList();
    }

    private static Findings.MissingWrite missing(Operation op, String account) {
        String acknowledgement = op.late() == null ? "acknowledged" : "acknowledged-late";
        return new Findings.MissingWrite(
                op.id(),
                account,
                op.client(),
                op.endpoint(),
                WriteAccounting.locally(op) ? "acknowledged-locally" : acknowledgement,
                op.returnNanos(),
                op.key(),
                Objects.requireNonNull(op.argument()));
    }

    static Findings.ElectionFindings elections(Evidence evidence) {
        LeaderTerms terms = LeaderTerms.of(evidence);
        long first = terms.terms().isEmpty()
                ? terms.lastTerm()
                : terms.terms().getFirst().term();
        return new Findings.ElectionFindings(
                terms.elections(),
                first,
                terms.lastTerm(),
                terms.terms().stream()
                        .map(term ->
                                new Findings.LeaderPeriod(term.leader(), term.term(), term.fromNanos(), term.toNanos()))
                        .toList());
    }

    static Findings.Precision instrument(Evidence evidence) {
        List<Event.PausesMeasured> pauseMonitor = evidence.events(Event.PausesMeasured.class);
        return new Findings.Precision(
                evidence.worstStallNanos().orElse(-1L),
                pauseMonitor.isEmpty() ? -1 : pauseMonitor.getFirst().p99Nanos(),
                pauseMonitor.isEmpty() ? 0 : pauseMonitor.getFirst().samples(),
                evidence.events(Event.LoadShed.class).stream()
                        .mapToLong(Event.LoadShed::calls)
                        .sum(),
                writeSpacingNanos(evidence),
                ProbeInterval.of(evidence).stream()
                        .map(spacing -> new Findings.PollInterval(
                                spacing.member(), spacing.count() < 2 ? -1 : spacing.medianNanos(), spacing.count()))
                        .toList(),
                Stream.concat(evidence.facts().instrument().stream(), ownCost(evidence))
                        .toList());
    }

    private static Stream<String> ownCost(Evidence evidence) {
        return evidence.events(Event.OwnCost.class).stream()
                .filter(cost -> !cost.elapsed().isZero())
                .map(cost -> {
                    double seconds = cost.elapsed().toNanos() / 1e9;
                    return "Muster's overhead: %.0f %% of a processor core and %d MB of memory; %.0f calls and %.0f status requests per second"
                            .formatted(
                                    100.0
                                            * cost.processor().toNanos()
                                            / cost.elapsed().toNanos(),
                                    cost.memoryBytes() / 1_000_000,
                                    evidence.calls().size() / seconds,
                                    evidence.statusSamples().size() / seconds);
                });
    }

    private static long writeSpacingNanos(Evidence evidence) {
        OperationList calls = evidence.calls();
        LongSummaryStatistics due = IntStream.range(0, calls.size())
                .filter(calls::mutates)
                .mapToLong(calls::dueNanos)
                .summaryStatistics();
        return due.getCount() < 2 ? 0 : (due.getMax() - due.getMin()) / (due.getCount() - 1);
    }
}
