package muster.postgres.reconcile.survey;

import java.util.Optional;
import muster.postgres.reconcile.survey.RowReader.Row;
import muster.postgres.reconcile.table.RowChange;
import muster.postgres.wal.RowOrigin;

/**
 * Determines what happened to a row, from the WAL of both servers. A row version that was written before the fork existed on both servers
 * at the fork. A server that no longer has it deleted it, and a server that has a different version changed it. For a version that was
 * written after the fork, the WAL shows whether it started with an INSERT or with a row that existed at the fork.
 */
final class RowDecision {

    private RowDecision() {}

    /** Determines the change of a row that only one server has, seen from that server. */
    static RowChange oneSided(Row row, RowReader missing) {
        Boolean written = row.version().pastFork();
        if (written == null) {
            return RowChange.UNKNOWN;
        }
        if (!written) {
            return RowChange.DELETED_THERE;
        }
        return switch (row.origin()) {
            case RowOrigin.Inserted _ -> RowChange.ONLY_HERE;
            // If the other server did not delete the row, it still has it under the old key: this server changed the
            // key.
            case RowOrigin.Existed existed
            when missing.deletion(existed.base()).isPresent() -> RowChange.CHANGED_HERE_DELETED_THERE;
            case RowOrigin.Existed existed when missing.keeps(existed.base()) -> RowChange.ONLY_HERE;
            // The other server may have changed the key, too, or truncated the table.
            case RowOrigin.Existed _ -> RowChange.UNKNOWN;
            case RowOrigin.Unknown _ -> RowChange.UNKNOWN;
            case null -> RowChange.UNKNOWN;
        };
    }

    /** Determines the change of a row that both servers have, seen from the first one; empty if neither loses anything by a rewind. */
    static Optional<RowChange> twoSided(Row here, Row there) {
        if (!here.version().values().equals(there.version().values())) {
            return Optional.of(differing(here, there));
        }
        return Boolean.TRUE.equals(here.version().pastFork())
                        && Boolean.TRUE.equals(there.version().pastFork())
                ? Optional.of(RowChange.EQUAL_ON_BOTH)
                : Optional.empty();
    }

    private static RowChange differing(Row here, Row there) {
        Boolean own = here.version().pastFork();
        Boolean other = there.version().pastFork();
        // The WAL does not explain why versions differ if neither was written after the fork.
        if ((own == null && other == null) || (Boolean.FALSE.equals(own) && Boolean.FALSE.equals(other))) {
            return RowChange.UNKNOWN;
        }
        if (Boolean.FALSE.equals(other)) {
            return RowChange.CHANGED_HERE;
        }
        if (Boolean.FALSE.equals(own)) {
            return RowChange.CHANGED_THERE;
        }
        return own == null || other == null ? RowChange.UNKNOWN : RowChange.CHANGED_ON_BOTH;
    }

    /** True if the rows that both servers have under one key are two rows: one is new, or an update moved it to this key. */
    static boolean isKeyReused(Row here, Row there) {
        if (here.origin() instanceof RowOrigin.Inserted || there.origin() instanceof RowOrigin.Inserted) {
            return true;
        }
        // Positions can be compared only if neither server has rewritten the table.
        return existed(here)
                && existed(there)
                && here.base().relation() == there.base().relation()
                && !here.base().equals(there.base());
    }

    private static boolean existed(Row row) {
        return row.origin() instanceof RowOrigin.Existed
                || Boolean.FALSE.equals(row.version().pastFork());
    }
}
