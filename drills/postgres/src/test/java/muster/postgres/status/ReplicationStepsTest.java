package muster.postgres.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import muster.engine.member.Member;
import muster.postgres.PostgresServers;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.status.PostgresFinding.Kind;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Types the steps for standbys, slots and subscriptions, in the states that print them. */
@Tag("servers")
class ReplicationStepsTest {

    private static String login(TypedSteps cluster, String server, String role) {
        return "host=127.0.0.1 port=%d user=%s"
                .formatted(cluster.servers.member(server).client().getPort(), role);
    }

    @ParameterizedTest
    @MethodSource("muster.postgres.NewerServers#andInstalled")
    @Cures({Kind.SUBSCRIPTION, Kind.NO_REPLICA_IDENTITY})
    void failingSubscription_keepsItsSlotAndResumes(Path programs) throws Exception {
        try (TypedSteps publisher = new TypedSteps(PostgresServers.start(programs, 1, "wal_level=logical"));
                TypedSteps subscriber = new TypedSteps(PostgresServers.start(programs, 1))) {
            String table =
                    "CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1); CREATE TABLE keyless (n int)";
            publisher.servers.sql("p1", table + "; CREATE PUBLICATION p FOR ALL TABLES");
            publisher.cure(Kind.NO_REPLICA_IDENTITY, "public.keyless");
            publisher.servers.sql("p1", "DELETE FROM keyless");

            subscriber.servers.sql("p1", table);
            subscriber.servers.sql(
                    "p1",
                    "CREATE SUBSCRIPTION s CONNECTION '%s dbname=muster' PUBLICATION p"
                            .formatted(login(publisher, "p1", "muster")));
            Member elsewhere = new Member(
                    "sub",
                    "sub",
                    HostCommands.inDatabase(subscriber.servers.member("p1").client(), "postgres"));
            subscriber.asked = List.of(elsewhere);
            subscriber.readCause(Kind.SUBSCRIPTION, "has not copied the table public.t", "t_pkey");
            subscriber.servers.sql("p1", "DELETE FROM t");
            awaitRows(subscriber, "1");
            subscriber.awaitGone(Kind.SUBSCRIPTION, "");

            subscriber.servers.sql("p1", "INSERT INTO t VALUES (2)");
            publisher.servers.sql("p1", "INSERT INTO t VALUES (2), (3)");
            publisher.writeSegments(3);
            subscriber.readCause(Kind.SUBSCRIPTION, "to apply a change", "(id)=(2)");
            assertThat(publisher.step(Kind.WAL_RETAINED, "may be failing")).doesNotContain("drop");
            TypedSteps.await(List.of(publisher.servers.member("p1"), elsewhere), PostgresAccess.lab(), status -> {
                assertThat(status.findings())
                        .extracting(PostgresFinding::kind)
                        .contains(Kind.SUBSCRIPTION, Kind.WAL_RETAINED);
                assertThat(status.toString()).contains("sub needs it").doesNotContain("pg_drop");
            });
            subscriber.servers.sql("p1", "DELETE FROM t WHERE id = 2");
            awaitRows(subscriber, "3");
            subscriber.awaitGone(Kind.SUBSCRIPTION, "");

            subscriber.servers.sql("p1", "ALTER SUBSCRIPTION s DISABLE");
            subscriber.cure(Kind.SUBSCRIPTION, "is disabled");
            subscriber.awaitHealthy();
        }
    }

    private static void awaitRows(TypedSteps subscriber, String count) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .until(() ->
                        subscriber.servers.sql("p1", "SELECT count(*) FROM t").equals(count));
    }

    @Test
    @Cures({Kind.COMMITS_WAIT, Kind.ZOMBIE_STANDBY, Kind.REPLAY_STALLED, Kind.SERVER_DOWN})
    void standbyWithAWrongNameOrPassword_followsAgain() throws Exception {
        try (TypedSteps cluster =
                new TypedSteps(PostgresServers.start(2, "cluster_name=", "max_standby_streaming_delay=-1"))) {
            cluster.servers.sql(
                    "p1",
                    "CREATE ROLE repl LOGIN REPLICATION PASSWORD 'second'; CREATE ROLE blind LOGIN REPLICATION; CREATE TABLE read ()");
            cluster.type("sed -i '1i host replication repl 127.0.0.1/32 scram-sha-256' %s/pg_hba.conf"
                    .formatted(cluster.data("p1")));
            cluster.servers.sql("p1", "SELECT pg_reload_conf()");
            cluster.awaitHealthy();
            TypedSteps.await(
                    List.of(cluster.servers.member("p2")),
                    new PostgresAccess("blind", null),
                    status -> assertThat(status.findings())
                            .as("a stream that the role cannot see")
                            .extracting(PostgresFinding::kind)
                            .containsExactly(Kind.NOT_ASKED));

            cluster.set("p2", "primary_conninfo = '%s password=first'".formatted(login(cluster, "p1", "repl")));
            cluster.readCause(
                    Kind.ZOMBIE_STANDBY, "the password of its replication role", "password authentication failed");
            cluster.set("p2", "primary_conninfo = '%s password=second'".formatted(login(cluster, "p1", "repl")));
            cluster.awaitGone(Kind.ZOMBIE_STANDBY, "");

            try (Connection _ = cluster.session("p2", "BEGIN", "TABLE read")) {
                cluster.servers.sql("p1", "DROP TABLE read");
                cluster.cureByLastResort(
                        Kind.REPLAY_STALLED, "waits for Lock/relation, held by the session", "TABLE read");
            }

            cluster.servers.signal("p2", "STOP");
            assertThat(cluster.type(cluster.step(Kind.SERVER_DOWN, "frozen"))).containsPattern(" T .*postgres");
            cluster.servers.signal("p2", "CONT");
            cluster.awaitGone(Kind.SERVER_DOWN, "");

            cluster.set("p1", "synchronous_standby_names = 'db2'");
            cluster.await(status -> assertThat(status.tolerates()).contains("commits wait for db2, not for p2"));
            cluster.cure(Kind.COMMITS_WAIT, "is db2); p2 streams under the name walreceiver");
            cluster.await(status -> assertThat(status.commits()).contains("wait for p2"));
            assertThat(cluster.servers.sql("p1", "SHOW synchronous_standby_names"))
                    .isEqualTo("db2");
        }
    }

    @ParameterizedTest
    @MethodSource("muster.postgres.NewerServers#andInstalled")
    @Cures({Kind.FAR_BEHIND, Kind.WAL_RETAINED, Kind.SLOT})
    void slots_areJudgedByTheirBytesAndDroppedOnlyAfterACheck(Path programs) throws Exception {
        try (TypedSteps cluster = new TypedSteps(
                PostgresServers.start(programs, 2, "max_wal_size=32MB", "min_wal_size=32MB", "wal_sender_timeout=0"))) {
            PostgresServers servers = cluster.servers;
            servers.sql("p1", "SELECT pg_create_physical_replication_slot('old', true)");
            String receiver = servers.sql("p2", "SELECT pid FROM pg_stat_wal_receiver");
            cluster.type("kill -STOP " + receiver);
            cluster.writeSegments(4);
            String drop = cluster.check(Kind.WAL_RETAINED, "MB of WAL for the slot old", "physical");
            cluster.type(drop + " && " + drop);
            cluster.awaitGone(Kind.WAL_RETAINED, "old");

            cluster.readCause(Kind.FAR_BEHIND, "MB of WAL for the slot p2", "p2");
            cluster.await(status -> assertThat(status.exit()).isZero());
            // From here on, only the test starts a checkpoint.
            cluster.set("p1", "max_wal_size = '1GB'");
            servers.sql("p1", "CHECKPOINT");
            cluster.set("p1", "max_slot_wal_keep_size = '1MB'");
            cluster.cure(Kind.WAL_RETAINED, "the next checkpoint invalidates it");
            cluster.type("kill -CONT " + receiver);
            cluster.awaitHealthy();
            cluster.set("p1", "max_wal_size = '32MB'");
            cluster.awaitGone(Kind.FAR_BEHIND, "");
            cluster.set("p1", "max_wal_size = '1GB'");
            servers.sql("p1", "CHECKPOINT");

            // The standby gets its WAL without the slot, which loses its own meanwhile.
            cluster.set("p2", "primary_slot_name = ''");
            cluster.set("p1", "max_slot_wal_keep_size = '1MB'");
            cluster.await(status ->
                    assertThat(status.servers().getFirst().slots().getFirst()).contains("not in use"));
            for (int i = 0; i < 3; i++) {
                cluster.writeSegments(1);
                cluster.await(status ->
                        assertThat(status.servers().getLast().lagBytes()).isZero());
            }
            servers.sql("p1", "CHECKPOINT");
            cluster.finding(Kind.SLOT, "no queried server asks for it");
            cluster.set(
                    "p2",
                    "primary_conninfo = 'host=127.0.0.1 port=%d user=unknown'"
                            .formatted(servers.member("p1").client().getPort()));
            cluster.set("p2", "primary_slot_name = 'p2'");
            cluster.cure(Kind.SLOT, "p2 still asks for it");
            cluster.set("p2", "primary_conninfo = '%s'".formatted(login(cluster, "p1", "muster")));
            cluster.awaitHealthy();
        }
    }

    @Test
    @Cures({Kind.SPLIT_BRAIN, Kind.DIVERGED_STANDBY, Kind.DIFFERENT_CLUSTERS})
    void serverWithCommitsOfItsOwn_showsThemBeforeItIsRewound() throws Exception {
        try (TypedSteps cluster = new TypedSteps(PostgresServers.start(3, "wal_keep_size=1GB"));
                PostgresServers other = PostgresServers.start(1)) {
            PostgresServers servers = cluster.servers;
            cluster.asked = List.of(
                    servers.member("p1"),
                    new Member("other", "other", other.member("p1").client()));
            String addresses = TypedSteps.after("muster status --servers ", cluster.step(Kind.DIFFERENT_CLUSTERS, ""));
            cluster.asked = List.of(new Member("p1", "p1", URI.create(addresses)));
            cluster.awaitGone(Kind.DIFFERENT_CLUSTERS, "");

            cluster.asked = servers.members();
            servers.sql("p1", "CHECKPOINT");
            cluster.awaitHealthy();
            servers.sql("p2", "SELECT pg_promote()");
            servers.sql("p1", "CREATE TABLE only_here ()");
            servers.sql("p2", "CREATE TABLE more AS SELECT generate_series(1, 100000)");
            servers.sql("p2", "CHECKPOINT");
            cluster.type(cluster.step(Kind.SPLIT_BRAIN, "both accept writes"));
            rewind(cluster, "p1", Kind.SPLIT_BRAIN, "p1 on timeline 1 (read-only)");
            cluster.awaitGone(Kind.SPLIT_BRAIN, "");

            rewind(cluster, "p3", Kind.DIVERGED_STANDBY, "p3 has");
            cluster.awaitGone(Kind.DIVERGED_STANDBY, "");
            cluster.await(status -> assertThat(status.summary()).endsWith("2 of 2 standbys follow"));
        }
    }

    /** The servers share a host, so each needs its own port and slot back, which pg_rewind replaces by the primary's. */
    private static void rewind(TypedSteps cluster, String server, Kind kind, String words) throws Exception {
        // A status that had no time to read the WAL back to the fork is not sure of a rewind. A later one must be.
        String step = Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInSameThread()
                .until(() -> cluster.check(kind, words, "COMMIT"), advice -> !advice.contains("if it refuses"));
        cluster.stop(server);
        cluster.type(TypedSteps.after("user: ", step));
        cluster.type("printf '%%s\\n' port=%d \"primary_slot_name=''\" \"cluster_name='%s'\" >>%s/postgresql.auto.conf"
                .formatted(cluster.servers.member(server).client().getPort(), server, cluster.data(server)));
        cluster.start(server);
    }
}
