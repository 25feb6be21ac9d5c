package muster.postgres.wal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import muster.postgres.disk.DiskTable;

/** The row versions that one server wrote after the fork, and the rows of the fork that it updated or deleted. */
final class RowHistory implements AutoCloseable {

    /** The number of bits of a line number. A page has at most 32 KiB, and a line pointer with a tuple header has 28 bytes. */
    private static final int LINE_BITS = 11;

    private static final int PAGE_BITS = 32;

    private static final long NO_BASE = 0;

    private final List<RelationFile> files = new ArrayList<>();
    private final Map<RelationFile, Integer> numbers = new HashMap<>();

    /** For each version after the fork: the row's version at the fork, or {@link #NO_BASE}, and its {@link RowWriters}. */
    private final DiskTable versions = new DiskTable(3);

    /** The {@link RowWriters} of each version that another transaction has updated or deleted, by a number from 1. */
    private final DiskTable replaced = new DiskTable(2);

    /**
     * For each changed version of the fork: the last transaction that updated it, and the last one that deleted the row. An earlier one was rolled
     * back, because nobody can change a row version again after the commit of its update or deletion. The third number stands for the writers
     * before the deletion.
     */
    private final DiskTable ends = new DiskTable(3);

    /** Returns a number for a file, which stands for it in this object. The first is 1. */
    int number(RelationFile file) {
        return numbers.computeIfAbsent(file, each -> {
            files.add(each);
            return files.size();
        });
    }

    /** Returns how many files have a {@link #number}. */
    int files() {
        return files.size();
    }

    /** Returns the file of a {@link #number}. */
    RelationFile file(int number) {
        return files.get(number - 1);
    }

    void inserted(Tuple tuple, long xid) {
        versions.put(add(tuple), NO_BASE, xid, 0);
    }

    void updated(Tuple from, Tuple to, long xid) {
        long old = add(from);
        long base = versions.contains(old) ? versions.get(old, 0) : old;
        if (base == old) {
            ends.put(base, xid, ends.get(base, 1), ends.get(base, 2));
        }
        versions.put(add(to), base, xid, earlier(old, xid));
    }

    void deleted(Tuple tuple, long xid) {
        long old = add(tuple);
        long base = versions.contains(old) ? versions.get(old, 0) : old;
        if (base != NO_BASE) {
            ends.put(base, ends.get(base, 0), xid, earlier(old, xid));
        }
    }

    /** Returns the number that stands for the writers of a version, without the transaction that replaces it. */
    private long earlier(long version, long xid) {
        if (!versions.contains(version) || versions.get(version, 1) == xid) {
            return versions.get(version, 2);
        }
        replaced.put(replaced.size() + 1, versions.get(version, 1), versions.get(version, 2));
        return replaced.size();
    }

    /** Returns the writers of a version that a transaction wrote after the fork. */
    RowWriters writers(Tuple tuple, long xid) {
        long version = pack(tuple);
        return new RowWriters(xid, versions.get(version, 1) == xid ? versions.get(version, 2) : 0);
    }

    /** Returns the writers of a row of the fork that ended with its deletion. */
    RowWriters deleters(Tuple base) {
        return new RowWriters(deleter(base), ends.get(pack(base), 2));
    }

    /** Returns the writers without the last one. */
    RowWriters before(RowWriters writers) {
        return new RowWriters(replaced.get(writers.earlier(), 0), replaced.get(writers.earlier(), 1));
    }

    /** Returns the origin of a version that a transaction wrote after the fork. */
    RowOrigin origin(Tuple tuple, long xid) {
        long version = pack(tuple);
        if (!versions.contains(version) || versions.get(version, 1) != xid) {
            return new RowOrigin.Unknown();
        }
        long base = versions.get(version, 0);
        return base == NO_BASE ? new RowOrigin.Inserted() : new RowOrigin.Existed(unpack(base));
    }

    /** Returns the last transaction that updated a row version of the fork; 0 if there is none. */
    long updater(Tuple base) {
        return ends.get(pack(base), 0);
    }

    /** Returns the last transaction that deleted a row of the fork, by the position of its version then; 0 if there is none. */
    long deleter(Tuple base) {
        return ends.get(pack(base), 1);
    }

    @Override
    public void close() {
        versions.close();
        ends.close();
        replaced.close();
    }

    private long add(Tuple tuple) {
        number(new RelationFile(tuple.database(), tuple.relation()));
        return pack(tuple);
    }

    /** Returns the number that stands for a position. No changed row has it if nothing in the file was changed. */
    private long pack(Tuple tuple) {
        long file = numbers.getOrDefault(new RelationFile(tuple.database(), tuple.relation()), 0);
        return (file << PAGE_BITS | tuple.page()) << LINE_BITS | tuple.line();
    }

    private Tuple unpack(long packed) {
        RelationFile file = file(Math.toIntExact(packed >>> (PAGE_BITS + LINE_BITS)));
        return new Tuple(file.database(), file.number(), packed >>> LINE_BITS & 0xffff_ffffL, (int)
                (packed & ((1 << LINE_BITS) - 1)));
    }
}
