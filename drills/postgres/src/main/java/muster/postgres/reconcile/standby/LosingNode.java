package muster.postgres.reconcile.standby;

import java.util.List;
import muster.engine.storage.ByteSize;
import muster.postgres.reconcile.salvage.TrialServer;

/**
 * Operations on the losing server's machine that turn the server into a standby of the winner. Each operation is idempotent and can be
 * repeated after an interruption. Each returns a one-line summary of what it did.
 *
 * <p>Each operation throws {@link muster.engine.error.ClusterException} if it fails, and {@link InterruptedException} if this thread is
 * interrupted.
 */
public interface LosingNode {

    /**
     * Connects to the winner from the losing server's machine, as pg_rewind and pg_basebackup do later. Fails if the winner does not
     * answer.
     */
    String reach() throws InterruptedException;

    /** Returns the free disk space of the losing server and of the winner, whether or not they run. Read-only. */
    List<DiskSpace> space() throws InterruptedException;

    /** Returns whether the machine has room for a full copy of the server's data. Read-only. */
    CopySpace copySpace() throws InterruptedException;

    /** Shuts the server down cleanly. Does nothing if it is not running. */
    String stop() throws InterruptedException;

    /**
     * Copies the server's whole data directory to a directory of the given name. Does nothing if a complete copy exists. The server must be
     * stopped.
     *
     * @return the path of the copy
     */
    String keep(String name) throws InterruptedException;

    /** Starts the server in recovery without a primary. It answers queries, but accepts no writes and replicates from no server. */
    String hold() throws InterruptedException;

    /**
     * Runs pg_rewind with the winner as its source. The server must be stopped.
     *
     * @param dryRun true to check only, without changes
     */
    Attempt rewind(boolean dryRun) throws InterruptedException;

    /** Replaces the server's data with a new copy of the winner's data, made by pg_basebackup. The server must be stopped. */
    String reseed() throws InterruptedException;

    /** Returns the throw-away server on a copy of this server's data. It can start once this server follows the winner. */
    TrialServer trial();

    /**
     * Starts the server as a standby of the winner, with a replication slot there, and waits until it streams. Then does the same for the
     * standbys that the server had.
     */
    String follow() throws InterruptedException;

    /**
     * The room for a full copy of the data.
     *
     * @param needed the size of the copy in bytes; 0 if the file system shares blocks between copies
     * @param free the free space in bytes
     */
    record CopySpace(long needed, long free) {
        /** True if the copy fits. */
        public boolean fits() {
            return needed <= free;
        }

        /** Returns both numbers in a sentence. */
        public String describe() {
            return "a copy takes %s, and %s are free".formatted(ByteSize.describe(needed), ByteSize.describe(free));
        }
    }

    /**
     * The result of pg_rewind.
     *
     * @param done false if pg_rewind refused to run or failed
     * @param output the last line of its output
     */
    record Attempt(boolean done, String output) {}

    /** Creates the operations for a losing server. */
    @FunctionalInterface
    interface Nodes {
        /** Returns the operations that turn the loser into a standby of the winner. */
        LosingNode of(String loser, String winner);
    }
}
