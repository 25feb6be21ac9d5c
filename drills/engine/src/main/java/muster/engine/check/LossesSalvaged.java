package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.call.Operation;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;

/**
 * No write was lost without a trace. Every acknowledged write that the store does not have after recovery, even if acknowledged with a
 * weaker guarantee, was found in the discarded data of a losing server and exported. Undecided if the writes were not read back, or if none
 * was acknowledged.
 */
@JsonTypeName("losses-salvaged")
public record LossesSalvaged() implements Check {

    @Override
    public String id() {
        return "losses-salvaged";
    }

    @Override
    public String allows() {
        return "every missing write was salvaged";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        WriteAccounting accounting = WriteAccounting.of(evidence);
        if (!accounting.readBack()) {
            return new Verdict.Undecided("not measured", "The writes were not read back after recovery.");
        }
        if (accounting.found().isEmpty() && accounting.missing().isEmpty()) {
            return new Verdict.Undecided("not measured", "No write was acknowledged, so none could be missing.");
        }
        List<Operation> missing = accounting.missing();
        String measured = missing.isEmpty()
                ? "none missing"
                : "%s of %s"
                        .formatted(
                                Quantities.grouped(accounting.diverged().size()), Quantities.grouped(missing.size()));
        if (!accounting.lost().isEmpty()) {
            return new WitnessLines(evidence)
                    .writes(accounting.lost(), "and is in neither")
                    .broken(
                            measured,
                            "%s in the store nor in a salvage file."
                                    .formatted(
                                            accounting.lost().size() == 1
                                                    ? "1 acknowledged write is neither"
                                                    : Quantities.grouped(accounting
                                                                    .lost()
                                                                    .size())
                                                            + " acknowledged writes are neither"));
        }
        return IncompleteRun.judged(
                evidence,
                new Verdict.Holds(
                        measured,
                        missing.isEmpty()
                                ? "Every acknowledged write is in the store."
                                : "The writes that only the losing side had were saved to %s."
                                        .formatted(String.join(
                                                ", ",
                                                evidence.events(Event.Salvaged.class).stream()
                                                        .map(Event.Salvaged::file)
                                                        .distinct()
                                                        .toList()))));
    }
}
