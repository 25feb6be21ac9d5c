package muster.postgres.reconcile.salvage;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.RowDifference;
import muster.postgres.reconcile.table.RowVersion;
import muster.postgres.wal.Commit;
import org.jspecify.annotations.Nullable;

/**
 * Formats differences as lines of CSV (RFC 4180). NULL is an empty field and the empty string is quoted, so that PostgreSQL's COPY can read
 * the file. For a row that was deleted here, the line has the other server's values and the transaction that deleted the row.
 */
final class CsvText {

    private static final String UNKNOWN = "unknown";

    private final ComparedTable table;

    CsvText(ComparedTable table) {
        this.table = table;
    }

    String header() {
        List<@Nullable String> fields = new ArrayList<>(List.of(
                "muster_change", "muster_key", "muster_transaction", "muster_committed", "muster_client_outcome"));
        table.columns().forEach(column -> fields.add(column.name()));
        // The deprecated name of muster_client_outcome. It stands last, so that no other column moves.
        fields.add("muster_told");
        return line(fields);
    }

    /** @param acknowledgement describes the client that received an acknowledgement for the row; empty if none is known */
    String of(RowDifference difference, String acknowledgement) {
        RowVersion here = difference.here();
        RowVersion shown = here == null ? Objects.requireNonNull(difference.there()) : here;
        List<@Nullable String> fields = new ArrayList<>();
        fields.add(difference.change().describe());
        fields.add(String.join(", ", difference.key()));
        if (here != null) {
            fields.add(Long.toString(here.xid()));
            fields.add(time(here.committed()));
        } else {
            Commit deletion = difference.deletion();
            fields.add(deletion == null ? UNKNOWN : Long.toString(deletion.xid()));
            fields.add(time(deletion == null ? null : deletion.at()));
        }
        fields.add(acknowledgement);
        fields.addAll(shown.values());
        fields.add(acknowledgement);
        return line(fields);
    }

    private static String time(@Nullable Instant committed) {
        return committed == null ? UNKNOWN : committed.toString();
    }

    private static String line(List<@Nullable String> fields) {
        return fields.stream().map(CsvText::field).collect(Collectors.joining(","));
    }

    private static String field(@Nullable String value) {
        if (value == null) {
            return "";
        }
        boolean quotes = value.isEmpty() || value.chars().anyMatch(letter -> ",\"\n\r".indexOf(letter) >= 0);
        return quotes ? '"' + value.replace("\"", "\"\"") + '"' : value;
    }
}
