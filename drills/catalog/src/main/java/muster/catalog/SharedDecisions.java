package muster.catalog;

import java.util.LinkedHashMap;
import java.util.Map;
import muster.engine.drill.DrillDecision;
import muster.engine.shape.Keyword;

/** The decisions that can be asked for by name, whichever decision the drills of their runs refer to. */
public final class SharedDecisions {

    private SharedDecisions() {}

    /** Returns the shared decisions in which every option names its drills, by name. */
    public static Map<String, DrillDecision> named() {
        Map<String, DrillDecision> decisions = new LinkedHashMap<>();
        for (Keyword<DrillDecision> keyword : DecisionSyntax.SHARED) {
            if (keyword instanceof Keyword.WithoutValue<DrillDecision> shared
                    && shared.value().options().stream()
                            .noneMatch(option -> option.drills().isEmpty())) {
                decisions.put(shared.name(), shared.value());
            }
        }
        return decisions;
    }
}
