package muster.postgres.reconcile.table;

import java.util.List;
import muster.postgres.wal.Commit;
import muster.postgres.wal.RowWriters;
import org.jspecify.annotations.Nullable;

/**
 * A row that differs between two servers, or that both wrote after the fork.
 *
 * @param database the database's name
 * @param table the table's name with its schema
 * @param key the values of the primary key as text
 * @param change what happened to the row, seen from the first server
 * @param here the row on the first server; null if it is missing there
 * @param there the row on the second server; null if it is missing there
 * @param keyReused true if both servers have a row with this key, and at least one assigned the key after the fork:
 *     these are two rows, not two versions of one
 * @param deletion the transaction that deleted the row on the first server; null if there is none, or if the WAL does not show it
 * @param writers the transactions that wrote or deleted the row on the first server after the fork
 */
public record RowDifference(
        String database,
        String table,
        List<String> key,
        RowChange change,
        @Nullable RowVersion here,
        @Nullable RowVersion there,
        boolean keyReused,
        @Nullable Commit deletion,
        RowWriters writers) {

    public RowDifference {
        key = List.copyOf(key);
    }

    /** Explains a {@linkplain Change#conflicts conflict} to the operator, if the first server loses. */
    public String conflict() {
        if (change == RowChange.EQUAL_ON_BOTH) {
            return keyReused
                    ? "two rows with one key and equal values; if they are different records, insert this one with a new key"
                    : "both sides updated it to equal values; if the updates add up, as two withdrawals do, repeat one by hand";
        }
        return keyReused
                ? "two rows with one key: this overwrites the winner's row; to keep both, insert it with a new key instead"
                : change.describe();
    }
}
