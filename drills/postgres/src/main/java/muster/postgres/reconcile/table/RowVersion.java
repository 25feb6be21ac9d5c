package muster.postgres.reconcile.table;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A row on one server.
 *
 * @param values the columns as text, in the table's order; null for NULL
 * @param xid the transaction that wrote the row; for a subtransaction, its top-level transaction
 * @param committed the commit time by the server's clock; null if unknown
 * @param pastFork true if the row was written after the fork; null if unknown
 */
public record RowVersion(
        List<@Nullable String> values,
        long xid,
        @Nullable Instant committed,
        @Nullable Boolean pastFork) {

    /** Copies the list. {@link List#copyOf} would not accept nulls. */
    public RowVersion {
        values = Collections.unmodifiableList(new ArrayList<>(values));
    }
}
