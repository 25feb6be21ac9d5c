package muster.postgres.reconcile;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Instant;
import java.util.List;
import muster.engine.json.FormatVersion;
import muster.postgres.reconcile.salvage.SalvageReport;
import muster.postgres.reconcile.standby.Precondition;
import muster.postgres.reconcile.standby.StandbyVerification;
import muster.postgres.reconcile.survey.SplitBrainReport;
import muster.postgres.reconcile.survey.Unsalvageable;

/** A line in the journal of one reconciliation. Each line is synced to disk before the next step starts. */
public sealed interface ReconcileEntry {

    /**
     * An operator selected the winner.
     *
     * @param name the reconciliation's name
     * @param instanceId identifies the servers: the instance of the site, and the group of servers there if it has several
     * @param winner the server that remains unchanged
     * @param loser the server that returns to the fork and becomes a standby
     * @param at the time, by the clock of Muster's machine
     * @param findings the differences at that time, seen from the loser
     * @param preconditions the prerequisites of pg_rewind at that time
     */
    @FormatVersion(1)
    @JsonTypeName("begun")
    record Started(
            String name,
            @JsonProperty("incarnation") String instanceId,
            String winner,
            String loser,
            Instant at,
            SplitBrainReport findings,
            List<Precondition> preconditions)
            implements ReconcileEntry {
        public Started {
            preconditions = List.copyOf(preconditions);
        }
    }

    /** The salvage is complete and on disk. */
    @JsonTypeName("salvaged")
    record Salvaged(SalvageReport salvage) implements ReconcileEntry {}

    /**
     * An operator accepted the loss of committed changes that could not be salvaged.
     *
     * @param lost the changes that the operator was shown
     */
    @JsonTypeName("loss-accepted")
    record LossAccepted(List<Unsalvageable> lost) implements ReconcileEntry {
        public LossAccepted {
            lost = List.copyOf(lost);
        }
    }

    /**
     * A step is complete.
     *
     * @param step the step
     * @param summary a summary of what it did
     */
    @JsonTypeName("done")
    record Done(ReconcileStep step, @JsonProperty("words") String summary) implements ReconcileEntry {}

    /**
     * The next action changes the loser's data. From here on, that data may belong neither to the loser's history nor to the winner's.
     *
     * @param rewind true for pg_rewind, false for pg_basebackup
     * @param reason the reason for this method
     */
    @JsonTypeName("returning")
    record Returning(boolean rewind, @JsonProperty("words") String reason) implements ReconcileEntry {}

    /**
     * The salvage was tried on a throw-away copy of the winner's data.
     *
     * @param ready true if every row that is not in {@code conflicts.sql} arrived there as it was on the loser
     * @param summary what was found, or why there was no trial
     */
    @JsonTypeName("tried")
    record Tried(boolean ready, String summary) implements ReconcileEntry {}

    /** The reconciliation was cancelled before it did anything except a salvage. */
    @JsonTypeName("abandoned")
    record Abandoned() implements ReconcileEntry {}

    /** All steps are complete and verified. */
    @JsonTypeName("closed")
    record Closed(StandbyVerification verification) implements ReconcileEntry {}
}
