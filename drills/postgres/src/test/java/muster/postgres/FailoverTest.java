package muster.postgres;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.cluster.Call;
import muster.engine.cluster.Client;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.shape.QuantityFormat;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.error.PostgresError;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Client outcomes and the leadership view when a primary is killed or paused and its standby is promoted. */
@Tag("servers")
final class FailoverTest {

    private static final String RUN = "failover";
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private PostgresServers servers;
    private PostgresStore store;

    @BeforeEach
    void start() throws Exception {
        servers = PostgresServers.start(2, "synchronous_standby_names=p2");
        store = new PostgresStore(servers.members(), PostgresAccess.lab());
        store.prepare(RUN, LIMIT);
    }

    @AfterEach
    void stop() throws IOException {
        store.close();
        servers.close();
    }

    private static CompletableFuture<Outcome> write(Client client, long op) {
        return client.send(
                new Call(op, Operation.Kind.WRITE, "k" + op % 4, "v" + op, null), QuantityFormat.DEADLINE_LIMIT);
    }

    private LeadershipView view() throws InterruptedException {
        List<StatusSample> samples = new ArrayList<>();
        for (Member member : servers.members()) {
            samples.add(store.inspect(member, 0, Duration.ofSeconds(1)));
        }
        return new LeadershipView(samples);
    }

    private void promote() throws Exception {
        servers.sql("p2", "ALTER SYSTEM SET synchronous_standby_names = ''");
        servers.sql("p2", "SELECT pg_promote(), pg_reload_conf()");
    }

    @Test
    void killedPrimary_keepsAcknowledgedWritesAndNoRefusedOnes() throws Exception {
        Map<Long, CompletableFuture<Outcome>> answers = new HashMap<>();
        List<Client> clients = new ArrayList<>();
        for (Member member : servers.members()) {
            clients.add(store.open(RUN, member));
        }
        for (long op = 0; op < 1_000; op++) {
            answers.put(op, write(clients.get((int) (op % clients.size())), op));
            if (op == 300) {
                servers.kill("p1");
            }
            if (op == 600) {
                promote();
            }
            TimeUnit.MILLISECONDS.sleep(2);
        }
        Map<Long, Outcome> outcomes = new HashMap<>();
        for (Map.Entry<Long, CompletableFuture<Outcome>> answer : answers.entrySet()) {
            outcomes.put(answer.getKey(), answer.getValue().get(20, TimeUnit.SECONDS));
        }
        clients.forEach(Client::close);

        Map<Long, RecoveredWrite> found = new HashMap<>();
        store.readBack(RUN, LIMIT).forEach(write -> found.put(write.op(), write));
        Map<String, Integer> counts = new HashMap<>();
        outcomes.forEach((op, outcome) -> {
            counts.merge(outcome.getClass().getSimpleName(), 1, Integer::sum);
            switch (outcome) {
                case Outcome.Acked acked -> assertThat(found).as("acknowledged").containsKey(op);
                case Outcome.AckedLocally acked -> throw new AssertionError("no wait was cancelled: " + acked);
                case Outcome.Refused refused ->
                    assertThat(found).as(refused.why()).doesNotContainKey(op);
                case Outcome.Unknown unknown ->
                    assertThat(unknown.why()).isNotBlank().doesNotContain("\n");
            }
        });
        assertThat(counts).containsKeys("Acked", "Refused");
        assertThat(outcomes.get(999L)).as("both clients found the new primary").isInstanceOf(Outcome.Acked.class);
        assertThat(outcomes.get(998L)).isInstanceOf(Outcome.Acked.class);
        assertThat(found.values())
                .allSatisfy(write -> assertThat(write.copies()).isOne());
        assertThat(found.values().stream().map(write -> write.stamp().epoch()).distinct())
                .containsExactlyInAnyOrder(1L, 2L);
        assertThat(store.inspect(servers.member("p1"), 0, LIMIT).response())
                .isInstanceOf(StatusSample.ConnectionRefused.class);
        assertThat(view().leadership()).isInstanceOfSatisfying(LeadershipView.AgreedLeader.class, agreed -> {
            assertThat(agreed.leader()).isEqualTo("p2");
            assertThat(agreed.term()).isEqualTo(2);
        });
    }

    @Test
    void resumedPrimary_causesASplitBrainAndGetsItsClientsBack() throws Exception {
        try (Client atHome = store.open(RUN, servers.member("p1"));
                Client away = store.open(RUN, servers.member("p2"))) {
            assertThat(write(atHome, 0).get(10, TimeUnit.SECONDS)).isInstanceOf(Outcome.Acked.class);
            assertThat(write(away, 1).get(10, TimeUnit.SECONDS))
                    .isInstanceOfSatisfying(
                            Outcome.Acked.class,
                            acked -> assertThat(acked.stamp().member()).isEqualTo("p1"));
            servers.signal("p1", "STOP");
            assertThat(store.inspect(servers.member("p1"), 0, Duration.ofMillis(300))
                            .response())
                    .isInstanceOf(StatusSample.TimedOut.class);
            promote();
            Awaitility.await().atMost(LIMIT).untilAsserted(() -> {
                assertThat(answeredBy(write(away, 2))).isEqualTo("p2");
                assertThat(answeredBy(write(atHome, 3))).isEqualTo("p2");
            });

            servers.signal("p1", "CONT");
            // p1 has lost its synchronous standby, so its commits wait until synchronous_standby_names is empty.
            servers.sql("p1", "ALTER SYSTEM SET synchronous_standby_names = ''");
            servers.sql("p1", "SELECT pg_reload_conf()");
            Awaitility.await()
                    .atMost(LIMIT)
                    .untilAsserted(
                            () -> assertThat(answeredBy(write(atHome, 4))).isEqualTo("p1"));
            assertThat(answeredBy(write(away, 5))).isEqualTo("p2");
            assertThat(view().leadership()).isInstanceOf(LeadershipView.ConflictingLeaders.class);
            assertThatThrownBy(() -> store.readBack(RUN, LIMIT))
                    .isInstanceOf(ClusterException.class)
                    .satisfies(error(PostgresError.TWO_PRIMARIES).with("servers", "p1, p2"));
        }
    }

    private static String answeredBy(CompletableFuture<Outcome> answer) throws Exception {
        return switch (answer.get(10, TimeUnit.SECONDS)) {
            case Outcome.Acked acked -> acked.stamp().member();
            case Outcome.AckedLocally acked -> acked.stamp().member();
            case Outcome.Refused refused -> refused.why();
            case Outcome.Unknown unknown -> unknown.why();
        };
    }

    @Test
    void withoutAPrimary_onlyLocalReadsSucceed() throws Exception {
        Member standby = servers.member("p2");
        try (Client client = store.open(RUN, standby)) {
            assertThat(write(client, 0).get(10, TimeUnit.SECONDS)).isInstanceOf(Outcome.Acked.class);
            servers.kill("p1");
            Awaitility.await()
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(write(client, 1).get(5, TimeUnit.SECONDS))
                            .isInstanceOfSatisfying(
                                    Outcome.Refused.class,
                                    refused -> assertThat(refused.why()).contains("no primary", "p2: a standby")));
            assertThat(client.send(
                                    new Call(2, Operation.Kind.LOCAL_READ, "k0", null, null),
                                    QuantityFormat.DEADLINE_LIMIT)
                            .get(10, TimeUnit.SECONDS))
                    .isInstanceOfSatisfying(Outcome.Acked.class, read -> {
                        assertThat(read.value()).isEqualTo("v0");
                        assertThat(read.stamp().member()).isEqualTo("p2");
                        assertThat(read.stamp().epoch()).isOne();
                    });
            assertThat(store.serve(standby, Duration.ofSeconds(1)).acknowledged())
                    .isFalse();
            assertThat(store.serveLocally(standby, Duration.ofSeconds(1)).acknowledged())
                    .isTrue();
            Awaitility.await()
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(
                                    Objects.requireNonNull(view().states().get("p2"))
                                            .role())
                            .isEqualTo(StatusSample.Role.NO_LEADER));
            assertThat(view().leadership()).isInstanceOf(LeadershipView.NoLeader.class);
            assertThatThrownBy(() -> store.readBack(RUN, Duration.ofMillis(500)))
                    .isInstanceOf(ClusterException.class)
                    .satisfies(error(PostgresError.NO_PRIMARY)
                            .containing("errors", "p2: a standby")
                            .containing("errors", "p1: "));
        }
    }

    @Test
    void existingRun_isRefusedAndKept() throws Exception {
        try (Client client = store.open(RUN, servers.member("p1"))) {
            assertThat(write(client, 0).get(10, TimeUnit.SECONDS).acknowledged())
                    .isTrue();
        }
        assertThatThrownBy(() -> store.prepare(RUN, LIMIT))
                .isInstanceOf(UserException.class)
                .satisfies(error(PostgresError.RUN_DATA_EXISTS).containing("schema", "muster_run_failover"));
        assertThat(store.readBack(RUN, LIMIT)).hasSize(1);
    }
}
