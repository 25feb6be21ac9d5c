package muster.postgres.reconcile.conflict;

import java.util.List;
import muster.postgres.disk.DiskTable;

/** Hashes by which a {@link DiskTable} remembers values. */
final class ValueHash {

    private ValueHash() {}

    /** Computes the 64-bit hash FNV-1a (Fowler, Noll, Vo) of a table, its columns and their values. It is never 0, which {@link DiskTable} excludes. */
    static long of(String table, List<String> columns, List<String> values) {
        long hash = 0xcbf29ce484222325L;
        for (String text : List.of(table, String.join("\0", columns), String.join("\0", values))) {
            for (int i = 0; i < text.length(); i++) {
                hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
            }
            hash = (hash ^ 0xffff) * 0x100000001b3L;
        }
        return hash == 0 ? 1 : hash;
    }
}
