package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import muster.engine.call.RecoveredWrite;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * Limits the number of acknowledged writes that the store does not have after recovery, whether they are lost or only exist in the
 * discarded data of a losing server. The check is also broken if the store has a refused write, a write twice, or a row that no
 * call wrote. A missing write that was acknowledged with the warning of a weaker guarantee does not count; the
 * explanation has the number of such writes.
 *
 * @param allowed the highest allowed number of lost writes
 */
@JsonTypeName("lost-writes")
public record LostWrites(long allowed) implements Check {

    @Override
    public String id() {
        return "lost-writes";
    }

    @Override
    public String allows() {
        return Quantities.grouped(allowed);
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        WriteAccounting accounting = WriteAccounting.of(evidence);
        long acknowledgedCount = (long) accounting.acknowledged().size()
                + accounting.acknowledgedLate().size();
        if (!accounting.readBack()) {
            return new Verdict.Undecided("not measured", "The writes were not read back after recovery.");
        }
        List<RecoveredWrite> unexpected = evidence.state().unexpected(evidence.calls());
        if (acknowledgedCount == 0 && unexpected.isEmpty()) {
            return new Verdict.Undecided("not measured", "No write was acknowledged, so none could be lost.");
        }
        OperationList all = accounting.missing();
        OperationList missing = all.where(index -> !all.acknowledgedLocally(index));
        String measured =
                "%s of %s".formatted(Quantities.grouped(missing.size()), Quantities.grouped(acknowledgedCount));
        String warned = warned(accounting);
        if (missing.size() > allowed
                || !accounting.resurrected().isEmpty()
                || !accounting.duplicated().isEmpty()
                || !unexpected.isEmpty()) {
            return witness(evidence, accounting, missing)
                    .rows(unexpected)
                    .broken(measured, why(accounting, missing, acknowledgedCount, unexpected.size()) + warned);
        }
        return IncompleteRun.judged(
                evidence,
                new Verdict.Holds(
                        measured,
                        (missing.isEmpty()
                                        ? "Each of %s is in the store."
                                                .formatted(Quantities.count(acknowledgedCount, "acknowledged write"))
                                        : "%s not in the store%s; %d allowed."
                                                .formatted(
                                                        Quantities.count(missing.size(), "acknowledged write"),
                                                        diverged(accounting, missing),
                                                        allowed))
                                + warned));
    }

    private static String why(
            WriteAccounting accounting, OperationList missing, long acknowledgedCount, int unexpected) {
        List<String> parts = new ArrayList<>();
        if (!missing.isEmpty()) {
            parts.add("%s of %s not in the store%s"
                    .formatted(
                            Quantities.grouped(missing.size()),
                            acknowledgedCount == 1
                                    ? "1 acknowledged write is"
                                    : Quantities.grouped(acknowledgedCount) + " acknowledged writes are",
                            diverged(accounting, missing)));
        }
        if (!accounting.resurrected().isEmpty()) {
            parts.add("%s in the store although refused"
                    .formatted(Quantities.count(accounting.resurrected().size(), "write")));
        }
        if (!accounting.duplicated().isEmpty()) {
            parts.add("%s applied more than once"
                    .formatted(Quantities.count(accounting.duplicated().size(), "write")));
        }
        if (unexpected > 0) {
            parts.add("%s in the store that no call wrote".formatted(Quantities.count(unexpected, "row")));
        }
        return String.join(", ", parts) + ".";
    }

    private static String diverged(WriteAccounting accounting, OperationList missing) {
        long diverged = of(missing, accounting.diverged().ids(), true).size();
        return diverged == 0
                ? ""
                : " (%s of them existed only on the losing side, and %s salvaged)"
                        .formatted(Quantities.grouped(diverged), diverged == 1 ? "was" : "were");
    }

    private static String warned(WriteAccounting accounting) {
        OperationList missing = accounting.missing();
        long warned = missing.where(missing::acknowledgedLocally).size();
        return warned == 0
                ? ""
                : " Of %s acknowledged with a warning (not replicated), %s not in the store."
                        .formatted(
                                Quantities.grouped(
                                        accounting.acknowledgedLocally().size()),
                                warned == 1 ? "1 is" : Quantities.grouped(warned) + " are");
    }

    private static WitnessLines witness(Evidence evidence, WriteAccounting accounting, OperationList missing) {
        WitnessLines lines = new WitnessLines(evidence);
        BitSet diverged = accounting.diverged().ids();
        list(lines, of(missing, diverged, false), "and is not in the store");
        list(lines, of(missing, diverged, true), "and existed only on the losing side");
        list(lines, accounting.resurrected(), "and is in the store");
        list(lines, accounting.duplicated(), "and was applied more than once");
        return lines;
    }

    /** Returns the calls whose ids are in the set, or those whose ids are not. */
    private static OperationList of(OperationList ops, BitSet ids, boolean among) {
        return ops.where(index -> ids.get(Math.toIntExact(ops.id(index))) == among);
    }

    private static void list(WitnessLines lines, OperationList ops, String what) {
        lines.writes(ops, what);
        if (ops.size() > WitnessLines.MOST) {
            lines.line("and %s more, with the IDs %s"
                    .formatted(
                            Quantities.grouped(ops.size() - WitnessLines.MOST),
                            String.join(
                                    ", ",
                                    IntStream.range(WitnessLines.MOST, ops.size())
                                            .mapToObj(index -> Long.toString(ops.id(index)))
                                            .toList())));
        }
    }
}
