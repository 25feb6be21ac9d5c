package muster.engine.workload;

import java.util.List;
import java.util.Optional;
import muster.engine.check.WorkloadCheck;
import muster.engine.evidence.Evidence;

/**
 * A client program with wrong and right variants. A run holds if each wrong variant shows exactly the anomalies that it names, and no
 * right one shows any. If one did not appear, the run is undecided.
 */
public interface ComparedWorkload extends Workload {

    /** What {@link VariantResult#anomalies} counts, in the plural: {@code lost updates}. */
    String anomaly();

    /** Judges the calls of one variant. A pure function, which must cope with a history that ends anywhere. */
    VariantResult judge(VariantHistory history);

    @Override
    default List<WorkloadCheck> checks() {
        return List.of(new AnomalyShown(this), new AnomalyPrevented(this));
    }

    @Override
    default Optional<String> headline(Evidence evidence) {
        return Optional.of(VariantComparison.of(this, evidence).sentence());
    }
}
