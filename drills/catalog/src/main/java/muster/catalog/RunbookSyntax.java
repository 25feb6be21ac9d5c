package muster.catalog;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import muster.engine.drill.Runbook;
import muster.engine.drill.RunbookDecision;
import muster.engine.drill.RunbookIncident;
import muster.engine.drill.RunbookStep;
import muster.engine.shape.Choice;
import muster.engine.shape.ConvertedShape;
import muster.engine.shape.Field;
import muster.engine.shape.FieldValues;
import muster.engine.shape.Fields;
import muster.engine.shape.Keyword;
import muster.engine.shape.ListShape;
import muster.engine.shape.LocatedValue;
import muster.engine.shape.NamedShape;
import muster.engine.shape.ProseShape;
import muster.engine.shape.TextOrStructureShape;
import muster.engine.shape.ValueShape;

/** Defines the fields of {@code runbook}. */
final class RunbookSyntax {

    private static final ProseShape PROSE = new ProseShape(4_000, false);

    private static final Field<String> PAGER = new Field<>("pager", "What the person on call notices first.", PROSE);

    private static final ValueShape<List<RunbookStep>> STEP_LIST =
            section("step", SharedRunbook.steps(), RunbookStepSyntax.STEP, text -> List.of(new RunbookStep(text)));

    private static final ValueShape<List<RunbookStep>> STEPS = new NamedShape<>("runbook-steps", () -> STEP_LIST);

    private static final Field<List<RunbookStep>> FIRST =
            new Field<>("first", "The read-only steps of the first five minutes.", STEPS);

    private static final Field<List<RunbookDecision>> DECIDE = new Field<>(
            "decide",
            "How to tell this failure from similar ones, and what to do.",
            section(
                    "decision",
                    SharedRunbook.decisions(),
                    RunbookStepSyntax.DECISION,
                    text -> List.of(new RunbookDecision(text))));

    private static final Field<List<RunbookStep>> MITIGATE =
            new Field<>("mitigate", "The steps that end the outage.", STEPS, Optional.of(List.of()));

    private static final Field<List<RunbookStep>> VERIFY = new Field<>("verify", "How to verify the recovery.", STEPS);

    private static final Field<String> AFTER =
            new Field<>("after", "What to do on the next day.", PROSE, Optional.of(""));

    private static final Field<String> INCIDENT = new Field<>(
            "incident",
            "The page's title; the drill's, unless it is given.",
            new ProseShape(80, true),
            Optional.of(""));

    private static final Field<String> NOTICE = new Field<>(
            "notice", "The symptom, for the index of the pages.", new ProseShape(160, true), Optional.of(""));

    private static final Fields<Runbook> OWN =
            new Fields<>(List.of(PAGER, FIRST, DECIDE, MITIGATE, VERIFY, AFTER, INCIDENT, NOTICE), RunbookSyntax::make);

    /** The name of an incident whose page several drills share, or a runbook of the drill's own. */
    static final ValueShape<Runbook> SHAPE =
            new TextOrStructureShape<>(new Choice<>("shared incident", SharedRunbook.incidents(OWN)), OWN);

    private RunbookSyntax() {}

    /** A list of names of shared parts and of own ones; or one plain text, as in drills of version 0.1. */
    private static <T> ValueShape<List<T>> section(
            String noun, List<Keyword<List<T>>> shared, ValueShape<T> own, Function<String, List<T>> plain) {
        ValueShape<List<T>> part =
                new TextOrStructureShape<>(new Choice<>("shared " + noun, shared), new ConvertedShape<>(own, List::of));
        return new TextOrStructureShape<>(
                new ConvertedShape<>(PROSE, plain),
                new ConvertedShape<>(
                        new ListShape<>(noun, part),
                        parts -> parts.stream()
                                .map(LocatedValue::value)
                                .flatMap(List::stream)
                                .toList()));
    }

    private static Optional<Runbook> make(FieldValues values) {
        return Optional.of(new Runbook(
                values.get(PAGER),
                values.get(FIRST),
                values.get(DECIDE),
                values.get(MITIGATE),
                values.get(VERIFY),
                values.get(AFTER),
                new RunbookIncident("", values.get(INCIDENT), values.get(NOTICE))));
    }
}
