package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import muster.engine.call.Operation;
import muster.engine.check.register.ObservedValues;
import muster.engine.check.register.StaleReads;
import muster.engine.check.register.Staleness;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;
import org.jspecify.annotations.Nullable;

/**
 * Limits the staleness of local reads: the time from the acknowledgement of the first write that is certainly newer than the returned value
 * to the sending of the read (Golab, Li & Shah 2011). Reads count if they were sent after the first fault. Undecided if fewer than ten of
 * them succeeded, if no write was acknowledged, or if reads exceeded the limit before the fault (see {@link Baseline}) but not after it. A
 * read that exceeds the limit after the fault always counts, because it proves the violation on its own.
 *
 * @param atMost the highest allowed staleness
 */
@JsonTypeName("staleness-bound")
public record StalenessBound(Duration atMost) implements Check {

    private static final int NEEDED = 10;

    @Override
    public String id() {
        return "staleness";
    }

    @Override
    public String allows() {
        return "overwritten at most %s before".formatted(Quantities.length(atMost));
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        long fault = evidence.judged().fromNanos();
        StaleReads all = Staleness.each(evidence.ops(), Operation.Kind.LOCAL_READ);
        Verdict verdict = evaluate(evidence, all.where(index -> all.reads().sentNanos(index) >= fault));
        return verdict instanceof Verdict.Broken
                ? verdict
                : Baseline.judged(
                        evidence,
                        verdict,
                        exceeded(all.where(index -> all.reads().sentNanos(index) < fault)));
    }

    private Optional<String> exceeded(StaleReads baseline) {
        long most = Staleness.of(baseline).mostNanos();
        return most > atMost.toNanos()
                ? Optional.of("a local read returned a value that was overwritten %s before; %s was allowed"
                        .formatted(Quantities.length(most), Quantities.length(atMost)))
                : Optional.empty();
    }

    private Verdict evaluate(Evidence evidence, StaleReads reads) {
        Staleness staleness = Staleness.of(reads);
        if (staleness.reads() < NEEDED) {
            return new Verdict.Undecided(
                    "not measured",
                    "Only %s answered; %d are needed."
                            .formatted(
                                    staleness.reads() == 1
                                            ? "1 local read was"
                                            : Quantities.grouped(staleness.reads()) + " local reads were",
                                    NEEDED));
        }
        OperationList calls = evidence.calls();
        if (IntStream.range(0, calls.size())
                .noneMatch(index -> calls.kind(index).onRegister() && calls.wrote(index))) {
            return new Verdict.Undecided("not measured", "No write was acknowledged, so no read could be stale.");
        }
        String measured = "%s of %s stale, p99 %s, at most %s"
                .formatted(
                        Quantities.grouped(staleness.stale()),
                        Quantities.grouped(staleness.reads()),
                        Quantities.length(staleness.p99Nanos()),
                        Quantities.length(staleness.mostNanos()));
        if (staleness.mostNanos() > atMost.toNanos()) {
            Staleness.Stale worst = reads.get(reads.worst());
            return Verdict.Broken.ofCalls(evidence, measured, sentence(worst), witness(worst));
        }
        return IncompleteRun.judged(
                evidence,
                new Verdict.Holds(
                        measured,
                        staleness.stale() == 0
                                ? "No local read was provably stale."
                                : "Local reads returned stale values, all within the limit."));
    }

    @Override
    public Optional<CheckFigures> counts(Evidence evidence) {
        StaleReads all = Staleness.each(evidence.ops(), Operation.Kind.LOCAL_READ);
        List<CheckFigures.Row> rows = IntStream.range(0, all.size())
                .mapToObj(all.reads()::endpoint)
                .distinct()
                .sorted()
                .map(member -> row(
                        member,
                        Staleness.of(
                                all.where(index -> all.reads().endpoint(index).equals(member)))))
                .toList();
        return Optional.of(new CheckFigures(List.of("Member", "Local reads", "Stale", "p99", "At most"), rows));
    }

    private static CheckFigures.Row row(String member, Staleness staleness) {
        return CheckFigures.row(
                member,
                Quantities.grouped(staleness.reads()),
                Quantities.grouped(staleness.stale()),
                Quantities.length(staleness.p99Nanos()),
                Quantities.length(staleness.mostNanos()));
    }

    private static String sentence(Staleness.Stale stale) {
        @Nullable String value = ObservedValues.value(stale.read());
        Operation newer = Optional.ofNullable(stale.newer()).orElseThrow();
        return "Client %d read %s of %s at %s, which %s of client %d had overwritten %s before."
                .formatted(
                        stale.read().client(),
                        value == null ? "nothing" : value,
                        stale.read().key(),
                        stale.read().endpoint(),
                        newer.argument(),
                        newer.client(),
                        Quantities.length(stale.nanos()));
    }

    private static List<Operation> witness(Staleness.Stale stale) {
        Operation newer = Optional.ofNullable(stale.newer()).orElseThrow();
        return List.of(newer, stale.read());
    }
}
