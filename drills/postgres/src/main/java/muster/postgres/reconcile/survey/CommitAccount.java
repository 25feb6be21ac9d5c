package muster.postgres.reconcile.survey;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import muster.postgres.disk.DiskTable;
import muster.postgres.reconcile.server.ServerSnapshot;
import muster.postgres.wal.DivergedHistory;
import muster.postgres.wal.RelationFile;

/**
 * Where the transactions that a server committed after the fork made their changes. Each transaction is counted once, in the first of these
 * numbers that applies to it.
 *
 * @param tables transactions that changed table rows; the comparison of both servers lists the rows that still differ
 * @param definitions transactions that changed only definitions
 * @param otherDatabases transactions that changed only databases that were not compared
 * @param discarded transactions that changed only tables that were dropped, truncated or rewritten later
 * @param withoutRows transactions without a row in the WAL: they locked rows, used sequences, or wrote to unlogged or temporary tables
 */
public record CommitAccount(int tables, int definitions, int otherDatabases, int discarded, int withoutRows) {

    /** Returns the numbers that are not 0 in words, such as "2 changed tables, 1 only definitions"; empty if there was no transaction. */
    public String describe() {
        Map<String, Integer> numbers = new LinkedHashMap<>();
        numbers.put("changed tables", tables);
        numbers.put("only definitions", definitions);
        numbers.put("only databases that were not compared", otherDatabases);
        numbers.put("only tables that were dropped, truncated or rewritten later", discarded);
        numbers.put("no logged row", withoutRows);
        return numbers.entrySet().stream()
                .filter(number -> number.getValue() > 0)
                .map(number -> "%d %s".formatted(number.getValue(), number.getKey()))
                .collect(Collectors.joining(", "));
    }

    private enum Category {
        TABLE(1),
        DEFINITION(2),
        OTHER_DATABASE(3),
        DISCARDED(4);

        /** A transaction that has several places is counted in that with the lowest rank. */
        private final int rank;

        Category(int rank) {
            this.rank = rank;
        }
    }

    /** Collects the transactions of one server, database by database. */
    static final class Builder {

        /** PostgreSQL's {@code FirstNormalObjectId}: relations with a smaller OID are system catalogs. */
        private static final String RELATIONS = """
                SELECT pg_catalog.pg_relation_filenode(c.oid), c.relisshared, c.oid::bigint < 16384
                FROM pg_catalog.pg_class c WHERE pg_catalog.pg_relation_filenode(c.oid) IS NOT NULL
                """;

        private final ServerSnapshot snapshot;
        private final DivergedHistory diverged;
        private final Map<RelationFile, Category> places = new HashMap<>();
        private final Set<Long> compared = new HashSet<>();

        /** @param diverged the server's branch */
        Builder(ServerSnapshot snapshot, DivergedHistory diverged) {
            this.snapshot = snapshot;
            this.diverged = diverged;
        }

        String server() {
            return snapshot.name();
        }

        /** Adds the relations of a database that was entered. */
        void add(String database) throws SQLException {
            long oid = Objects.requireNonNull(snapshot.oids().get(database));
            compared.add(oid);
            Connection connection = snapshot.in(database);
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery(RELATIONS)) {
                while (row.next()) {
                    places.put(
                            new RelationFile(row.getBoolean(2) ? 0 : oid, row.getLong(1)),
                            row.getBoolean(3) ? Category.DEFINITION : Category.TABLE);
                }
            }
        }

        /**
         * The result for one server.
         *
         * @param account the number of transactions by what they changed
         * @param unexplained the number of transactions that changed no rows that PostgreSQL knows, but data in a format of an extension
         */
        record Result(CommitAccount account, long unexplained) {}

        Result build() {
            // There can be as many transactions as changed rows.
            try (DiskTable found = new DiskTable(1);
                    DiskTable unexplained = new DiskTable(0)) {
                diverged.readChanges((file, xid) -> place(file).ifPresent(category -> {
                    if (!found.contains(xid) || category.rank < found.get(xid, 0)) {
                        found.put(xid, category.rank);
                    }
                }));
                diverged.extensionCommits().filter(xid -> !found.contains(xid)).forEach(unexplained::put);
                return new Result(
                        new CommitAccount(
                                count(found, Category.TABLE),
                                count(found, Category.DEFINITION),
                                count(found, Category.OTHER_DATABASE),
                                count(found, Category.DISCARDED),
                                Math.toIntExact(diverged.transactions() - found.size())),
                        unexplained.size());
            }
        }

        private Optional<Category> place(RelationFile file) {
            Category known = places.get(file);
            if (known != null) {
                return Optional.of(known);
            }
            if (compared.contains(file.database())) {
                return Optional.of(Category.DISCARDED);
            }
            return snapshot.oids().containsValue(file.database())
                    ? Optional.of(Category.OTHER_DATABASE)
                    : Optional.empty();
        }

        private static int count(DiskTable found, Category category) {
            return Math.toIntExact(found.keys()
                    .filter(xid -> found.get(xid, 0) == category.rank)
                    .count());
        }
    }
}
