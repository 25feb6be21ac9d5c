package muster.postgres.status;

import java.util.Map;
import muster.engine.command.ForeignText;
import org.jspecify.annotations.Nullable;

/**
 * How a standby obtains and replays WAL.
 *
 * @param stream the stream that it receives; null if there is none
 * @param slotWanted the replication slot that it requests from its sender; empty if none
 * @param upstream what {@code primary_conninfo} names; null if it is empty, or if the role may not read it
 * @param archive true if {@code restore_command} fetches WAL from an archive
 * @param pause what is known about the pause of its replay; null if it is not paused
 * @param delaySeconds {@code recovery_min_apply_delay}; 0 if replay is not delayed
 * @param stall why replay does not progress; null if it does, or if everything is replayed
 */
record ReplayState(
        @Nullable Stream stream,
        String slotWanted,
        @Nullable Upstream upstream,
        boolean archive,
        @Nullable Pause pause,
        double delaySeconds,
        @Nullable Stall stall) {

    /** A server that is not in recovery. */
    static final ReplayState NONE = new ReplayState(null, "", null, false, null, 0, null);

    /** Replaces line breaks in the slot's name. */
    ReplayState {
        slotWanted = ForeignText.line(slotWanted);
    }

    /** Returns a copy with the reason why replay does not progress. */
    ReplayState stalled(Stall reason) {
        return new ReplayState(stream, slotWanted, upstream, archive, pause, delaySeconds, reason);
    }

    /** Returns a copy with more that is known about its pause. */
    ReplayState paused(Pause details) {
        return new ReplayState(stream, slotWanted, upstream, archive, details, delaySeconds, stall);
    }

    /** True if {@code primary_conninfo} names a sender. */
    boolean configured() {
        return upstream != null;
    }

    /**
     * The server from which a standby is set to stream.
     *
     * @param sender its name, or its address if no known server has that address; empty if the setting names no single host
     * @param name the standby's {@code application_name} there; empty if it is not set
     * @param separator what must precede a parameter that is appended to the setting: a space, or in a URI {@code ?} or {@code &}
     */
    record Upstream(String sender, String name, String separator) {}

    /**
     * Why resuming a paused replay may do harm.
     *
     * @param target the setting with its recovery target; empty if it has none
     * @param required the values of {@link ServerLimits#SHARED_SIZES} that the replayed WAL needs; empty if the role may not read them
     */
    record Pause(String target, Map<String, Integer> required) {}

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
