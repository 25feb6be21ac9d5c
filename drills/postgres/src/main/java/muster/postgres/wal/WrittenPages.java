package muster.postgres.wal;

import java.sql.SQLException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import muster.engine.error.ClusterException;

/**
 * The pages on which a server may show other rows than at the fork: those that a transaction wrote after it, and those that a transaction wrote
 * before it and committed later. Takes one bit for each page of a changed file.
 */
public final class WrittenPages {
    private static final int RUNNING_TRANSACTIONS = 0x10;
    private static final int NEXT_XID_AT = 12;

    /** How far before the fork the beginning of a transaction is looked for. */
    private static final long SEARCHED_BYTES = 1L << 30;

    private final Map<RelationFile, BitSet> files = new HashMap<>();
    private boolean tooLarge;
    private boolean complete = true;

    /** The oldest transaction whose beginning was looked for; 0 for none. */
    private long searched;

    WrittenPages() {}

    /** Returns the numbers of a file's written pages; empty if the WAL may not show all of them. */
    public Optional<BitSet> of(RelationFile file) {
        return complete && !tooLarge
                ? Optional.of((BitSet) files.getOrDefault(file, new BitSet()).clone())
                : Optional.empty();
    }

    /** Records without a transaction, such as those of VACUUM, change no row that is visible. */
    void add(WalRecord record) {
        if (record.xid() == 0) {
            return;
        }
        for (WalRecord.Block block : record.blocks()) {
            if (block.number() >= Integer.MAX_VALUE) {
                tooLarge = true;
            } else if (block.fork() == 0) {
                files.computeIfAbsent(new RelationFile(block.database(), block.relation()), _ -> new BitSet())
                        .set((int) block.number());
            }
        }
    }

    /**
     * Adds what a transaction and all younger ones wrote before the fork.
     *
     * @param oldestXid the oldest transaction that was committed after the fork; 0 for none
     */
    void addBefore(WalReader log, long fork, long oldestXid) throws SQLException {
        if (oldestXid == searched) {
            return;
        }
        searched = oldestXid;
        try {
            WalRecord start = log.last(Math.max(0, fork - SEARCHED_BYTES), fork, record -> precedes(record, oldestXid));
            log.read(start.start(), fork, record -> {
                if (record.start() > start.start() && (int) (record.xid() - oldestXid) >= 0) {
                    add(record);
                }
            });
        } catch (MissingWalException | ClusterException _) {
            // WAL from before the fork may be removed or damaged. Whole tables are compared then.
            complete = false;
        }
    }

    /**
     * True if the record proves that a transaction had not begun. A server assigns no ID while it writes an {@code xl_running_xacts} of
     * {@code storage/standbydefs.h}, which it does at each checkpoint and every 15 s.
     */
    private static boolean precedes(WalRecord record, long xid) {
        return record.manager() == WalRecord.STANDBY
                && (record.info() & WalRecord.OPERATION) == RUNNING_TRANSACTIONS
                && (int) xid - record.main().getInt(NEXT_XID_AT) >= 0;
    }
}
