package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.history.Evidence;
import muster.engine.history.Operation;

/**
 * Every element that was acknowledged or read persists: every later linearizable read returns it, and the read-back after recovery finds it
 * exactly once. Undecided if no element was acknowledged, if fewer than ten reads asked for a known element, or if the elements were not
 * read back.
 */
@JsonTypeName("elements-stay")
public record ElementsPersist() implements Check {

    private static final int NEEDED = 10;
    private static final int WITNESSES = 20;

    @Override
    public String id() {
        return "elements-stay";
    }

    @Override
    public String allows() {
        return "no element lost or duplicated";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        ElementAccounting accounts = ElementAccounting.of(evidence);
        if (accounts.acknowledged().isEmpty()) {
            return new Verdict.Undecided("not measured", "No element was acknowledged.");
        }
        String measured = "%s, %s lost, %s vanished, %s duplicated"
                .formatted(
                        Quantities.count(accounts.acknowledged().size(), "element"),
                        Quantities.grouped(accounts.lost().size()),
                        Quantities.grouped(accounts.vanished().size()),
                        Quantities.grouped(accounts.duplicated().size()));
        List<String> why = why(accounts);
        if (!why.isEmpty()) {
            return new Verdict.Broken(measured, String.join(", ", why) + ".", witness(accounts));
        }
        if (!evidence.readBack()) {
            return new Verdict.Undecided(measured, "The elements were not read back after recovery.");
        }
        if (accounts.reads() < NEEDED) {
            return new Verdict.Undecided(
                    measured,
                    "Only %s for a confirmed element; %d are needed."
                            .formatted(
                                    accounts.reads() == 1
                                            ? "1 read asked"
                                            : Quantities.grouped(accounts.reads()) + " reads asked",
                                    NEEDED));
        }
        return IncompleteRun.judged(
                evidence,
                new Verdict.Holds(
                        measured,
                        "Each of %s of confirmed elements found them, and every element is stored."
                                .formatted(Quantities.count(accounts.reads(), "read"))));
    }

    @Override
    public Optional<CheckFigures> counts(Evidence evidence) {
        ElementAccounting accounts = ElementAccounting.of(evidence);
        return Optional.of(new CheckFigures(
                List.of("Account", "Elements"),
                List.of(
                        CheckFigures.row("attempted", Quantities.grouped(accounts.attempted())),
                        row("acknowledged", accounts.acknowledged()),
                        row("lost after recovery", accounts.lost()),
                        row("recovered: not acknowledged, but stored", accounts.recovered()),
                        row("duplicated", accounts.duplicated()),
                        row("never visible", accounts.neverVisible()),
                        row("missed by a read after it was confirmed", accounts.vanished()))));
    }

    private static CheckFigures.Row row(String account, List<?> elements) {
        return CheckFigures.row(account, Quantities.grouped(elements.size()));
    }

    private static List<String> why(ElementAccounting accounts) {
        List<String> parts = new ArrayList<>();
        part(parts, accounts.lost().size(), "lost after recovery");
        part(parts, accounts.vanished().size(), "missed by a read after it was confirmed");
        part(parts, accounts.neverVisible().size(), "never visible");
        part(parts, accounts.duplicated().size(), "duplicated");
        return parts;
    }

    private static void part(List<String> parts, int number, String what) {
        if (number > 0) {
            parts.add("%s %s %s".formatted(Quantities.count(number, "element"), number == 1 ? "was" : "were", what));
        }
    }

    private static List<String> witness(ElementAccounting accounts) {
        List<String> lines = new ArrayList<>();
        accounts.vanished().stream().limit(WITNESSES / 2).forEach(absence -> {
            lines.add(OperationText.call(absence.insert()));
            lines.add(OperationText.call(absence.read()));
        });
        addLines(lines, accounts.lost(), "and is missing");
        addLines(lines, accounts.neverVisible(), "and no read saw it");
        addLines(lines, accounts.duplicated(), "and is stored more than once");
        return lines;
    }

    private static void addLines(List<String> lines, List<Operation> inserts, String what) {
        inserts.stream()
                .limit(WITNESSES)
                .forEach(insert -> lines.add("%s %s".formatted(OperationText.acknowledgement(insert), what)));
    }
}
