package muster.engine.cluster;

import java.io.Closeable;
import java.io.IOException;
import muster.engine.evidence.RunFolder;

/** A store whose members are the user's own program. Each run starts it anew, with empty folders; closing the store ends it. */
public interface ProgramStore extends Store {
    /**
     * Starts the program on every member, and waits until each has answered {@code init}.
     *
     * @throws muster.engine.error.UserException if one does not, with what its author must change
     */
    void start() throws InterruptedException;

    /**
     * Writes every {@link muster.engine.evidence.NodeEvent} since the start to {@link RunFolder#messages}, until the result is closed.
     * Closing it also saves each member's log, and throws if an event could not be written.
     *
     * @param zeroNanos {@link System#nanoTime()} at the run's time zero
     */
    Closeable record(RunFolder folder, long zeroNanos) throws IOException;

    /** Gives each node that starts again a late copy of its rivals' requests for the vote that it gave last. Call it after {@link #start}. */
    void deliverLateVoteRequests();

    /** True if the program has ended by itself or broken the protocol, so that further faults would show nothing. */
    boolean failed();

    /** True if the nodes have sent more messages than a run records. */
    boolean flooded();

    /** True if a member has shown that it leads, at any time since the start. */
    boolean leaderSeen();
}
