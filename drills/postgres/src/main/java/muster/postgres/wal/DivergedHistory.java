package muster.postgres.wal;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import muster.postgres.disk.DiskTable;
import org.jspecify.annotations.Nullable;

/**
 * The history of one server after the fork. Transaction IDs alone do not show which changes belong to it: both servers assign the same IDs
 * again, and a transaction that was open at the fork has an older ID. The commit records after the fork do show it. Everything whose number grows
 * with the changes is on disk.
 */
public final class DivergedHistory implements AutoCloseable {

    /** The file numbers of pg_statistic, its TOAST table and pg_statistic_ext_data in a new database. */
    private static final Set<Long> STATISTICS = Set.of(2619L, 2840L, 3429L);

    /** Marks the transactions on whose commit a message depends. The others are written with the ID 0. */
    private static final long MESSAGE = 1L << Integer.SIZE;

    /** By transaction ID, also of subtransactions: the ID of the top-level transaction, the LSN, and the time in microseconds since 1970. */
    private final DiskTable commits = new DiskTable(3);

    /** By the number of a file and the transaction that wrote to it: how many rows it inserted, updated or deleted. */
    private final DiskTable writers = new DiskTable(1);

    /** By transaction: how many messages for logical decoding it has, and their size in bytes. */
    private final DiskTable messages = new DiskTable(2);

    private final DiskTable extensions = new DiskTable(0);
    private final WrittenPages pages = new WrittenPages();
    private final RowHistory rows = new RowHistory();
    private final Map<Long, PreparedTransaction> prepared = new LinkedHashMap<>();

    /** The committed changes of each file; null until they are needed. */
    private @Nullable Map<RelationFile, Long> changed;

    private int transactions;
    private long oldestXid;
    private long lastCommit;
    private long end;

    DivergedHistory() {}

    /** Returns how many transactions with an ID were committed. */
    public int transactions() {
        return transactions;
    }

    /** Returns the oldest ID of the transactions that were committed after the fork; 0 if there is none. */
    public long oldestXid() {
        return oldestXid;
    }

    /** Returns the pages whose rows may have changed. */
    public WrittenPages pages() {
        return pages;
    }

    /** Returns the LSN up to which the WAL was read. */
    public long end() {
        return end;
    }

    /**
     * Returns the commit after the fork that made a row version visible; empty if the version was already visible at the fork.
     *
     * @param xmin the version's {@code xmin}; freezing does not change it (PostgreSQL 9.4 and later)
     */
    public Optional<Commit> commit(long xmin) {
        return commits.contains(xmin)
                ? Optional.of(new Commit(
                        commits.get(xmin, 0),
                        commits.get(xmin, 1),
                        Instant.EPOCH.plus(commits.get(xmin, 2), ChronoUnit.MICROS)))
                : Optional.empty();
    }

    /** Returns the IDs of the transactions and subtransactions that were committed after the fork, in no particular order. */
    public LongStream committed() {
        return commits.keys();
    }

    /** Returns the transactions that were prepared after the fork and neither committed nor rolled back, in order. */
    public List<PreparedTransaction> prepared() {
        return List.copyOf(prepared.values());
    }

    /** True if a transaction was committed at or after an LSN, or was prepared there and is still open. */
    public boolean committedSince(long lsn) {
        return Stream.concat(Stream.of(lastCommit), prepared.values().stream().map(PreparedTransaction::lsn))
                .anyMatch(at -> Long.compareUnsigned(at, lsn) >= 0);
    }

    /** Receives a file in which a committed transaction changed rows. */
    public interface ChangeConsumer {
        /**
         * Called once for each file and transaction; for each subtransaction, too.
         *
         * @param xid the ID of the top-level transaction
         */
        void take(RelationFile file, long xid);
    }

    /** Passes each file that a committed transaction changed to {@code taker}, in no particular order. */
    public void readChanges(ChangeConsumer consumer) {
        readWrites((file, xid, _) -> consumer.take(file, xid));
    }

    /** Receives how many rows a committed transaction or subtransaction changed in a file. */
    public interface WriteConsumer {
        /** Takes the ID of the top-level transaction. */
        void take(RelationFile file, long xid, long rows);
    }

    /** Like {@link #readChanges}, with the number of rows. */
    public void readWrites(WriteConsumer consumer) {
        writers.keys()
                .filter(key -> commits.contains(xid(key)))
                .forEach(key -> consumer.take(file(key), commits.get(xid(key), 0), writers.get(key, 0)));
    }

    /** Returns the IDs of the committed transactions in which an extension changed data in a format of its own. */
    public LongStream extensionCommits() {
        return extensions.keys().filter(commits::contains).map(xid -> commits.get(xid, 0));
    }

    /**
     * Messages for logical decoding. They are only in the WAL.
     *
     * @param count their number
     * @param bytes their size
     */
    public record Messages(long count, long bytes) {}

    /** Returns the committed messages. */
    public Messages messages() {
        return new Messages(sumOfMessages(0), sumOfMessages(1));
    }

    private long sumOfMessages(int value) {
        return messages.keys()
                .filter(key -> key == MESSAGE || commits.contains(key - MESSAGE))
                .map(key -> messages.get(key, value))
                .sum();
    }

    /** Returns how many rows these transactions inserted, changed or deleted, whether they were committed or not. */
    long rows(List<Long> xids) {
        return LongStream.rangeClosed(1, rows.files())
                .flatMap(file -> xids.stream().mapToLong(xid -> writers.get(file << Integer.SIZE | xid, 0)))
                .sum();
    }

    /** Returns how many rows committed transactions inserted, changed or deleted in a file. */
    public long changedRows(RelationFile file) {
        return changed().getOrDefault(file, 0L);
    }

    /**
     * Returns the files in which committed transactions inserted, changed or deleted rows after the fork.
     *
     * @param database the database's OID; 0 for the catalogs that all databases share
     * @return file numbers, as from {@code pg_relation_filenode()}
     */
    public Set<Long> changedFiles(long database) {
        return changed().keySet().stream()
                .filter(file -> file.database() == database)
                .map(RelationFile::number)
                .collect(Collectors.toSet());
    }

    private Map<RelationFile, Long> changed() {
        Map<RelationFile, Long> known = changed;
        if (known == null) {
            Map<RelationFile, Long> counts = new HashMap<>();
            writers.keys()
                    .filter(key -> commits.contains(xid(key)))
                    .forEach(key -> counts.merge(file(key), writers.get(key, 0), Long::sum));
            known = counts;
            changed = known;
        }
        return known;
    }

    /**
     * How much was committed.
     *
     * @param transactions the number of transactions that changed rows
     * @param rows the number of inserted, changed and deleted rows, including those of system catalogs
     */
    public record Volume(long transactions, long rows) {}

    /**
     * Returns how much was committed in one database after the fork, without the results of ANALYZE.
     *
     * @param database the database's OID
     */
    public Volume volume(long database) {
        try (DiskTable found = new DiskTable(0)) {
            readChanges((file, xid) -> {
                if (isData(file, database)) {
                    found.put(xid);
                }
            });
            return new Volume(
                    found.size(),
                    changed().entrySet().stream()
                            .filter(file -> isData(file.getKey(), database))
                            .mapToLong(Map.Entry::getValue)
                            .sum());
        }
    }

    private static boolean isData(RelationFile file, long database) {
        return file.database() == database && !STATISTICS.contains(file.number());
    }

    /**
     * Returns the origin of a row version that was written after the fork.
     *
     * @param tuple the position of the version
     * @param xmin the version's {@code xmin}
     */
    public RowOrigin origin(Tuple tuple, long xmin) {
        return rows.origin(tuple, xmin);
    }

    /** Returns the commit after the fork that deleted a row, by the position of the row's version at the fork; empty if there is none. */
    public Optional<Commit> deletion(Tuple base) {
        return commit(rows.deleter(base));
    }

    /** Returns the transactions that led to a row version that was written after the fork. */
    public RowWriters writers(Tuple tuple, long xmin) {
        return rows.writers(tuple, xmin);
    }

    /** Returns the transactions that deleted a row of the fork or changed its key, by the position of its version at the fork. */
    public RowWriters removers(Tuple base) {
        return deletion(base).isPresent() ? rows.deleters(base) : new RowWriters(rows.updater(base), 0);
    }

    /** Returns the IDs of the top-level transactions among a row's writers that were committed after the fork, the latest first. */
    public LongStream transactions(RowWriters last) {
        return Stream.iterate(last, each -> each.last() != 0, rows::before)
                .mapToLong(RowWriters::last)
                .filter(commits::contains)
                .map(xid -> commits.get(xid, 0));
    }

    /** True if a row of the fork was updated after it, by the position of the row's version at the fork. */
    public boolean isUpdated(Tuple base) {
        return commits.contains(rows.updater(base));
    }

    @Override
    public void close() {
        commits.close();
        writers.close();
        messages.close();
        extensions.close();
        rows.close();
    }

    /** @param xid the transaction, or one of its subtransactions */
    void committed(long xid, Commit commit) {
        commits.put(xid, commit.xid(), commit.lsn(), ChronoUnit.MICROS.between(Instant.EPOCH, commit.at()));
        // Transaction IDs wrap around, and are compared modulo 2^32.
        if (oldestXid == 0 || (int) (xid - oldestXid) < 0) {
            oldestXid = xid;
        }
        lastCommit = commit.lsn();
        prepared.remove(xid);
    }

    void prepared(PreparedTransaction transaction) {
        prepared.put(transaction.xid(), transaction);
    }

    void rolledBack(long xid) {
        prepared.remove(xid);
    }

    void changedByExtension(long xid) {
        if (xid != 0) {
            extensions.put(xid);
        }
    }

    /** @param xid the transaction on whose commit the message depends; 0 for none */
    void message(long xid, long bytes) {
        long key = MESSAGE | xid;
        messages.put(key, messages.get(key, 0) + 1, messages.get(key, 1) + bytes);
    }

    void countTransaction() {
        transactions++;
    }

    void readTo(long lsn) {
        changed = null;
        end = lsn;
    }

    void inserted(Tuple tuple, long xid) {
        recordWrite(tuple, xid);
        rows.inserted(tuple, xid);
    }

    void updated(Tuple from, Tuple to, long xid) {
        recordWrite(to, xid);
        rows.updated(from, to, xid);
    }

    void deleted(Tuple tuple, long xid) {
        recordWrite(tuple, xid);
        rows.deleted(tuple, xid);
    }

    private void recordWrite(Tuple tuple, long xid) {
        long key = (long) rows.number(new RelationFile(tuple.database(), tuple.relation())) << Integer.SIZE | xid;
        writers.put(key, writers.get(key, 0) + 1);
    }

    private RelationFile file(long writer) {
        return rows.file((int) (writer >>> Integer.SIZE));
    }

    private static long xid(long writer) {
        return Integer.toUnsignedLong((int) writer);
    }
}
