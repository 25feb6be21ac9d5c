package muster.postgres.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.engine.command.ShellCommand;
import muster.engine.member.Member;
import muster.postgres.PostgresServers;
import muster.postgres.PostgresStore;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.status.PostgresFinding.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Types the steps for replay, failover and refused writes, in the states that print them. */
@Tag("servers")
class NextStepsTest {

    private static Connection connect(Member server, String parameters) throws SQLException {
        return DriverManager.getConnection("jdbc:%s?%s".formatted(server.client(), parameters));
    }

    @ParameterizedTest
    @MethodSource("muster.postgres.NewerServers#andInstalled")
    @Cures(Kind.REPLAY_PAUSED)
    void pausedReplay_isResumedOnlyIfThatIsHarmless(Path programs) throws Exception {
        try (TypedSteps cluster = new TypedSteps(PostgresServers.start(programs, 2))) {
            cluster.servers.sql("p2", "SELECT pg_wal_replay_pause()");
            cluster.solve(Kind.REPLAY_PAUSED, "p2 has paused");

            cluster.servers.sql("p1", "ALTER SYSTEM SET max_locks_per_transaction = 200");
            cluster.restartWith("p1", "max_connections = 150");
            cluster.step(Kind.REPLAY_PAUSED, "max_connections is 100, and the primary's WAL needs 150");
            // The standby must still get past the higher value.
            cluster.restartWith("p1", "max_connections = 100");
            cluster.solve(Kind.REPLAY_PAUSED, "needs 150");

            cluster.restartWith("p2", "recovery_target_name = 'here'");
            cluster.servers.sql("p1", "SELECT pg_create_restore_point('here')");
            cluster.servers.sql("p1", "CREATE TABLE later ()");
            cluster.cureByLastResort(Kind.REPLAY_PAUSED, "resuming promotes it", "here");
            cluster.awaitHealthy();
        }
    }

    @Test
    @Cures({Kind.READ_ONLY, Kind.NO_CONNECTION, Kind.COMMITS_WAIT})
    void refusedWrites_areAcceptedAfterTheStep() throws Exception {
        try (TypedSteps cluster = new TypedSteps(PostgresServers.start(3))) {
            cluster.restartWith("p1", "max_connections = 8");
            Member primary = cluster.servers.member("p1");
            cluster.set("p1", "default_transaction_read_only = on");
            assertThat(cluster.await(status -> assertThat(status.summary()).startsWith("READ-ONLY"))
                            .exit())
                    .isOne();
            cluster.solve(Kind.READ_ONLY, "refuses writes");
            cluster.servers.sql("p1", "ALTER DATABASE muster SET default_transaction_read_only = on");
            cluster.solve(Kind.READ_ONLY, "for the database muster");

            List<Connection> sessions = new ArrayList<>();
            assertThatThrownBy(() -> {
                        while (true) {
                            sessions.add(connect(primary, "user=muster"));
                        }
                    })
                    .hasMessageContaining("too many clients");
            cluster.solve(Kind.NO_CONNECTION, "5 of 5");
            for (Connection session : sessions) {
                session.close();
            }
            sessions.clear();
            cluster.await(
                    status -> assertThat(status.servers().getFirst().clients()).isZero());
            for (int i = 0; i < 5; i++) {
                sessions.add(cluster.session("p1", "BEGIN"));
            }
            cluster.cureByLastResort(Kind.NO_CONNECTION, "5 of 5", "idle in transaction");
            for (Connection session : sessions) {
                session.close();
            }

            cluster.set("p1", "synchronous_standby_names = 'ANY 1 (p2, p3)'");
            cluster.await(
                    status -> assertThat(status.tolerates()).contains("any 1 of p2, p3", "the one with the most WAL"));
            try (PostgresStore store = new PostgresStore(cluster.servers.members(), PostgresAccess.lab())) {
                assertThat(store.failoverGuarantee(Duration.ofSeconds(30)))
                        .get()
                        .asString()
                        .contains("any 1 of p2, p3");
            }
            cluster.set("p1", "synchronous_standby_names = 'ANY 3 (p2, p3, gone)'");
            cluster.cureByLastResort(Kind.COMMITS_WAIT, "needs 3 synchronous standbys, and has 2", "quorum");
            assertThat(cluster.servers.sql("p1", "SHOW synchronous_standby_names"))
                    .isEqualTo("ANY 2 (p2, p3, gone)");
            cluster.set("p1", "synchronous_standby_names = 'gone'");
            cluster.solve(Kind.COMMITS_WAIT, "p3 streams under the name p3, which the setting does not have");
            assertThat(cluster.servers.sql("p1", "SHOW synchronous_standby_names"))
                    .isEqualTo("FIRST 1 (gone, \"p2\", \"p3\")");
            assertThat(cluster.servers.sql("p1", "CREATE TABLE written ()")).isEmpty();
        }
    }

    @Test
    @Cures({Kind.NO_PRIMARY, Kind.ZOMBIE_STANDBY, Kind.SLOT})
    void failover_isGuidedToOnePrimaryThatAllFollow() throws Exception {
        try (TypedSteps cluster = new TypedSteps(PostgresServers.start(3))) {
            PostgresServers servers = cluster.servers;
            cluster.stop("p1");
            cluster.solve(Kind.NO_PRIMARY, "p1 may be the primary");

            cluster.stop("p1");
            List<Member> standbys = servers.members().subList(1, 3);
            TypedSteps.await(
                    standbys,
                    PostgresAccess.lab(),
                    status -> assertThat(status.next())
                            .as("their upstream server may still be a primary")
                            .singleElement()
                            .asString()
                            .startsWith("muster status"));
            cluster.set("p2", "primary_conninfo = ''");
            cluster.set("p3", "primary_conninfo = ''");
            cluster.asked = standbys;
            String promote = cluster.check(Kind.NO_PRIMARY, "p2 has the most WAL", "LOG");
            cluster.type(promote + " && " + promote);
            cluster.awaitGone(Kind.NO_PRIMARY, "");
            cluster.asked = servers.members();

            cluster.set(
                    "p3",
                    "primary_conninfo = 'host=127.0.0.1 port=%d user=muster password=secret application_name=own'"
                            .formatted(servers.member("p1").client().getPort()));
            String follow = cluster.step(Kind.ZOMBIE_STANDBY, "its upstream server does not answer");
            assertThat(follow).doesNotContain("secret");
            cluster.type(follow);
            cluster.cure(Kind.SLOT, "p3 asks p2");
            cluster.await(status -> assertThat(status.summary()).endsWith("1 of 2 standbys follow"));
            assertThat(servers.sql("p3", "SHOW primary_conninfo")).contains("password=secret application_name=own");

            String start = cluster.step(Kind.SERVER_DOWN, "p1");
            assertThat(start).startsWith("create the empty file standby.signal");
            cluster.type("touch "
                    + ShellCommand.quote(
                            servers.data("p1").resolve("standby.signal").toString()));
            cluster.type(start.substring(start.indexOf("then: ") + "then: ".length()));
            cluster.solve(Kind.ZOMBIE_STANDBY, "primary_conninfo is empty");

            servers.sql("p3", "SELECT pg_promote()");
            cluster.type(cluster.step(Kind.SPLIT_BRAIN, "both accept writes"));
            cluster.step(Kind.SPLIT_BRAIN, "(read-only)");
        }
    }

    @Test
    @Cures({Kind.LOGIN_REFUSED, Kind.NOT_ASKED})
    void missingRightsAndDeadSlots_areMendedByTheStep() throws Exception {
        try (TypedSteps cluster =
                new TypedSteps(PostgresServers.start(1, "wal_level=logical", "max_slot_wal_keep_size=1MB"))) {
            PostgresServers servers = cluster.servers;
            servers.sql("p1", "CREATE ROLE postgres SUPERUSER LOGIN");
            servers.sql("p1", "CREATE ROLE \"Ann B\" LOGIN");
            servers.sql("p1", "ALTER ROLE \"Ann B\" SET default_transaction_read_only = on");
            cluster.access = new PostgresAccess("Ann B", null);
            cluster.cure(Kind.LOGIN_REFUSED, "the login fails");
            cluster.cure(Kind.NOT_ASKED, "pg_monitor");
            servers.sql("p1", "CREATE SEQUENCE hidden");
            cluster.await(status -> {
                assertThat(status.findings()).isEmpty();
                assertThat(status.exit()).isZero();
                assertThat(status.notChecked())
                        .containsExactlyInAnyOrder("backups", "free space", "sequences", "configuration files");
            });

            servers.sql("p1", "SELECT pg_create_physical_replication_slot('old', true)");
            for (int i = 0; i < 3; i++) {
                servers.sql("p1", "SELECT pg_logical_emit_message(false, 'test', 'x'), pg_switch_wal()");
            }
            servers.sql("p1", "CHECKPOINT");
            cluster.cureByLastResort(Kind.SLOT, "has lost its WAL", "lost");
        }
    }

    @Test
    @Cures(Kind.NOT_ARCHIVED)
    void receiversOfWal_areNamedAsWhatTheyAre() throws Exception {
        try (TypedSteps cluster = new TypedSteps(
                        PostgresServers.start(2, "wal_level=logical", "archive_mode=on", "archive_command=false"));
                PostgresServers other = PostgresServers.start(1)) {
            PostgresServers servers = cluster.servers;
            servers.sql("p1", "CREATE TABLE t (id int PRIMARY KEY); CREATE PUBLICATION p FOR ALL TABLES");
            servers.sql("p1", "SELECT pg_switch_wal()");
            cluster.readCause(Kind.NOT_ARCHIVED, "that it cannot archive", "archive command failed");
            cluster.set("p1", "archive_command = 'cp %p ../%f'");
            cluster.awaitGone(Kind.NOT_ARCHIVED, "");

            cluster.set("p2", "primary_conninfo = ''");
            cluster.set("p2", "restore_command = 'cp ../%f %p'");
            cluster.await(status -> {
                assertThat(status.summary()).isEqualTo("healthy, 1 of 1 standby follows");
                assertThat(status.streams()).contains("p2 from the WAL archive");
                assertThat(status.tolerates()).contains("not archived yet");
            });

            Member primary = servers.member("p1");
            String login = "host=127.0.0.1 port=%d user=muster dbname=muster"
                    .formatted(primary.client().getPort());
            other.sql("p1", "CREATE TABLE t (id int PRIMARY KEY)");
            other.sql("p1", "CREATE SUBSCRIPTION s CONNECTION '%s' PUBLICATION p".formatted(login));
            // It ends with its server.
            cluster.type(
                    "cd %s; mkdir wal; pg_receivewal -n --synchronous -D wal -d '%s application_name=backup' >/dev/null 2>&1 &"
                            .formatted(ShellCommand.quote(servers.data("").toString()), login));
            cluster.set("p1", "synchronous_standby_names = 'backup'");
            Member subscriber = new Member("new", "new", other.member("p1").client());
            TypedSteps.await(List.of(primary, subscriber), PostgresAccess.lab(), status -> {
                assertThat(status.findings()).extracting(PostgresFinding::kind).containsExactly(Kind.SUBSCRIBER);
                assertThat(status.commits()).contains("wait for backup");
                assertThat(status.servers().getLast().state()).isEqualTo("subscriber");
                assertThat(status.tolerates())
                        .contains("backup, which only stores WAL", "the logical subscriber s", "cannot be promoted");
            });
        }
    }

    @Test
    void manager_isKnownByWhatItDoesAndGetsItsOwnSteps() throws Exception {
        try (TypedSteps cluster = new TypedSteps(PostgresServers.start(2))) {
            Member standby = cluster.servers.member("p2");
            PostgresAccess access = PostgresAccess.lab();
            try (Connection _ = connect(standby, "user=muster&ApplicationName=Patroni%20ctl")) {
                assertThat(ServerManager.find(
                                standby, access, new ServerManager.Processes("bash", List.of("patroni", "vim"))))
                        .as("a client, and the Patroni of another server")
                        .isEmpty();
            }
            assertThat(ServerManager.find(standby, access, new ServerManager.Processes("supervisord", List.of())))
                    .map(ServerManager::title)
                    .contains("supervisord");
            assertThat(ServerManager.find(standby, access, new ServerManager.Processes("", List.of("pacemakerd"))))
                    .map(ServerManager::kind)
                    .contains(ServerManager.Kind.PACEMAKER);
            try (Connection _ = connect(standby, "user=muster&ApplicationName=repmgr")) {
                cluster.stop("p1");
                assertThat(cluster.step(Kind.NO_PRIMARY, "promote none by hand"))
                        .isEqualTo("repmgr cluster show");
            }
        }
    }
}
