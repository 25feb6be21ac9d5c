package muster.postgres.reconcile;

/** The steps of a reconciliation, in order. Each step is idempotent, and the journal records each one when it is complete. */
public enum ReconcileStep {
    /** Writes every row that a rewind would discard to disk, while both servers run. Nothing is changed before this is complete. */
    SALVAGE("salvage"),
    /** Shuts the losing server down cleanly. */
    STOP("stop"),
    /** Retains a full copy of the losing server's data. */
    KEEP("keep"),
    /** Reads the stopped server again, and salvages what was committed after the first salvage. */
    SETTLE("settle"),
    /** Replaces the loser's data with the winner's, by pg_rewind if possible, otherwise by pg_basebackup. */
    RETURN("return"),
    /** Starts the losing server as a standby of the winner. */
    FOLLOW("follow"),
    /** Applies the salvaged rows to a throw-away copy of the winner's data. */
    TRY("try"),
    /** Compares both servers. */
    VERIFY("verify");

    private final String id;

    ReconcileStep(String id) {
        this.id = id;
    }

    /** Returns the name for lists, such as "salvage". */
    public String id() {
        return id;
    }
}
