package muster.catalog;

import java.util.List;
import muster.catalog.shape.ConvertedShape;
import muster.catalog.shape.Keyword;
import muster.catalog.shape.ListShape;
import muster.catalog.shape.LocatedValue;
import muster.catalog.shape.ValueShape;
import muster.engine.drill.RunbookDecision;
import muster.engine.drill.RunbookStep;

/** The steps and decisions that several runbooks share. One name can stand for several. */
final class SharedRunbook {

    private static final SharedParts PARTS = new SharedParts("shared-runbook.yaml");

    private SharedRunbook() {}

    static List<Keyword<List<RunbookStep>>> steps() {
        return PARTS.keywords("steps", "step", list("step", RunbookStepSyntax.STEP));
    }

    static List<Keyword<List<RunbookDecision>>> decisions() {
        return PARTS.keywords("decisions", "decision", list("decision", RunbookStepSyntax.DECISION));
    }

    private static <T> ValueShape<List<T>> list(String noun, ValueShape<T> shape) {
        return new ConvertedShape<>(
                new ListShape<>(noun, shape),
                values -> values.stream().map(LocatedValue::value).toList());
    }
}
