package muster.postgres.wal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a server's history after the fork from its WAL. The formats are those of {@code access/heapam_xlog.h} and {@code access/xact.h} in
 * PostgreSQL 15 to 18. {@link #close} deletes the branch.
 */
public final class DivergedHistoryReader implements AutoCloseable {

    /** The oldest major version whose WAL this class can read. */
    public static final int OLDEST_MAJOR = 15;

    /** The newest major version whose WAL this class can read. */
    public static final int NEWEST_MAJOR = 18;

    private static final int INSERT = 0x00;
    private static final int DELETE = 0x10;
    private static final int UPDATE = 0x20;
    private static final int HOT_UPDATE = 0x40;
    private static final int MULTI_INSERT = 0x50;
    private static final int NEW_PAGE = 0x80;

    private static final int COMMIT = 0x00;
    private static final int PREPARE = 0x10;
    private static final int COMMIT_PREPARED = 0x30;
    private static final int ROLLBACK_PREPARED = 0x40;
    private static final int HAS_INFO = 0x80;

    private static final int MESSAGE_TRANSACTIONAL_AT = 4;
    private static final int MESSAGE_BYTES_AT = 16;

    private static final int PREPARED_TIME_AT = 16;
    private static final int PREPARED_SUBTRANSACTIONS_AT = 28;
    private static final int PREPARED_NAME_LENGTH_AT = 54;
    private static final int PREPARED_NAME_AT = 72;

    /** From this major version on, the IDs of statistics have 8 bytes instead of 4. */
    private static final int LONG_STATISTICS_MAJOR = 18;

    private static final Instant EPOCH = Instant.parse("2000-01-01T00:00:00Z");

    private final DivergedHistory diverged = new DivergedHistory();
    private final TimelineHistory ancestry;
    private final int segmentBytes;
    private final int statisticsBytes;
    private final long fork;
    private long taken;

    /**
     * Creates a reader for one server's WAL from a fork on.
     *
     * @param segmentBytes the server's {@code wal_segment_size}
     * @param major the server's major version, from {@link #OLDEST_MAJOR} to {@link #NEWEST_MAJOR}
     */
    public DivergedHistoryReader(TimelineHistory ancestry, int segmentBytes, int major, TimelineHistory.Fork fork) {
        this.ancestry = ancestry;
        this.segmentBytes = segmentBytes;
        this.statisticsBytes = major < LONG_STATISTICS_MAJOR ? 12 : 16;
        this.fork = fork.lsn();
        this.taken = fork.lsn();
    }

    /**
     * Reads the WAL that no earlier call has read, up to an LSN that the server has flushed. Every call returns the same branch.
     *
     * @throws MissingWalException if the server has removed a required file
     * @throws SQLException if the server does not return a file
     * @throws muster.engine.error.ClusterException if the WAL is damaged
     */
    public DivergedHistory read(WalFiles files, long until) throws SQLException, MissingWalException {
        if (diverged.end() < until) {
            WalReader log = new WalReader(files, ancestry, segmentBytes);
            log.read(taken, until, this::take);
            diverged.pages().addBefore(log, fork, diverged.oldestXid());
            diverged.readTo(until);
        }
        return diverged;
    }

    @Override
    public void close() {
        diverged.close();
    }

    private void take(WalRecord record) {
        if (record.end() <= taken) {
            return;
        }
        taken = record.end();
        diverged.pages().add(record);
        switch (record.manager()) {
            case WalRecord.TRANSACTION -> transaction(record);
            case WalRecord.HEAP -> heap(record);
            case WalRecord.HEAP2 -> {
                if ((record.info() & WalRecord.OPERATION) == MULTI_INSERT) {
                    manyInserted(record);
                }
            }
            case WalRecord.LOGICAL_MESSAGE -> message(record);
            default -> {
                // Records of indexes, locks and checkpoints write no rows. Those of extensions may.
                if (record.manager() == WalRecord.GENERIC || record.manager() >= WalRecord.FIRST_CUSTOM) {
                    diverged.changedByExtension(record.xid());
                }
            }
        }
    }

    /** Parses a record of type {@code xl_logical_message} from {@code replication/message.h}. */
    private void message(WalRecord record) {
        boolean transactional = record.main().get(MESSAGE_TRANSACTIONAL_AT) != 0;
        diverged.message(transactional ? record.xid() : 0, record.main().getLong(MESSAGE_BYTES_AT));
    }

    private void heap(WalRecord record) {
        ByteBuffer main = record.main();
        switch (record.info() & WalRecord.OPERATION) {
            case INSERT -> diverged.inserted(tuple(record, 0, line(main, 0)), record.xid());
            case DELETE -> diverged.deleted(tuple(record, 0, line(main, 4)), record.xid());
            case UPDATE, HOT_UPDATE -> {
                int old = record.blocks().size() > 1 ? 1 : 0;
                diverged.updated(tuple(record, old, line(main, 4)), tuple(record, 0, line(main, 12)), record.xid());
            }
            default -> {
                // Row locks and non-transactional changes.
            }
        }
    }

    private void manyInserted(WalRecord record) {
        ByteBuffer main = record.main();
        int count = Short.toUnsignedInt(main.getShort(2));
        boolean numbered = (record.info() & NEW_PAGE) == 0;
        for (int i = 0; i < count; i++) {
            diverged.inserted(tuple(record, 0, numbered ? line(main, 4 + 2 * i) : i + 1), record.xid());
        }
    }

    private static Tuple tuple(WalRecord record, int block, int line) {
        WalRecord.Block at = record.blocks().get(block);
        return new Tuple(at.database(), at.relation(), at.number(), line);
    }

    private static int line(ByteBuffer main, int at) {
        return Short.toUnsignedInt(main.getShort(at));
    }

    private void transaction(WalRecord record) {
        switch (record.info() & WalRecord.OPERATION) {
            case COMMIT -> committed(record, record.xid(), body(record));
            case COMMIT_PREPARED -> {
                CommitBody body = body(record);
                committed(record, body.prepared(), body);
            }
            case PREPARE -> diverged.prepared(prepared(record));
            case ROLLBACK_PREPARED -> diverged.rolledBack(body(record).prepared());
            default -> {
                // A rollback leaves no rows. A commit record repeats the assignments of its subtransactions.
            }
        }
    }

    /** Parses a record of type {@code xl_xact_prepare} from {@code access/xact.h}. */
    private PreparedTransaction prepared(WalRecord record) {
        ByteBuffer main = record.main();
        int length = Short.toUnsignedInt(main.getShort(PREPARED_NAME_LENGTH_AT));
        byte[] name = new byte[Math.max(0, length - 1)];
        main.get(PREPARED_NAME_AT, name);
        List<Long> xids = new ArrayList<>(List.of(record.xid()));
        int next = PREPARED_NAME_AT + (length + 7) / 8 * 8;
        for (int i = 0; i < main.getInt(PREPARED_SUBTRANSACTIONS_AT); i++) {
            xids.add(Integer.toUnsignedLong(main.getInt(next + 4 * i)));
        }
        return new PreparedTransaction(
                record.xid(),
                record.start(),
                time(main.getLong(PREPARED_TIME_AT)),
                diverged.rows(xids),
                new String(name, StandardCharsets.UTF_8));
    }

    private CommitBody body(WalRecord record) {
        return CommitBody.read(record.main(), (record.info() & HAS_INFO) != 0, statisticsBytes);
    }

    private static Instant time(long micros) {
        return EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    private void committed(WalRecord record, long xid, CommitBody body) {
        if (xid == 0) {
            return;
        }
        Commit commit = new Commit(xid, record.start(), time(record.main().getLong(0)));
        diverged.countTransaction();
        diverged.committed(xid, commit);
        body.subtransactions().forEach(sub -> diverged.committed(sub, commit));
    }

    /**
     * The part of a commit or rollback record after the time.
     *
     * @param subtransactions the IDs of its subtransactions
     * @param prepared the transaction that COMMIT PREPARED or ROLLBACK PREPARED ended; 0 for other records
     */
    private record CommitBody(List<Long> subtransactions, long prepared) {

        private static final int DATABASE = 1;
        private static final int SUBTRANSACTIONS = 1 << 1;
        private static final int FILES = 1 << 2;
        private static final int INVALIDATIONS = 1 << 3;
        private static final int TWO_PHASE = 1 << 4;
        private static final int DROPPED_STATISTICS = 1 << 8;

        static CommitBody read(ByteBuffer main, boolean hasInfo, int statisticsBytes) {
            List<Long> subtransactions = new ArrayList<>();
            if (!hasInfo) {
                return new CommitBody(subtransactions, 0);
            }
            int info = main.getInt(8);
            main.position(12);
            skip(main, info, DATABASE, 8);
            if ((info & SUBTRANSACTIONS) != 0) {
                int count = main.getInt();
                for (int i = 0; i < count; i++) {
                    subtransactions.add(Integer.toUnsignedLong(main.getInt()));
                }
            }
            skipList(main, info, FILES, 12);
            skipList(main, info, DROPPED_STATISTICS, statisticsBytes);
            skipList(main, info, INVALIDATIONS, 16);
            long prepared = (info & TWO_PHASE) == 0 ? 0 : Integer.toUnsignedLong(main.getInt());
            return new CommitBody(subtransactions, prepared);
        }

        private static void skip(ByteBuffer main, int info, int part, int bytes) {
            if ((info & part) != 0) {
                main.position(main.position() + bytes);
            }
        }

        private static void skipList(ByteBuffer main, int info, int part, int bytes) {
            if ((info & part) != 0) {
                int count = main.getInt();
                main.position(main.position() + count * bytes);
            }
        }
    }
}
