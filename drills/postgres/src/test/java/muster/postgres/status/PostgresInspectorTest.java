package muster.postgres.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.command.ShellCommand;
import muster.engine.json.Json;
import muster.engine.member.Member;
import muster.engine.run.monitor.Endpoints;
import muster.postgres.PostgresServers;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.connection.RetentionSettings;
import org.assertj.core.api.ThrowingConsumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The status of real servers through a series of failures. */
@Tag("servers")
final class PostgresInspectorTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration DEADLINE = Duration.ofSeconds(2);

    private static PostgresInspector inspector(List<Member> members) {
        return new PostgresInspector(
                new Endpoints("lab", members, null),
                PostgresAccess.lab(),
                RetentionSettings.BY_HAND,
                OperatorCommands.lab(ShellCommand.of("muster", "lab", "up"), () -> true),
                ServerShells.NONE);
    }

    private static void await(PostgresInspector inspector, ThrowingConsumer<PostgresStatus> wanted) {
        Awaitility.await().atMost(LIMIT).untilAsserted(() -> wanted.accept(inspector.inspect(DEADLINE)));
    }

    private static List<PostgresFinding.Kind> kinds(PostgresStatus status) {
        return status.findings().stream().map(PostgresFinding::kind).toList();
    }

    private static String describe(PostgresStatus status, PostgresFinding.Kind kind) {
        return status.findings().stream()
                .filter(finding -> finding.kind() == kind)
                .map(PostgresFinding::message)
                .findFirst()
                .orElse("");
    }

    @ParameterizedTest
    @MethodSource("muster.postgres.NewerServers#andInstalled")
    void status_reportsStoppedStandbySplitBrainAndWrongBranch(Path programs) throws Exception {
        try (PostgresServers servers = PostgresServers.start(programs, 2);
                PostgresInspector inspector = inspector(servers.members())) {
            await(inspector, status -> {
                assertThat(status.findings()).isEmpty();
                assertThat(status.exit()).isZero();
                assertThat(status.summary()).isEqualTo("healthy, 1 of 1 standby follows");
                assertThat(status.primary()).isEqualTo("p1");
                assertThat(status.streams()).startsWith("p2 from p1 by slot p2, received 0/");
                assertThat(status.servers().getLast().lagBytes()).isZero();
                assertThat(status.servers().getLast().sync()).isEqualTo("async");
                assertThat(status.servers().getFirst().slots()).containsExactly("p2 (in use, WAL reserved)");
                assertThat(status.tolerates()).contains("if p2 is promoted by hand", "can lose");
            });
            assertThat(Json.writeIndented(inspector.inspect(DEADLINE))).contains("\"primary\" : \"p1\"");

            servers.sql("p1", "CREATE ROLE stranger LOGIN REPLICATION");
            Endpoints endpoints = new Endpoints("servers", servers.members(), null);
            try (PostgresInspector blind = new PostgresInspector(endpoints, new PostgresAccess("stranger", null))) {
                await(blind, status -> {
                    assertThat(describe(status, PostgresFinding.Kind.NOT_ASKED))
                            .isEqualTo(
                                    "role stranger is not a member of pg_monitor: p1, p2 hide their replication status from it");
                    assertThat(status.next())
                            .containsExactly("psql %s -c 'GRANT pg_monitor TO stranger'"
                                    .formatted(servers.member("p1")
                                            .client()
                                            .toString()
                                            .replace("//", "//muster@")));
                    assertThat(status.exit()).isEqualTo(2);
                });
            }

            servers.stop("p2");
            await(inspector, status -> {
                assertThat(kinds(status)).containsExactly(PostgresFinding.Kind.SERVER_DOWN);
                assertThat(status.exit()).isOne();
                assertThat(status.tolerates()).isEqualTo("no loss: no standby follows p1");
                assertThat(status.next()).containsExactly("muster heal");
            });

            Files.writeString(servers.data("p2").resolve("postgresql.auto.conf"), "primary_conninfo = ''\n");
            servers.start("p2");
            servers.awaitAnswer("p2");
            await(inspector, status -> {
                assertThat(kinds(status)).containsExactly(PostgresFinding.Kind.ZOMBIE_STANDBY);
                assertThat(describe(status, PostgresFinding.Kind.ZOMBIE_STANDBY))
                        .contains("p2", "does not stream");
            });

            servers.sql("p2", "SELECT pg_promote()");
            servers.sql("p1", "CREATE TABLE only_here AS SELECT generate_series(1, 1000) AS id");
            await(inspector, status -> {
                assertThat(kinds(status)).containsExactly(PostgresFinding.Kind.SPLIT_BRAIN);
                assertThat(status.primary()).isNull();
                assertThat(status.summary()).isEqualTo("SPLIT BRAIN");
                assertThat(status.fork()).startsWith("timeline 2 left timeline 1 at 0/");
                assertThat(describe(status, PostgresFinding.Kind.SPLIT_BRAIN))
                        .contains("p1 on timeline 1 and p2 on timeline 2 both accept writes since 0/");
                assertThat(status.servers())
                        .allSatisfy(row -> assertThat(row.pastForkBytes()).isPositive());
                assertThat(status.next()).containsExactly("muster reconcile");
            });

            servers.sql("p2", "SELECT pg_create_physical_replication_slot('p1')");
            servers.stop("p1");
            servers.follow("p1", "p2");
            servers.start("p1");
            servers.awaitAnswer("p1");
            await(inspector, status -> {
                assertThat(status.primary()).isEqualTo("p2");
                assertThat(describe(status, PostgresFinding.Kind.DIVERGED_STANDBY))
                        .startsWith("p1 has ")
                        .contains("of WAL past 0/", "which the primary p2 does not have");
                assertThat(status.servers().getFirst().lagBytes()).isNull();
                assertThat(status.servers().getFirst().pastForkBytes()).isPositive();
                assertThat(status.exit()).isOne();
            });
        }
    }

    @Test
    void status_reportsMissingSlotsWaitingCommitsAndNoRewind() throws Exception {
        try (PostgresServers servers = PostgresServers.start(2, "wal_log_hints=off", "full_page_writes=off");
                PostgresInspector inspector = inspector(servers.members())) {
            await(inspector, status -> {
                assertThat(kinds(status)).containsExactly(PostgresFinding.Kind.NO_REWIND);
                assertThat(describe(status, PostgresFinding.Kind.NO_REWIND))
                        .contains("neither wal_log_hints nor data checksums", "full_page_writes is off");
                assertThat(status.exit()).isZero();
            });
            servers.stop("p2");
            servers.sql("p1", "SELECT pg_drop_replication_slot('p2')");
            servers.start("p2");
            servers.awaitAnswer("p2");
            await(
                    inspector,
                    status -> assertThat(describe(status, PostgresFinding.Kind.SLOT))
                            .isEqualTo("p2 asks p1 for the slot p2, and there is none"));

            servers.sql("p1", "ALTER SYSTEM SET synchronous_standby_names = 'p2'");
            servers.sql("p1", "SELECT pg_reload_conf()");
            await(
                    inspector,
                    status -> assertThat(describe(status, PostgresFinding.Kind.COMMITS_WAIT))
                            .startsWith("every commit at p1 will wait: no synchronous standby is connected"));
            Thread waiting = Thread.ofVirtual()
                    .start(() -> assertThatThrownBy(() -> servers.sql("p1", "CREATE TABLE waits (id integer)")));
            await(
                    inspector,
                    status -> assertThat(describe(status, PostgresFinding.Kind.COMMITS_WAIT))
                            .startsWith("1 commit waits at p1, the longest for ")
                            .contains(
                                    "for a standby that is not connected under its name (synchronous_standby_names is p2)"));
            waiting.interrupt();
        }
    }

    @Test
    void status_reportsDifferentClustersAndWrongPasswords() throws Exception {
        try (PostgresServers ours = PostgresServers.start(1);
                PostgresServers strange = PostgresServers.start(1)) {
            Member other = new Member("p2", "local", strange.member("p1").client());
            try (PostgresInspector inspector = inspector(List.of(ours.member("p1"), other))) {
                await(inspector, status -> {
                    assertThat(kinds(status)).contains(PostgresFinding.Kind.DIFFERENT_CLUSTERS);
                    assertThat(kinds(status)).doesNotContain(PostgresFinding.Kind.SPLIT_BRAIN);
                    assertThat(describe(status, PostgresFinding.Kind.DIFFERENT_CLUSTERS))
                            .contains("p1 has 7", "p2 has 7");
                });
            }
            ours.sql("p1", "CREATE ROLE watcher LOGIN REPLICATION PASSWORD 'right'");
            Path hba = ours.data("p1").resolve("pg_hba.conf");
            List<String> lines = Stream.concat(
                            Stream.of("host all watcher all scram-sha-256"), Files.readAllLines(hba).stream())
                    .toList();
            Files.write(hba, lines);
            ours.sql("p1", "SELECT pg_reload_conf()");
            Endpoints endpoints = new Endpoints("servers", ours.members(), null);
            try (PostgresInspector wrong = new PostgresInspector(endpoints, new PostgresAccess("watcher", "wrong"))) {
                await(wrong, status -> {
                    assertThat(describe(status, PostgresFinding.Kind.LOGIN_REFUSED))
                            .startsWith("p1 runs, but the login fails: ")
                            .contains("password authentication failed");
                    assertThat(status.next()).singleElement().asString().contains("PGPASSWORD");
                    assertThat(status.refused()).isTrue();
                    assertThat(status.exit()).isEqualTo(3);
                });
            }
            try (PostgresInspector right = new PostgresInspector(endpoints, new PostgresAccess("watcher", "right"))) {
                assertThat(right.inspect(DEADLINE).primary()).isEqualTo("p1");
            }
        }
    }
}
