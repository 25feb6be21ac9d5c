package muster.engine.check;

import java.util.Optional;
import muster.engine.evidence.Evidence;

/** A condition that a run must meet. Each check is a pure function of the evidence. */
public sealed interface Check
        permits WriteGap,
                LostWrites,
                SecondaryLostWrites,
                LossesSalvaged,
                RestoredToArchive,
                RestoredToMark,
                RestoredToSnapshot,
                Linearizable,
                Elections,
                WritesStop,
                WriteLatency,
                LocalReadsAnswer,
                LocalReadGap,
                StaleLocalReads,
                StalenessBound,
                SessionGuarantees,
                BrokenGuarantees,
                ElementsPersist,
                BankInvariant,
                FaultEffective,
                RedundancyReturns,
                ServiceReturns,
                ProbeGap,
                AsPredicted,
                DrainCompletes,
                WorkloadCheck {

    /** Marks a check whose {@link #allows()} is an upper limit. It is shown beside the measured value even if the check holds. */
    interface Limit {}

    /** The check's name in a drill file. */
    String id();

    /** Describes what the check allows. */
    String allows();

    /**
     * Evaluates the check.
     *
     * @return the verdict. This method never throws: if the evidence is not sufficient, the verdict is undecided, with the reason
     */
    Verdict evaluate(Evidence evidence);

    /** Returns the check's detailed figures; empty if the verdict has all of them. */
    default Optional<CheckFigures> counts(Evidence evidence) {
        return Optional.empty();
    }
}
