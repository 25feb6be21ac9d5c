package muster.postgres.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.reconcile.survey.CommitAccount;
import muster.postgres.reconcile.survey.SplitBrain;
import muster.postgres.reconcile.survey.SplitBrainReport;
import muster.postgres.reconcile.table.RowChange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The WAL of every supported version shows the same transactions and rows. */
@Tag("servers")
class WalVersionsTest {

    @TempDir
    private Path folder;

    /** @param programs the folder of the version's programs */
    @ParameterizedTest
    @MethodSource("muster.postgres.NewerServers#andInstalled")
    void everyTransaction_isReadFromTheWal(Path programs) throws Exception {
        try (TestServer loser = new TestServer("p1", Files.createDirectory(folder.resolve("p1")), programs);
                TestServer winner = new TestServer("p2", Files.createDirectory(folder.resolve("p2")), programs)) {
            start(loser, winner, programs);
            loser.sql(
                    "COPY t FROM PROGRAM 'seq 101 120'",
                    "UPDATE t SET id = id + 1000 WHERE id = 101",
                    "DELETE FROM t WHERE id = 1",
                    "TRUNCATE emptied",
                    "BEGIN; INSERT INTO t VALUES (201), (202); DROP TABLE gone; PREPARE TRANSACTION 'done'",
                    "COMMIT PREPARED 'done'",
                    "BEGIN; DROP TABLE kept; INSERT INTO t VALUES (203); PREPARE TRANSACTION 'undone'",
                    "ROLLBACK PREPARED 'undone'",
                    "BEGIN; SAVEPOINT s; INSERT INTO t VALUES (301), (302); RELEASE s; PREPARE TRANSACTION 'open'");
            winner.sql("INSERT INTO t VALUES (401)");

            SplitBrainReport report = new SplitBrain(
                            List.of(loser.member(), winner.member()), new PostgresAccess("muster", null))
                    .inspect(_ -> {})
                    .orElseThrow();

            SplitBrainReport.Side side = report.sides().getFirst();
            assertThat(side.transactions()).isEqualTo(5);
            assertThat(side.commits()).isEqualTo(new CommitAccount(4, 1, 0, 0, 0));
            assertThat(report.unsalvageable())
                    .extracting(each -> each.kind() + " " + each.name())
                    .contains("PREPARED_TRANSACTION open")
                    .noneMatch(each -> each.startsWith("UNREADABLE_LOG"));
            assertThat(report.tables().stream()
                            .filter(table -> table.table().equals("public.t"))
                            .flatMap(table -> table.rows().stream())
                            .collect(Collectors.toMap(SplitBrainReport.Count::change, SplitBrainReport.Count::rows)))
                    .isEqualTo(Map.of(RowChange.ONLY_HERE, 22L, RowChange.DELETED_HERE, 1L, RowChange.ONLY_THERE, 1L));
        }
    }

    private static void start(TestServer loser, TestServer winner, Path programs) throws SQLException {
        Programs.run(
                programs.resolve("initdb").toString(),
                "-D",
                loser.data().toString(),
                "-U",
                "muster",
                "-A",
                "trust",
                "-E",
                "UTF8",
                "--locale=C.UTF-8",
                "-N");
        loser.configure(List.of());
        loser.start();
        try (Connection connection = loser.connect("template1");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE muster");
        }
        loser.sql(
                "CREATE TABLE t (id int PRIMARY KEY)",
                "INSERT INTO t VALUES (1), (2)",
                "CREATE TABLE emptied AS SELECT 1 AS id",
                "CREATE TABLE gone AS SELECT 1 AS id",
                "CREATE TABLE kept AS SELECT 1 AS id");
        loser.stop("fast");
        TestPair.copy(loser.data(), winner.data());
        winner.configure(List.of());
        winner.follow(loser);
        loser.start();
        winner.start();
        winner.sql("SELECT pg_promote(true)");
    }
}
