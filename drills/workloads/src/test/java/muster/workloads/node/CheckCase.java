package muster.workloads.node;

import muster.engine.check.Check;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;

/**
 * The three runs that every check must have.
 *
 * @param withoutEvidence a complete run that lacks what could have broken the check
 */
record CheckCase(Check check, Evidence holds, Evidence broken, Evidence withoutEvidence) {

    /** Ends each run, so that no verdict is undecided only because its run was cut short. */
    static CheckCase of(Check check, EvidenceBuilder holds, EvidenceBuilder broken, EvidenceBuilder withoutEvidence) {
        return new CheckCase(
                check,
                holds.ended(60_000).build(),
                broken.ended(60_000).build(),
                withoutEvidence.ended(60_000).build());
    }

    @Override
    public String toString() {
        return check.getClass().getSimpleName();
    }
}
