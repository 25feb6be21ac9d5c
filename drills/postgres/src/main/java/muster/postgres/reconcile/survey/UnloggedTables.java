package muster.postgres.reconcile.survey;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.postgres.reconcile.server.ServerSnapshot;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.TableCatalog;
import muster.postgres.reconcile.table.TableChecksum;
import muster.postgres.wal.DivergedHistory;

/**
 * Lists the unlogged tables of a database. A promotion empties them on the new primary, and the WAL does not have their rows. The system
 * columns of the rows show which ones were committed after the fork.
 */
final class UnloggedTables {

    private UnloggedTables() {}

    /** @param database a database that was entered on both servers */
    static List<Unsalvageable> of(ServerSnapshot here, ServerSnapshot there, String database) throws SQLException {
        List<Unsalvageable> found = new ArrayList<>();
        for (ComparedTable table : here.catalog(database).unlogged(there.catalog(database))) {
            Rows ours = Rows.of(here, table);
            Rows theirs = Rows.of(there, table);
            List<String> committedOn = new ArrayList<>();
            if (ours.recent() > 0) {
                committedOn.add(here.name());
            }
            if (theirs.recent() > 0) {
                committedOn.add(there.name());
            }
            found.add(new Unsalvageable(
                    Unsalvageable.Kind.UNLOGGED_TABLE,
                    database,
                    table.title(),
                    !ours.equals(theirs) || ours.recent() > 0,
                    "%s on %s, %s on %s".formatted(ours.describe(), here.name(), theirs.describe(), there.name()),
                    committedOn));
        }
        return found;
    }

    /**
     * The rows of a table on one server.
     *
     * @param all their number; -1 if the server is in recovery, where unlogged tables cannot be read
     * @param recent the number of rows that were committed after the fork
     */
    private record Rows(long all, long recent) {

        static Rows of(ServerSnapshot snapshot, ComparedTable table) throws SQLException {
            Optional<TableCatalog.Entry> entry =
                    snapshot.catalog(table.database()).find(table);
            if (entry.isEmpty()) {
                return new Rows(0, 0);
            }
            if (entry.get().unlogged() && snapshot.state().recovering()) {
                return new Rows(-1, 0);
            }
            DivergedHistory diverged = snapshot.branch();
            if (diverged == null || !entry.get().foreignCode().isEmpty()) {
                long rows = TableChecksum.of(snapshot.in(table.database()), entry.get())
                        .rows();
                return new Rows(rows, rows);
            }
            long all = 0;
            long recent = 0;
            try (Statement statement = snapshot.in(table.database()).createStatement();
                    ResultSet row =
                            statement.executeQuery("SELECT xmin::text::bigint, count(*) FROM %s GROUP BY xmin::text"
                                    .formatted(table.source()))) {
                while (row.next()) {
                    all += row.getLong(2);
                    recent += diverged.commit(row.getLong(1)).isPresent() ? row.getLong(2) : 0;
                }
            }
            return new Rows(all, recent);
        }

        String describe() {
            if (all < 0) {
                return "unknown";
            }
            return recent == 0 ? "%d rows".formatted(all) : "%d rows (%d since the fork)".formatted(all, recent);
        }
    }
}
