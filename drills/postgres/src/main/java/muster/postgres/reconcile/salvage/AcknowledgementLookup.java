package muster.postgres.reconcile.salvage;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds out which workload client received an acknowledgement for a row. */
@FunctionalInterface
public interface AcknowledgementLookup {

    /** A lookup for data without a known workload. It never finds a client. */
    AcknowledgementLookup NOBODY = (_, _) -> Optional.empty();

    /**
     * Describes which client wrote a row, and what the client was told about that write.
     *
     * @param table the table's name with its schema
     * @param row the row's values as text, by column; null for NULL
     * @return empty if the workload did not write the row
     */
    Optional<String> of(String table, Map<String, @Nullable String> row);
}
