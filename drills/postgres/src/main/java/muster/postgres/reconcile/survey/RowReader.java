package muster.postgres.reconcile.survey;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.error.ClusterException;
import muster.postgres.error.PostgresError;
import muster.postgres.reconcile.server.ServerSnapshot;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.RawText;
import muster.postgres.reconcile.table.RowVersion;
import muster.postgres.reconcile.table.TableCatalog;
import muster.postgres.wal.Commit;
import muster.postgres.wal.DivergedHistory;
import muster.postgres.wal.RowOrigin;
import muster.postgres.wal.RowWriters;
import muster.postgres.wal.Tuple;
import org.jspecify.annotations.Nullable;

/** Reads rows of one table on one server, with what the server's WAL shows about each. */
final class RowReader {

    private static final int SYSTEM_COLUMNS = 5;
    private static final int FETCHED_ROWS = 500;

    /** The columns of the query that hold the page and the line of a row. */
    private static final String PLACE = "3, 4";

    private final ComparedTable table;
    private final Connection connection;
    private final @Nullable DivergedHistory diverged;
    private final TableCatalog.Entry entry;
    private final boolean rawBytes;

    private RowReader(
            ComparedTable table, Connection connection, @Nullable DivergedHistory diverged, TableCatalog catalog) {
        this.table = table;
        this.connection = connection;
        this.diverged = diverged;
        this.entry = catalog.entry(table);
        this.rawBytes = catalog.rawBytes();
    }

    static RowReader of(ComparedTable table, ServerSnapshot snapshot) {
        return new RowReader(
                table, snapshot.in(table.database()), snapshot.branch(), snapshot.catalog(table.database()));
    }

    /**
     * A row with its history from the WAL.
     *
     * @param version the row's current version
     * @param origin the origin of a version that was written after the fork; null if it is older, or if the WAL does not show it
     * @param place the physical position of the row
     * @param writers the transactions that wrote it after the fork
     */
    record Row(RowVersion version, @Nullable RowOrigin origin, Tuple place, RowWriters writers) {
        /** Returns the position of the row's version at the fork, if there was one. */
        Tuple base() {
            return origin instanceof RowOrigin.Existed existed ? existed.base() : place;
        }
    }

    /** Reads all rows of the differing groups by key, in physical order, which is mostly the order in which they were written. */
    Map<List<String>, Row> read(RowBuckets buckets) throws SQLException {
        Map<List<String>, Row> rows = new LinkedHashMap<>();
        try (Statement statement = statement();
                ResultSet answer = statement.executeQuery(query(buckets) + " ORDER BY " + PLACE)) {
            while (answer.next()) {
                add(answer, rows);
            }
        }
        return rows;
    }

    /** Reads the same rows group by group. */
    Groups groups(RowBuckets buckets) throws SQLException {
        Statement statement = statement();
        boolean opened = false;
        try {
            Groups groups = new Groups(statement, statement.executeQuery(query(buckets) + " ORDER BY 1, " + PLACE));
            opened = true;
            return groups;
        } finally {
            if (!opened) {
                statement.close();
            }
        }
    }

    /** Rows that are fetched on demand. */
    final class Groups implements AutoCloseable {

        private final Statement statement;
        private final ResultSet answer;
        private boolean more;

        private Groups(Statement statement, ResultSet answer) throws SQLException {
            this.statement = statement;
            this.answer = answer;
            this.more = answer.next();
        }

        /** Returns the rows of one group. The groups must be read in ascending order. */
        Map<List<String>, Row> read(int bucket) throws SQLException {
            Map<List<String>, Row> rows = new LinkedHashMap<>();
            while (more && answer.getInt(1) == bucket) {
                add(answer, rows);
                more = answer.next();
            }
            return rows;
        }

        @Override
        public void close() throws SQLException {
            statement.close();
        }
    }

    /** Creates a statement that fetches a few rows at a time, within the snapshot's open transaction. */
    private Statement statement() throws SQLException {
        Statement statement = connection.createStatement();
        statement.setFetchSize(FETCHED_ROWS);
        return statement;
    }

    private String query(RowBuckets buckets) {
        String columns = "%s, xmin::text::bigint, (ctid::text::point)[0]::bigint, (ctid::text::point)[1]::integer,"
                        .formatted(buckets.of(table))
                + " CASE WHEN pg_catalog.current_setting('track_commit_timestamp') = 'on'"
                + " THEN pg_catalog.pg_xact_commit_timestamp(xmin) END, "
                + Stream.concat(
                                table.key().stream().map(ComparedTable.Column::keyText),
                                table.columns().stream().map(ComparedTable.Column::text))
                        .map(this::value)
                        .collect(Collectors.joining(", "));
        return buckets.pages().select(columns, buckets.condition(table));
    }

    private String value(String text) {
        return rawBytes ? "pg_catalog.convert_to(%s, 'SQL_ASCII')".formatted(text) : text;
    }

    private @Nullable String text(ResultSet answer, int column) throws SQLException {
        if (!rawBytes) {
            return answer.getString(column);
        }
        byte[] bytes = answer.getBytes(column);
        return bytes == null ? null : RawText.decode(bytes);
    }

    private void add(ResultSet answer, Map<List<String>, Row> rows) throws SQLException {
        List<String> key = new ArrayList<>();
        for (int i = 1; i <= table.key().size(); i++) {
            key.add(String.valueOf(text(answer, SYSTEM_COLUMNS + i)));
        }
        if (rows.put(List.copyOf(key), row(answer)) != null) {
            throw new ClusterException(PostgresError.DUPLICATE_KEY.with(table.title(), key));
        }
    }

    /** Returns the commit that deleted a row on this server, by the position of the row's version at the fork; empty if none is known. */
    Optional<Commit> deletion(Tuple base) {
        return diverged == null ? Optional.empty() : diverged.deletion(base);
    }

    /** Returns the transactions that deleted a row on this server or changed its key, by the position of its version at the fork. */
    RowWriters removers(Tuple base) {
        return diverged == null ? RowWriters.NONE : diverged.removers(base);
    }

    /**
     * True if this server still has a row of the fork under the key that it had there. False if that is unknown, because the server updated the
     * row, or truncated or rewrote the table.
     */
    boolean keeps(Tuple base) {
        return diverged != null && base.relation() == entry.file() && !diverged.isUpdated(base);
    }

    private Row row(ResultSet answer) throws SQLException {
        long xmin = answer.getLong(2);
        Tuple place = new Tuple(entry.databaseOid(), entry.file(), answer.getLong(3), answer.getInt(4));
        Timestamp stamped = answer.getTimestamp(5);
        List<@Nullable String> values = new ArrayList<>();
        for (int i = 1; i <= table.columns().size(); i++) {
            values.add(text(answer, SYSTEM_COLUMNS + table.key().size() + i));
        }
        Instant tracked = stamped == null ? null : stamped.toInstant();
        if (diverged == null) {
            return new Row(new RowVersion(values, xmin, tracked, null), null, place, RowWriters.NONE);
        }
        Optional<Commit> commit = diverged.commit(xmin);
        if (commit.isEmpty()) {
            return new Row(new RowVersion(values, xmin, tracked, false), null, place, RowWriters.NONE);
        }
        RowVersion version =
                new RowVersion(values, commit.get().xid(), commit.get().at(), true);
        return new Row(version, diverged.origin(place, xmin), place, diverged.writers(place, xmin));
    }
}
