package muster.catalog;

import java.util.List;
import java.util.Optional;
import muster.engine.drill.RunbookDecision;
import muster.engine.drill.RunbookStep;
import muster.engine.drill.RunbookStep.Where;
import muster.engine.shape.Choice;
import muster.engine.shape.Field;
import muster.engine.shape.FieldValues;
import muster.engine.shape.Fields;
import muster.engine.shape.Keyword;
import muster.engine.shape.ProseShape;

/** Defines the fields of one step and of one decision of a runbook. */
final class RunbookStepSyntax {

    private static final ProseShape TEXT = new ProseShape(1_200, false);

    private static final Field<String> DO = new Field<>("do", "What to do, and why.", TEXT);

    private static final Field<Where> WHERE = new Field<>(
            "where",
            "The server on which the command runs; any, unless it is named.",
            new Choice<>(
                    "server",
                    List.of(
                            new Keyword.WithoutValue<>("each", "Each server.", Where.EACH),
                            new Keyword.WithoutValue<>("member", "The server of the affected member.", Where.MEMBER),
                            new Keyword.WithoutValue<>(
                                    "primary", "The server of the PostgreSQL primary.", Where.PRIMARY),
                            new Keyword.WithoutValue<>("standby", "The server of a PostgreSQL standby.", Where.STANDBY),
                            new Keyword.WithoutValue<>(
                                    "old-primary", "The primary that a standby replaces.", Where.OLD_PRIMARY),
                            new Keyword.WithoutValue<>(
                                    "new-primary", "The standby that is promoted.", Where.NEW_PRIMARY),
                            new Keyword.WithoutValue<>("loser", "The losing primary of a split brain.", Where.LOSER),
                            new Keyword.WithoutValue<>("winner", "The winning primary of a split brain.", Where.WINNER),
                            new Keyword.WithoutValue<>("survivor", "The etcd server that others join.", Where.SURVIVOR),
                            new Keyword.WithoutValue<>("others", "Each server but the survivor.", Where.OTHERS))),
            Optional.of(Where.ANY));

    private static final Field<String> RUN =
            new Field<>("run", "A command that only reads. A test runs it in the lab.", TEXT, Optional.of(""));

    private static final Field<String> CHANGE =
            new Field<>("change", "A command that changes the cluster.", TEXT, Optional.of(""));

    private static final Field<String> SHOWS = new Field<>("shows", "How to read the output.", TEXT, Optional.of(""));

    static final Fields<RunbookStep> STEP =
            new Fields<>(List.of(DO, WHERE, RUN, CHANGE, SHOWS), RunbookStepSyntax::step);

    private static final Field<String> SEE = new Field<>("see", "What the operator sees.", TEXT);

    private static final Field<String> IS = new Field<>("is", "The likely cause.", TEXT);

    static final Fields<RunbookDecision> DECISION = new Fields<>(
            List.of(SEE, IS, DO),
            values -> Optional.of(new RunbookDecision(values.get(SEE), values.get(IS), values.get(DO))));

    private RunbookStepSyntax() {}

    private static Optional<RunbookStep> step(FieldValues values) {
        String run = values.get(RUN);
        String change = values.get(CHANGE);
        if (!run.isEmpty() && !change.isEmpty()) {
            values.refuse(
                    values.position(CHANGE),
                    "a step has one command, either run or change: add another step for the second");
            return Optional.empty();
        }
        return Optional.of(
                new RunbookStep(values.get(DO), values.get(WHERE), run + change, !change.isEmpty(), values.get(SHOWS)));
    }
}
