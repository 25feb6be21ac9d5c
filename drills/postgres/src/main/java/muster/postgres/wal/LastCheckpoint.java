package muster.postgres.wal;

import java.sql.SQLException;

/**
 * The last checkpoint before a fork. pg_rewind reads the losing server's WAL from there.
 *
 * @param lsn the LSN of the checkpoint record
 * @param redo the LSN at which replay from this checkpoint starts
 */
public record LastCheckpoint(long lsn, long redo) {

    private static final int SHUTDOWN = 0x00;
    private static final int ONLINE = 0x10;

    /**
     * Searches the WAL files backwards from the fork.
     *
     * @throws MissingWalException if a file is missing before a checkpoint is found
     */
    public static LastCheckpoint before(
            WalFiles files, TimelineHistory ancestry, int segmentBytes, TimelineHistory.Fork fork)
            throws SQLException, MissingWalException {
        WalRecord last = new WalReader(files, ancestry, segmentBytes).last(0, fork.lsn(), record -> {
            int info = record.info() & 0xF0;
            return record.manager() == WalRecord.XLOG && (info == SHUTDOWN || info == ONLINE);
        });
        return new LastCheckpoint(last.start(), last.main().getLong(0));
    }
}
