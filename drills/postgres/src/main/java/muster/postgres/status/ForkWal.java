package muster.postgres.status;

import muster.postgres.wal.LastCheckpoint;
import muster.postgres.wal.TimelineHistory;

/** Whether a server still has the WAL that pg_rewind reads there: everything since the last checkpoint before a fork. */
sealed interface ForkWal {

    /**
     * The server has this WAL.
     *
     * @param checkpoint the last checkpoint before the fork
     */
    record Retained(LastCheckpoint checkpoint) implements ForkWal {}

    /** The server has removed some of this WAL. */
    record Removed() implements ForkWal {}

    /**
     * The server's WAL could not be read.
     *
     * @param reason why not
     */
    record Unknown(String reason) implements ForkWal {}

    /** Finds out which WAL a server has. */
    interface Source {

        /**
         * Finds out whether a server has the WAL.
         *
         * @param server a server that answers, and that has WAL past the fork
         */
        ForkWal find(ServerReply server, TimelineHistory.Fork fork);
    }
}
