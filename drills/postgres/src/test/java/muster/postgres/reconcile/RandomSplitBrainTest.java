package muster.postgres.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import muster.postgres.reconcile.salvage.AcknowledgementLookup;
import muster.postgres.reconcile.salvage.SalvageFolder;
import muster.postgres.reconcile.salvage.SalvageReport;
import muster.postgres.reconcile.server.ServerPair;
import muster.postgres.reconcile.survey.SplitBrainSurvey;
import muster.postgres.reconcile.table.ComparedTable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random schemas with random writes on both sides of a split brain, compared by an independent reader. Runs {@code -Dmuster.splits.runs=20}
 * schemas, from the seed {@code -Dmuster.splits.first=1} on, 20 on each pair of servers. The files are applied to the winner, and to copies of it
 * on newer versions of PostgreSQL.
 */
@Tag("servers")
class RandomSplitBrainTest {

    private static final int TRANSACTIONS = 30;
    private static final int SCHEMAS = 20;
    private static final long FIRST = Long.getLong("muster.splits.first", 1);

    /** Removes the constraints that can keep two versions of history apart, so that all of conflicts.sql can be applied. */
    private static final String UNCONSTRAINED = """
            DO $$ DECLARE each record; BEGIN
                SET LOCAL allow_system_table_mods = on;
                UPDATE pg_trigger SET tgenabled = 'D' WHERE tgisinternal;
                FOR each IN SELECT conrelid::regclass AS t, conname FROM pg_constraint
                        WHERE contype IN ('u', 'x') AND conparentid = 0 AND conrelid::bigint >= 16384 LOOP
                    EXECUTE format('ALTER TABLE %s DROP CONSTRAINT %I', each.t, each.conname);
                END LOOP;
                FOR each IN SELECT indexrelid::regclass AS i FROM pg_index
                        WHERE indisunique AND NOT indisprimary AND indexrelid::bigint >= 16384 AND indrelid::regclass::text NOT LIKE 'pg_toast%' LOOP
                    EXECUTE format('DROP INDEX %s', each.i);
                END LOOP;
            END $$
            """;

    private static final KeyedRows NOTHING = new KeyedRows(Map.of(), Map.of());

    @TempDir
    private Path state;

    private record Case(KeyedRows fork, KeyedRows loser, KeyedRows winner) {}

    /** Returns the first seed of each pair of servers. */
    static LongStream pairs() {
        return LongStream.iterate(FIRST, first -> first < end(), first -> first + SCHEMAS);
    }

    private static long end() {
        return FIRST + Long.getLong("muster.splits.runs", SCHEMAS);
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void salvageAndConflicts_haveEveryRowOfBothSides(long first) throws Exception {
        String winnerName = first / SCHEMAS % 2 == 0 ? "p2" : "p1";
        Map<String, RandomSchema> schemas = new LinkedHashMap<>();
        for (long seed = first; seed < Math.min(end(), first + SCHEMAS); seed++) {
            schemas.put("seed%d".formatted(seed), new RandomSchema(seed));
        }
        try (TestPair pair = TestPair.start()) {
            TestServer winner = pair.server(winnerName);
            TestServer loser = pair.other(winner);
            Map<String, KeyedRows> forks = new LinkedHashMap<>();
            for (Map.Entry<String, RandomSchema> schema : schemas.entrySet()) {
                pair.first().sql("CREATE DATABASE " + schema.getKey());
                try (Connection connection = pair.first().connect(schema.getKey())) {
                    for (String definition : schema.getValue().definitions()) {
                        execute(connection, definition);
                    }
                    schema.getValue().baseRows().forEach(row -> attempt(connection, List.of(row), NOTHING));
                    forks.put(schema.getKey(), KeyedRows.read(connection));
                }
            }
            pair.awaitStream();
            pair.cut();
            pair.promote();
            Map<String, Case> cases = new LinkedHashMap<>();
            for (Map.Entry<String, RandomSchema> schema : schemas.entrySet()) {
                KeyedRows fork = Objects.requireNonNull(forks.get(schema.getKey()));
                Set<List<String>> deleted = new HashSet<>();
                KeyedRows lost = write(loser, schema.getKey(), schema.getValue(), fork, deleted);
                KeyedRows kept = write(winner, schema.getKey(), schema.getValue(), fork, new HashSet<>());
                // If both servers deleted a row, one that the loser inserted later under its key is a new one.
                deleted.retainAll(fork.missingIn(kept));
                cases.put(schema.getKey(), new Case(fork.without(deleted), lost, kept));
            }

            SalvageReport report;
            ServerPair primaries = pair.splitBrain().find().orElseThrow().from(loser.name());
            try (SplitBrainSurvey survey = SplitBrainSurvey.open(primaries, _ -> {})) {
                report = SalvageFolder.write(
                        survey, winnerName, AcknowledgementLookup.NOBODY, List.of(), state.resolve("salvage"));
            }

            List<String> faults = new ArrayList<>();
            try (WinnerCopies copies = WinnerCopies.of(winner, cases.keySet())) {
                for (Map.Entry<String, Case> each : cases.entrySet()) {
                    for (TestServer server : copies.servers()) {
                        faultsOf(each.getKey(), each.getValue(), server, report)
                                .forEach(fault ->
                                        faults.add("%s on %s: %s".formatted(each.getKey(), server.name(), fault)));
                    }
                    faultsOf(each.getKey(), each.getValue(), winner, report)
                            .forEach(fault -> faults.add(each.getKey() + ": " + fault));
                }
            }
            assertThat(faults).isEmpty();
            assertThat(report.rows()).isGreaterThan(10L * schemas.size());
        }
    }

    /** @param deleted receives the rows of the fork that were deleted, even if their keys were inserted again */
    private static KeyedRows write(
            TestServer server, String database, RandomSchema schema, KeyedRows fork, Set<List<String>> deleted)
            throws SQLException {
        try (Connection connection = server.connect(database)) {
            for (int i = 0; i < TRANSACTIONS; i++) {
                deleted.addAll(attempt(connection, schema.transaction(), fork));
            }
            return KeyedRows.read(connection);
        }
    }

    private static List<String> faultsOf(String database, Case rows, TestServer winner, SalvageReport report)
            throws SQLException {
        List<String> faults = new ArrayList<>();
        Path folder = Path.of(report.folder(), database);
        faults.addAll(apply(winner, database, folder.resolve("salvage.sql")));
        try (Connection connection = winner.connect(database)) {
            KeyedRows.read(connection).faultsAfterSalvage(rows.fork(), rows.loser(), rows.winner()).stream()
                    .map(fault -> "after salvage.sql: " + fault)
                    .forEach(faults::add);
            execute(connection, UNCONSTRAINED);
        }
        if (faults.isEmpty()) {
            faults.addAll(apply(winner, database, folder.resolve("conflicts.sql")));
            try (Connection connection = winner.connect(database)) {
                KeyedRows.read(connection).faultsAfterConflicts(rows.fork(), rows.loser(), rows.winner()).stream()
                        .map(fault -> "after conflicts.sql: " + fault)
                        .forEach(faults::add);
            }
        }
        Set<String> named = report.lost().stream()
                .filter(each -> each.database().equals(database))
                .map(each -> ComparedTable.quote(each.name().substring("public.".length())))
                .collect(Collectors.toSet());
        faults.addAll(faultsOfNames(rows, named));
        return faults;
    }

    /**
     * Checks which tables without a key are named as lost. An equal table is lost only if both sides changed it. One that differs may be named although
     * the loser has the rows of the fork, because its log has writes that changed nothing.
     */
    private static List<String> faultsOfNames(Case rows, Set<String> named) {
        List<String> faults = new ArrayList<>();
        Set<String> tables = new TreeSet<>(rows.fork().keyless().keySet());
        tables.addAll(rows.loser().keyless().keySet());
        tables.addAll(rows.winner().keyless().keySet());
        for (String table : tables) {
            List<String> lost = rows.loser().keyless().getOrDefault(table, List.of());
            boolean differs = !lost.equals(rows.winner().keyless().getOrDefault(table, List.of()));
            boolean changed = !lost.equals(rows.fork().keyless().getOrDefault(table, List.of()));
            boolean isNamed = named.contains(quoted(table));
            if (differs ? changed && !isNamed : isNamed != (changed && !lost.isEmpty())) {
                faults.add("%s without a key: changed %s, differs %s, named as lost %s"
                        .formatted(table, changed, differs, isNamed));
            }
        }
        return faults;
    }

    private static String quoted(String name) {
        return name.startsWith("\"") ? name : ComparedTable.quote(name);
    }

    private static List<String> apply(TestServer winner, String database, Path file) {
        Programs.Ended ended = Programs.attempt(
                "psql", "-X", "-q", "-d", winner.conninfo("muster") + " dbname=" + database, "-f", file.toString());
        return ended.exit() == 0
                ? List.of()
                : List.of("%s: exit %d: %s".formatted(file.getFileName(), ended.exit(), ended.err()));
    }

    /**
     * Executes statements in one transaction. Many violate a constraint, as those of real clients do.
     *
     * @return the rows of the fork that the transaction deleted, or that were deleted before
     */
    private static Set<List<String>> attempt(Connection connection, List<String> statements, KeyedRows fork) {
        Set<List<String>> deleted = new HashSet<>();
        try {
            execute(connection, "BEGIN");
            try {
                for (String statement : statements) {
                    execute(connection, statement);
                    if (!statement.startsWith("INSERT")) {
                        deleted.addAll(fork.missingIn(KeyedRows.read(connection)));
                    }
                }
                execute(connection, "COMMIT");
                return deleted;
            } catch (SQLException e) {
                if (!String.valueOf(e.getSQLState()).matches("2[23].*|27000|0A000|55006")) {
                    throw new AssertionError(statements.toString(), e);
                }
                execute(connection, "ROLLBACK");
                return Set.of();
            }
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
