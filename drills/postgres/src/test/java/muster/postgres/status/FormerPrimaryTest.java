package muster.postgres.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.engine.run.monitor.Endpoints;
import muster.postgres.PostgresServers;
import muster.postgres.connection.PostgresAccess;
import org.assertj.core.api.ThrowingConsumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The step for a former primary that wrote past the fork. Runs the suggested command, and checks that the server then follows. */
@Tag("servers")
class FormerPrimaryTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static void await(PostgresServers servers, ThrowingConsumer<PostgresStatus> wanted) {
        Endpoints endpoints = new Endpoints("servers", servers.members(), null);
        try (PostgresInspector inspector = new PostgresInspector(endpoints, PostgresAccess.lab())) {
            Awaitility.await()
                    .atMost(LIMIT)
                    .untilAsserted(() -> wanted.accept(inspector.inspect(Duration.ofSeconds(2))));
        }
    }

    /** Promotes p2 while p1 writes on. Some WAL files lie between the last common checkpoint and the fork. */
    private static void fork(PostgresServers servers) throws Exception {
        servers.sql("p1", "CHECKPOINT");
        for (int i = 0; i < 3; i++) {
            servers.sql("p1", "SELECT pg_logical_emit_message(false, 'test', 'x')");
            servers.sql("p1", "SELECT pg_switch_wal()");
        }
        await(
                servers,
                status -> assertThat(status.servers().getLast().lagBytes()).isZero());
        servers.sql("p2", "SELECT pg_promote()");
        servers.sql("p2", "CHECKPOINT");
        servers.sql("p1", "CREATE TABLE only_here AS SELECT generate_series(1, 1000) AS id");
    }

    /** Starts p1 as a standby of p2, and returns the suggested step. */
    private static String rejoin(PostgresServers servers, String reason) throws Exception {
        servers.sql("p2", "SELECT pg_create_physical_replication_slot('p1')");
        servers.stop("p1");
        servers.follow("p1", "p2");
        servers.start("p1");
        servers.awaitAnswer("p1");
        List<String> next = new ArrayList<>();
        await(servers, status -> {
            assertThat(status.findings()).singleElement().satisfies(finding -> {
                assertThat(finding.kind()).isEqualTo(PostgresFinding.Kind.DIVERGED_STANDBY);
                assertThat(finding.message()).contains(reason);
            });
            next.addAll(status.next());
            next.add(status.lastResorts().getFirst().command());
        });
        servers.stop("p1");
        return next.getLast();
    }

    private static String command(String step) {
        return step.substring(step.indexOf("user: ") + "user: ".length());
    }

    /**
     * Starts p1 with its own configuration, which both programs replace by that of p2. The setting {@code primary_slot_name} of p2 stays:
     * the status has the step for it.
     */
    private static void requireFollows(PostgresServers servers, Path configuration) throws Exception {
        Files.write(servers.data("p1").resolve("postgresql.conf"), Files.readAllBytes(configuration));
        servers.start("p1");
        List<String> next = new ArrayList<>();
        await(servers, status -> {
            assertThat(status.findings())
                    .extracting(PostgresFinding::message)
                    .contains("p1 asks p2 for the slot p2, and there is none");
            next.addAll(status.next());
        });
        PostgresServers.shell(next.getLast());
        await(servers, status -> {
            assertThat(status.summary()).isEqualTo("healthy, 1 of 1 standby follows");
            assertThat(status.primary()).isEqualTo("p2");
        });
    }

    @Test
    void formerPrimaryWithoutOldWal_isRebuilt() throws Exception {
        try (PostgresServers servers = PostgresServers.start(2)) {
            fork(servers);
            // The slot of p2 keeps the file with the fork, but not the checkpoint before it.
            servers.sql("p1", "CHECKPOINT");
            Path data = servers.data("p1");

            String step = rejoin(servers, "p1 has removed its WAL since the last checkpoint before the fork");

            assertThat(step).contains("move its data directory away").doesNotContain("pg_rewind");
            String source = "host=127.0.0.1 port=%d user=muster dbname=postgres"
                    .formatted(servers.member("p2").client().getPort());
            assertThatThrownBy(() -> PostgresServers.shell(
                            "pg_rewind --dry-run -D '%s' --source-server '%s'".formatted(data, source)))
                    .hasMessageContaining("could not find previous WAL record");
            Path old = data.resolveSibling("old");
            Files.move(data, old);
            PostgresServers.shell(command(step));
            requireFollows(servers, old.resolve("postgresql.conf"));
        }
    }

    @Test
    void formerPrimaryWithItsWal_isRewound() throws Exception {
        try (PostgresServers servers = PostgresServers.start(2, "wal_keep_size=1GB")) {
            fork(servers);
            servers.sql("p1", "CHECKPOINT");
            Path configuration = servers.data("p1").resolveSibling("own.conf");
            Files.copy(servers.data("p1").resolve("postgresql.conf"), configuration);

            String step = rejoin(servers, "can follow only after pg_rewind");

            PostgresServers.shell(command(step));
            requireFollows(servers, configuration);
        }
    }
}
