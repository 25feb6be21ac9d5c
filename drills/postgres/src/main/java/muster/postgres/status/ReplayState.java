package muster.postgres.status;

import muster.engine.command.ForeignText;
import org.jspecify.annotations.Nullable;

/**
 * How a standby obtains and replays WAL.
 *
 * @param stream the stream that it receives; null if there is none
 * @param slotWanted the replication slot that it requests from its sender; empty if none
 * @param configured true if {@code primary_conninfo} names a sender
 * @param archive true if {@code restore_command} fetches WAL from an archive
 * @param paused true if its replay is paused
 * @param delaySeconds {@code recovery_min_apply_delay}; 0 if replay is not delayed
 * @param stall why replay does not progress; null if it does, or if everything is replayed
 */
record ReplayState(
        @Nullable Stream stream,
        String slotWanted,
        boolean configured,
        boolean archive,
        boolean paused,
        double delaySeconds,
        @Nullable Stall stall) {

    /** A server that is not in recovery. */
    static final ReplayState NONE = new ReplayState(null, "", false, false, false, 0, null);

    /** Replaces line breaks in the slot's name. */
    ReplayState {
        slotWanted = ForeignText.line(slotWanted);
    }

    /** Returns a copy with the reason why replay does not progress. */
    ReplayState stalled(Stall reason) {
        return new ReplayState(stream, slotWanted, configured, archive, paused, delaySeconds, reason);
    }

    /**
     * The stream that a standby receives.
     *
     * @param sender the sending server's name, or its address if no known server has that address
     * @param timeline the received timeline
     */
    record Stream(String sender, int timeline) {}

    /**
     * A replay that did not progress while it was watched, although the standby has more WAL.
     *
     * @param waitsFor the event that it waits for, such as {@code Lock/relation}; empty if none
     * @param blocker the process of a session that blocks it; null if none is known
     */
    record Stall(String waitsFor, @Nullable Integer blocker) {

        /** Replaces line breaks in the event's name. */
        Stall {
            waitsFor = ForeignText.line(waitsFor);
        }
    }
}
