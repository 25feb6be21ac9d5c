package muster.catalog;

import java.util.List;
import muster.engine.drill.Runbook;
import muster.engine.drill.RunbookDecision;
import muster.engine.drill.RunbookStep;
import muster.engine.shape.ConvertedShape;
import muster.engine.shape.Keyword;
import muster.engine.shape.ListShape;
import muster.engine.shape.LocatedValue;
import muster.engine.shape.ValueShape;

/** The runbooks that several drills share, and the steps and decisions that several runbooks share. */
final class SharedRunbook {

    private static final SharedParts PARTS = new SharedParts("shared-runbook.yaml");

    private SharedRunbook() {}

    static List<Keyword<List<RunbookStep>>> steps() {
        return PARTS.keywords("steps", "step", list("step", RunbookStepSyntax.STEP));
    }

    static List<Keyword<List<RunbookDecision>>> decisions() {
        return PARTS.keywords("decisions", "decision", list("decision", RunbookStepSyntax.DECISION));
    }

    static List<Keyword<Runbook>> incidents(ValueShape<Runbook> shape) {
        return new SharedParts("shared-incidents.yaml")
                .keywords("incidents", "runbook", shape).stream()
                        .<Keyword<Runbook>>map(keyword -> keyword
                                        instanceof
                                        Keyword.WithoutValue<Runbook>(String name, String meaning, Runbook runbook)
                                ? new Keyword.WithoutValue<>(name, meaning, runbook.sharedAs(name))
                                : keyword)
                        .toList();
    }

    private static <T> ValueShape<List<T>> list(String noun, ValueShape<T> shape) {
        return new ConvertedShape<>(
                new ListShape<>(noun, shape),
                values -> values.stream().map(LocatedValue::value).toList());
    }
}
