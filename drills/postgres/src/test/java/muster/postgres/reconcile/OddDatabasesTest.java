package muster.postgres.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import muster.postgres.connection.SingleRowQuery;
import muster.postgres.reconcile.standby.StandbyVerification;
import muster.postgres.reconcile.survey.Unsalvageable;
import muster.postgres.reconcile.table.ComparedTable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A database with an unusual name, encoding or setting is salvaged like any other. One that cannot be read blocks no others. */
@Tag("servers")
class OddDatabasesTest {

    private static final List<String> NAMES =
            List.of("a/b", "a+b", "a%2Bb", "a b", "it's", "say \"hi\"", "q?x=1&y#z", "größe", "..", "Upper");

    @TempDir
    private Path state;

    @Test
    void unusualDatabases_areSalvagedAndBlockNoOthers() throws Exception {
        try (TestPair pair = TestPair.start()) {
            for (String name : NAMES) {
                create(pair, name, "");
            }
            create(pair, "latin", "ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0");
            create(pair, "bytes", "ENCODING 'SQL_ASCII' LOCALE 'C' TEMPLATE template0");
            create(pair, "marked", "IS_TEMPLATE true");
            create(pair, "closed", "");
            create(pair, "dropped", "");
            for (String setting : List.of(
                    "statement_timeout = 1",
                    "lock_timeout = 1",
                    "idle_in_transaction_session_timeout = 1",
                    "idle_session_timeout = 1000",
                    "default_transaction_read_only = on",
                    "search_path = nowhere",
                    "row_security = off",
                    "DateStyle = 'SQL, DMY'",
                    "bytea_output = escape",
                    "extra_float_digits = -15")) {
                pair.first()
                        .sql(
                                "ALTER DATABASE \"Upper\" SET " + setting,
                                "ALTER ROLE muster IN DATABASE \"a b\" SET " + setting);
            }
            pair.first().sql("DROP DATABASE postgres", "CREATE ROLE other");
            pair.awaitStream();
            pair.cut();
            pair.promote();
            List<String> all = new ArrayList<>(NAMES);
            all.addAll(List.of("latin", "bytes", "marked", "closed", "dropped"));
            for (String name : all) {
                run(pair.first(), name, "INSERT INTO t VALUES (2, 1.1, '2026-02-01', '\\xff00', 'é')");
            }
            run(
                    pair.first(),
                    "bytes",
                    "INSERT INTO t VALUES (3, 0, NULL, NULL, E'\\xE9''\\\\x'), (4, 0, NULL, NULL, 'é')");
            run(pair.first(), "muster", "ALTER DATABASE closed ALLOW_CONNECTIONS false");
            run(pair.second(), "muster", "DROP DATABASE dropped");
            for (TestServer server : List.of(pair.first(), pair.second())) {
                server.stop("fast");
                server.start("-c", "max_connections=" + (all.size() - 2));
            }
            run(pair.first(), "muster", "ALTER ROLE muster SET role = other");
            assertThat(pair.splitBrain().inspect(_ -> {}).orElseThrow().tables())
                    .hasSize(all.size() - 2);
            run(pair.first(), "muster", "ALTER ROLE muster RESET role");

            try (StepJournal journal = pair.begin(state, "p2")) {
                List<Unsalvageable> lost = new ArrayList<>();
                StandbyVerification verification =
                        ReconciliationTest.reconciliation(pair, lost::addAll).run(journal);
                assertThat(verification.holds()).as(verification.toString()).isTrue();
                assertThat(lost)
                        .extracting(Unsalvageable::sentence)
                        .contains(
                                "database that was not compared: closed: all of it: p1: it allows no connections, 1 changed rows in 1 transactions; p2: unchanged",
                                "database that was not compared: dropped: all of it: p1: 1 changed rows in 1 transactions; p2: no such database");
                all.removeAll(List.of("closed", "dropped"));
                try (var folders =
                        Files.list(Path.of(journal.salvage().orElseThrow().folder()))) {
                    for (Path folder : folders.filter(Files::isDirectory).toList()) {
                        apply(pair, folder);
                    }
                }
            }
            for (String name : all) {
                assertThat(ask(pair.second(), name, "SELECT concat_ws(' ', f, d, b, v) FROM t WHERE id = 2"))
                        .as(name)
                        .isEqualTo("1.1 2026-02-01 \\xff00 é");
            }
            assertThat(
                            ask(
                                    pair.second(),
                                    "bytes",
                                    "SELECT string_agg(encode(convert_to(v, 'SQL_ASCII'), 'hex'), ' ' ORDER BY id) FROM t WHERE id > 2"))
                    .isEqualTo("e9275c78 c3a9");
        }
    }

    private static void create(TestPair pair, String name, String options) throws SQLException {
        run(pair.first(), "muster", "CREATE DATABASE %s %s".formatted(ComparedTable.quote(name), options));
        run(
                pair.first(),
                name,
                "CREATE TABLE t (id int PRIMARY KEY, f float8, d date, b bytea, v text)",
                "INSERT INTO t VALUES (1, 0.1, '2026-01-02', '\\x00', 'both')");
    }

    private static void apply(TestPair pair, Path folder) throws Exception {
        String name = URLDecoder.decode(folder.getFileName().toString().replace("+", "%2B"), StandardCharsets.UTF_8);
        Programs.run(
                "psql",
                "-X",
                "-d",
                "postgresql://muster@127.0.0.1:%d/%s"
                        .formatted(
                                pair.second().port(),
                                URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20")),
                "-f",
                folder.resolve("salvage.sql").toString());
    }

    private static Connection connect(TestServer server, String database) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("user", "muster");
        properties.setProperty(
                "options",
                "-c role=none -c statement_timeout=0 -c lock_timeout=0 -c idle_session_timeout=0 -c default_transaction_read_only=off"
                        + " -c search_path=public -c datestyle=ISO -c bytea_output=hex -c extra_float_digits=1");
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:%d/%s"
                        .formatted(server.port(), URLEncoder.encode(database, StandardCharsets.UTF_8)),
                properties);
    }

    private static void run(TestServer server, String database, String... statements) throws SQLException {
        try (Connection connection = connect(server, database);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private static String ask(TestServer server, String database, String query) throws SQLException {
        try (Connection connection = connect(server, database);
                Statement statement = connection.createStatement();
                ResultSet row = SingleRowQuery.one(statement, query)) {
            return row.getString(1);
        }
    }
}
