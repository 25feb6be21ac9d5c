package muster.postgres.reconcile;

import java.util.Optional;
import muster.postgres.reconcile.RowReader.Row;
import muster.postgres.wal.Origin;

/**
 * Determines what happened to a row, from the WAL of both servers. A row version that was written before the fork existed on both servers
 * at the fork. A server that no longer has it deleted it, and a server that has a different version changed it. For a version that was
 * written after the fork, the WAL shows whether it started with an INSERT or with a row that existed at the fork.
 */
final class RowDecision {

    private RowDecision() {}

    /** Determines the change of a row that only one server has, seen from that server. */
    static Change oneSided(Row row, RowReader missing) {
        Boolean written = row.version().pastFork();
        if (written == null) {
            return Change.UNKNOWN;
        }
        if (!written) {
            return Change.DELETED_THERE;
        }
        return switch (row.origin()) {
            case Origin.Inserted _ -> Change.ONLY_HERE;
            // If the other server did not delete the row, it still has it under the old key: this server changed the
            // key.
            case Origin.Existed existed
            when missing.deletion(existed.base()).isPresent() -> Change.CHANGED_HERE_DELETED_THERE;
            case Origin.Existed existed when missing.keeps(existed.base()) -> Change.ONLY_HERE;
            // The other server may have changed the key, too, or truncated the table.
            case Origin.Existed _ -> Change.UNKNOWN;
            case Origin.Unknown _ -> Change.UNKNOWN;
            case null -> Change.UNKNOWN;
        };
    }

    /** Determines the change of a row that both servers have, seen from the first one; empty if neither loses anything by a rewind. */
    static Optional<Change> twoSided(Row here, Row there) {
        if (!here.version().values().equals(there.version().values())) {
            return Optional.of(differing(here, there));
        }
        return Boolean.TRUE.equals(here.version().pastFork())
                        && Boolean.TRUE.equals(there.version().pastFork())
                ? Optional.of(Change.EQUAL_ON_BOTH)
                : Optional.empty();
    }

    private static Change differing(Row here, Row there) {
        Boolean own = here.version().pastFork();
        Boolean other = there.version().pastFork();
        // The WAL does not explain why versions differ if neither was written after the fork.
        if ((own == null && other == null) || (Boolean.FALSE.equals(own) && Boolean.FALSE.equals(other))) {
            return Change.UNKNOWN;
        }
        if (Boolean.FALSE.equals(other)) {
            return Change.CHANGED_HERE;
        }
        if (Boolean.FALSE.equals(own)) {
            return Change.CHANGED_THERE;
        }
        return own == null || other == null ? Change.UNKNOWN : Change.CHANGED_ON_BOTH;
    }

    /** True if the rows that both servers have under one key are two rows: one is new, or an update moved it to this key. */
    static boolean isKeyReused(Row here, Row there) {
        if (here.origin() instanceof Origin.Inserted || there.origin() instanceof Origin.Inserted) {
            return true;
        }
        // Positions can be compared only if neither server has rewritten the table.
        return existed(here)
                && existed(there)
                && here.base().relation() == there.base().relation()
                && !here.base().equals(there.base());
    }

    private static boolean existed(Row row) {
        return row.origin() instanceof Origin.Existed
                || Boolean.FALSE.equals(row.version().pastFork());
    }
}
