package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.history.Event;
import muster.engine.history.Evidence;
import muster.engine.history.Operation;

/**
 * No write was lost without a trace. Every acknowledged write that the store does not have after recovery, even if acknowledged with a
 * weaker guarantee, was found in the discarded data of a losing server and exported. Undecided if the writes were not read back, or if none
 * was acknowledged.
 */
@JsonTypeName("losses-salvaged")
public record LossesSalvaged() implements Check {

    private static final int WITNESSES = 20;

    @Override
    public String id() {
        return "losses-salvaged";
    }

    @Override
    public String allows() {
        return "each write that is missing was salvaged";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        WriteAccounting accounts = WriteAccounting.of(evidence);
        if (!accounts.readBack()) {
            return new Verdict.Undecided("not measured", "The writes were not read back after recovery.");
        }
        if (accounts.found().isEmpty() && accounts.missing().isEmpty()) {
            return new Verdict.Undecided("not measured", "No write was acknowledged, so that none could be missing.");
        }
        List<Operation> missing = accounts.missing();
        String measured = missing.isEmpty()
                ? "none missing"
                : "%s of %s"
                        .formatted(Quantities.grouped(accounts.diverged().size()), Quantities.grouped(missing.size()));
        if (!accounts.lost().isEmpty()) {
            return new Verdict.Broken(
                    measured,
                    "%s in the store nor in a salvage."
                            .formatted(
                                    accounts.lost().size() == 1
                                            ? "1 acknowledged write is neither"
                                            : Quantities.grouped(accounts.lost().size())
                                                    + " acknowledged writes are neither"),
                    accounts.lost().stream()
                            .limit(WITNESSES)
                            .map(op -> OperationText.acknowledgement(op) + " and is in neither")
                            .toList());
        }
        return IncompleteRun.judged(
                evidence,
                new Verdict.Holds(
                        measured,
                        missing.isEmpty()
                                ? "Every acknowledged write is in the store."
                                : "What existed only on the losing side was written to %s."
                                        .formatted(String.join(
                                                ", ",
                                                evidence.events(Event.Salvaged.class).stream()
                                                        .map(Event.Salvaged::file)
                                                        .distinct()
                                                        .toList()))));
    }
}
