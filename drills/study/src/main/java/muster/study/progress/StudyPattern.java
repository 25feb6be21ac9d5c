package muster.study.progress;

import java.util.Arrays;
import java.util.List;
import muster.engine.json.StoredNames;

/** The ten patterns on which the study plan asks for notes. Drills name them under {@code teaches}. */
public enum StudyPattern {
    REPLICATION,
    CONSENSUS,
    /** Sharding, not a partition of the network. */
    PARTITIONING,
    EVENTUAL_CONSISTENCY,
    CAP_AND_PACELC,
    DELIVERY_SEMANTICS,
    TWO_PHASE_COMMIT_VS_SAGAS,
    CRDTS,
    DISTRIBUTED_TIME,
    IDEMPOTENCY;

    /** Returns the plan's name of the pattern, such as {@code cap-and-pacelc}. */
    public String id() {
        return StoredNames.kebab(name());
    }

    /** Returns the names of all patterns, in the plan's order. */
    public static List<String> ids() {
        return Arrays.stream(values()).map(StudyPattern::id).toList();
    }
}
