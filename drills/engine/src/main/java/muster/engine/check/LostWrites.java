package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import muster.engine.history.Evidence;
import muster.engine.history.OperationList;

/**
 * Limits the number of acknowledged writes that the store does not have after recovery, whether they are lost or only exist in the
 * discarded data of a losing server. The check is also broken if the store has a refused write, or applied a write twice, because its
 * response to the client was wrong. A missing write that was acknowledged with the warning of a weaker guarantee does not count; the
 * explanation has the number of such writes.
 *
 * @param allowed the highest allowed number of lost writes
 */
@JsonTypeName("lost-writes")
public record LostWrites(long allowed) implements Check {

    private static final int WITNESSES = 20;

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
        WriteAccounting accounts = WriteAccounting.of(evidence);
        long acknowledgedCount = (long) accounts.acknowledged().size()
                + accounts.acknowledgedLate().size();
        if (!accounts.readBack()) {
            return new Verdict.Undecided("not measured", "The writes were not read back after recovery.");
        }
        if (acknowledgedCount == 0) {
            return new Verdict.Undecided("not measured", "No write was acknowledged, so that none could be lost.");
        }
        OperationList all = accounts.missing();
        OperationList missing = all.where(index -> !all.acknowledgedLocally(index));
        String measured =
                "%s of %s".formatted(Quantities.grouped(missing.size()), Quantities.grouped(acknowledgedCount));
        String warned = warned(accounts);
        if (missing.size() > allowed
                || !accounts.resurrected().isEmpty()
                || !accounts.duplicated().isEmpty()) {
            return new Verdict.Broken(
                    measured, why(accounts, missing, acknowledgedCount) + warned, witness(accounts, missing));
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
                                                        diverged(accounts, missing),
                                                        allowed))
                                + warned));
    }

    private static String why(WriteAccounting accounts, OperationList missing, long acknowledgedCount) {
        List<String> parts = new ArrayList<>();
        if (!missing.isEmpty()) {
            parts.add("%s of %s not in the store%s"
                    .formatted(
                            Quantities.grouped(missing.size()),
                            acknowledgedCount == 1
                                    ? "1 acknowledged write is"
                                    : Quantities.grouped(acknowledgedCount) + " acknowledged writes are",
                            diverged(accounts, missing)));
        }
        if (!accounts.resurrected().isEmpty()) {
            parts.add("%s in the store although refused"
                    .formatted(Quantities.count(accounts.resurrected().size(), "write")));
        }
        if (!accounts.duplicated().isEmpty()) {
            parts.add("%s applied more than once"
                    .formatted(Quantities.count(accounts.duplicated().size(), "write")));
        }
        return String.join(", ", parts) + ".";
    }

    private static String diverged(WriteAccounting accounts, OperationList missing) {
        long diverged = of(missing, accounts.diverged().ids(), true).size();
        return diverged == 0
                ? ""
                : " (%s of them existed only on the losing side, and %s salvaged)"
                        .formatted(Quantities.grouped(diverged), diverged == 1 ? "was" : "were");
    }

    private static String warned(WriteAccounting accounts) {
        OperationList missing = accounts.missing();
        long warned = missing.where(missing::acknowledgedLocally).size();
        return warned == 0
                ? ""
                : " Of %s acknowledged with a warning, which promises less, %s not in the store."
                        .formatted(
                                Quantities.grouped(
                                        accounts.acknowledgedLocally().size()),
                                warned == 1 ? "1 is" : Quantities.grouped(warned) + " are");
    }

    private static List<String> witness(WriteAccounting accounts, OperationList missing) {
        List<String> lines = new ArrayList<>();
        BitSet diverged = accounts.diverged().ids();
        list(lines, of(missing, diverged, false), "and is not in the store");
        list(lines, of(missing, diverged, true), "and existed only on the losing side");
        list(lines, accounts.resurrected(), "and is in the store");
        list(lines, accounts.duplicated(), "and was applied more than once");
        return lines;
    }

    /** Returns the calls whose ids are in the set, or those whose ids are not. */
    private static OperationList of(OperationList ops, BitSet ids, boolean among) {
        return ops.where(index -> ids.get(Math.toIntExact(ops.id(index))) == among);
    }

    private static void list(List<String> lines, OperationList ops, String what) {
        ops.stream()
                .limit(WITNESSES)
                .forEach(op -> lines.add("%s %s".formatted(OperationText.acknowledgement(op), what)));
        if (ops.size() > WITNESSES) {
            lines.add("and %s more, with the numbers %s"
                    .formatted(
                            Quantities.grouped(ops.size() - WITNESSES),
                            String.join(
                                    ", ",
                                    IntStream.range(WITNESSES, ops.size())
                                            .mapToObj(index -> Long.toString(ops.id(index)))
                                            .toList())));
        }
    }
}
