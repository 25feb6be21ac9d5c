package muster.postgres.reconcile.salvage;

import java.util.Optional;

/**
 * A throw-away primary on a copy of the winner's data. It has no network, because constraints and types can call functions that reach other
 * machines. Each operation throws {@link muster.engine.error.ClusterException} if its machine cannot be reached.
 */
public interface TrialServer {

    /**
     * Copies the data and starts the server.
     *
     * @return why that is impossible, such as too little room; empty if the server runs
     */
    Optional<String> begin() throws InterruptedException;

    /**
     * Appends to a file on the server's machine.
     *
     * @param part a part of the file, compressed with gzip as a whole; at most 64 KiB
     */
    void add(String file, byte[] part) throws InterruptedException;

    /** Runs such a file with psql. */
    Output run(String database, String file) throws InterruptedException;

    /** Stops the server and deletes its data. Does nothing if there is none. */
    void end() throws InterruptedException;

    /**
     * What psql returned.
     *
     * @param exit its exit status; 3 if a statement failed and ended the file
     * @param out the last lines of its output
     * @param errors the first lines of its errors, each with the line of the file
     */
    record Output(int exit, String out, String errors) {}
}
