package muster.engine.check;

import java.util.BitSet;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * The acknowledged writes of a run that restored from a WAL archive.
 *
 * @param earlier those of the timeline that the restore ended
 * @param since those of the restored server
 * @param inStore the IDs that were read back
 */
record RestoredWrites(Event.ActionCompleted restore, OperationList earlier, OperationList since, BitSet inStore) {
    static final Verdict NOT_MEASURED = new Verdict.Undecided(
            "not measured", "A step of the restore is missing, or the writes were not read back.");

    /** Returns them; empty without a restore or a read-back. */
    static Optional<RestoredWrites> of(Evidence evidence) {
        WriteAccounting accounting = WriteAccounting.of(evidence);
        OperationList all = accounting.found().and(accounting.missing());
        return completed(evidence, "restore").filter(_ -> accounting.readBack()).map(restore -> {
            long timeline = IntStream.range(0, all.size())
                    .filter(index -> all.returnNanos(index) <= restore.command().fromNanos())
                    .mapToLong(all::epoch)
                    .max()
                    .orElse(0);
            return new RestoredWrites(
                    restore,
                    all.where(index -> all.epoch(index) <= timeline),
                    all.where(index -> all.epoch(index) > timeline),
                    accounting.found().ids());
        });
    }

    /** Returns the end of the first action of a kind. */
    static Optional<Event.ActionCompleted> completed(Evidence evidence, String action) {
        return evidence.events(Event.ActionStarted.class).stream()
                .filter(started -> started.action().equals(action))
                .flatMap(started -> evidence.events(Event.ActionCompleted.class).stream()
                        .filter(done -> done.step().equals(started.step())))
                .findFirst();
    }

    /** Returns a number that an action has printed as {@code name=number}; 0 if it has not. */
    static long figure(Event.ActionCompleted action, String name) {
        Matcher figure = Pattern.compile("\\b" + name + "=(\\d{1,18})").matcher(action.evidence());
        return figure.find() ? Long.parseLong(figure.group(1)) : 0;
    }

    /** Returns the earlier writes that the store lacks, in the order of their acknowledgements. */
    OperationList gone() {
        OperationList gone = having(earlier, false);
        return gone.sorted(gone::returnNanos);
    }

    /** Counts them, and names their IDs as ranges. */
    String describeGone() {
        BitSet ids = gone().ids();
        return ids.isEmpty()
                ? "no write"
                : "%s, IDs %d to %d"
                        .formatted(
                                Quantities.count(ids.cardinality(), "acknowledged write"),
                                ids.nextSetBit(0),
                                ids.length() - 1);
    }

    /** Returns a broken verdict if a write from before the point or since the restore is missing, or one from after the point is present. */
    Optional<Verdict> violation(Evidence evidence, OperationList before, OperationList after, String point) {
        OperationList lost = having(before.and(since), false);
        OperationList kept = having(after, true);
        if (lost.isEmpty() && kept.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new WitnessLines(evidence)
                .writes(lost, "and is not in the store")
                .writes(kept, "and is still in the store, although it came after " + point)
                .broken(
                        "%s missing, %s too many"
                                .formatted(Quantities.grouped(lost.size()), Quantities.grouped(kept.size())),
                        "The restored store does not end at %s.".formatted(point)));
    }

    private OperationList having(OperationList writes, boolean present) {
        return writes.where(index -> inStore.get(Math.toIntExact(writes.id(index))) == present);
    }
}
