package muster.engine.workload;

import java.util.List;
import muster.checker.verdict.IsolationResult;
import org.jspecify.annotations.Nullable;

/**
 * The real operations that show one anomaly, or its prevention.
 *
 * @param variant the name of the variant that made them
 * @param anomaly its name in the plural; empty if the operations show none
 * @param rule the rule that it breaks, as a sentence; empty if the operations show none
 * @param calls at least one, in the order of their start
 * @param conclusion what they show, as a clause; null if they say all
 * @param quorums the replicas behind them; null unless these explain the anomaly
 * @param dependencies what the checker found between them; null unless they are transactions that it judged
 */
public record AnomalyInstance(
        String variant,
        String anomaly,
        String rule,
        List<VariantResult.InstanceCall> calls,
        @Nullable String conclusion,
        @Nullable QuorumSplit quorums,
        IsolationResult.@Nullable ShownAnomaly dependencies) {
    public AnomalyInstance {
        calls = List.copyOf(calls);
    }

    /** Returns its heading. */
    public String title() {
        return "One instance%s in %s".formatted(anomaly.isEmpty() ? "" : " of " + anomaly, variant);
    }
}
