package muster.postgres.wal;

import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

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
        long until = fork.lsn();
        while (true) {
            long begin = (until - 1) / segmentBytes * segmentBytes;
            AtomicReference<@Nullable LastCheckpoint> last = new AtomicReference<>();
            new WalReader(files, ancestry, segmentBytes).read(begin, until, record -> {
                int info = record.info() & 0xF0;
                if (record.manager() == WalRecord.XLOG && (info == SHUTDOWN || info == ONLINE)) {
                    last.set(new LastCheckpoint(record.start(), record.main().getLong(0)));
                }
            });
            LastCheckpoint found = last.get();
            if (found != null) {
                return found;
            }
            if (begin == 0) {
                throw new MissingWalException("before the first");
            }
            until = begin;
        }
    }
}
