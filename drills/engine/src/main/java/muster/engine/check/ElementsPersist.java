package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.evidence.Evidence;

/**
 * Every element that was acknowledged or read persists: every later linearizable read returns it, and the read-back after recovery finds it
 * exactly once. Undecided if no element was acknowledged, if fewer than ten reads asked for a known element, or if the elements were not
 * read back.
 */
@JsonTypeName("elements-stay")
public record ElementsPersist() implements Check {

    private static final int NEEDED = 10;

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
            return witness(evidence, accounts).broken(measured, String.join(", ", why) + ".");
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
        part(parts, accounts.unexpected().size(), "stored but never inserted");
        return parts;
    }

    private static void part(List<String> parts, int number, String what) {
        if (number > 0) {
            parts.add("%s %s %s".formatted(Quantities.count(number, "element"), number == 1 ? "was" : "were", what));
        }
    }

    private static WitnessLines witness(Evidence evidence, ElementAccounting accounts) {
        WitnessLines lines = new WitnessLines(evidence);
        accounts.vanished().stream()
                .limit(WitnessLines.MOST / 2)
                .forEach(absence -> lines.calls(List.of(absence.insert(), absence.read())));
        return lines.writes(accounts.lost(), "and is missing")
                .writes(accounts.neverVisible(), "and no read saw it")
                .writes(accounts.duplicated(), "and is stored more than once")
                .rows(accounts.unexpected());
    }
}
