package muster.postgres.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.member.Member;
import muster.engine.run.monitor.Endpoints;
import muster.postgres.PostgresServers;
import muster.postgres.connection.PostgresAccess;
import org.assertj.core.api.ThrowingConsumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The status of servers that Muster did not start and knows only by their addresses. Runs the suggested commands. */
@Tag("servers")
class ForeignClusterTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration DEADLINE = Duration.ofSeconds(2);

    private static PostgresServers servers;

    @BeforeAll
    static void start() throws Exception {
        servers = PostgresServers.start(3, "max_standby_streaming_delay=-1");
    }

    @AfterAll
    static void stop() throws IOException {
        servers.close();
    }

    /** Returns servers under the names that they have on the command line. */
    private static List<Member> typed(String... names) {
        return Stream.of(names)
                .map(name -> servers.member(name).client())
                .map(ForeignClusterTest::typed)
                .toList();
    }

    private static Member typed(URI address) {
        return new Member("%s:%d".formatted(address.getHost(), address.getPort()), address.getHost(), address);
    }

    private static String name(String server) {
        return typed(server).getFirst().name();
    }

    private static void await(List<Member> members, ThrowingConsumer<PostgresStatus> wanted) {
        await(members, PostgresAccess.lab(), wanted);
    }

    private static void await(List<Member> members, PostgresAccess access, ThrowingConsumer<PostgresStatus> wanted) {
        try (PostgresInspector inspector = new PostgresInspector(new Endpoints("servers", members, null), access)) {
            Awaitility.await().atMost(LIMIT).untilAsserted(() -> wanted.accept(inspector.inspect(DEADLINE)));
        }
    }

    private static void requireOnly(PostgresStatus status, PostgresFinding.Kind kind, String... words) {
        assertThat(status.findings()).as("%s", status).singleElement().satisfies(finding -> {
            assertThat(finding.kind()).isEqualTo(kind);
            assertThat(finding.message()).contains(words);
        });
    }

    /** Waits for a problem, runs the suggested command in a shell, and waits until the cluster is healthy. */
    private static void solve(PostgresFinding.Kind kind, String... words) throws Exception {
        List<String> next = new ArrayList<>();
        await(typed("p1", "p2", "p3"), status -> {
            requireOnly(status, kind, words);
            assertThat(status.exit()).isOne();
            next.addAll(status.next());
        });
        Process shell = new ProcessBuilder(
                        "sh", "-c", "PATH=%s:$PATH; %s".formatted(PostgresServers.programs(), next.getLast()))
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as("%s: %s", next, output).isZero();
        await(typed("p1", "p2", "p3"), status -> {
            assertThat(status.findings()).isEmpty();
            assertThat(status.summary()).isEqualTo("healthy, 2 of 2 standbys follow");
        });
    }

    private static void writeSegments(PostgresServers servers, int count) throws SQLException {
        for (int i = 0; i < count; i++) {
            servers.sql("p1", "SELECT pg_logical_emit_message(false, 'test', 'x')");
            servers.sql("p1", "SELECT pg_switch_wal()");
        }
    }

    @Test
    void severalAddresses_areOneServer() {
        List<Member> members = new ArrayList<>(typed("p1", "p2", "p3"));
        URI address = servers.member("p1").client();
        members.add(typed(URI.create(address.toString().replace("127.0.0.1", "localhost"))));
        await(members, status -> {
            requireOnly(
                    status,
                    PostgresFinding.Kind.SAME_SERVER,
                    "%s and localhost:%d are one server".formatted(name("p1"), address.getPort()));
            assertThat(status.primary()).isEqualTo(name("p1"));
            assertThat(status.summary()).isEqualTo("healthy, 2 of 2 standbys follow");
            assertThat(status.servers().getLast().sameAs()).isEqualTo(name("p1"));
            assertThat(status.exit()).isZero();
        });
    }

    @Test
    void standbysThatWereNotAsked_areNotMissing() {
        await(typed("p1"), status -> {
            assertThat(status.summary()).isEqualTo("healthy, streams to 2 servers that were not queried");
            assertThat(status.tolerates()).doesNotContain("nowhere else").contains("2 servers that were not queried");
            assertThat(status.exit()).isZero();
        });
        await(typed("p2"), status -> {
            requireOnly(status, PostgresFinding.Kind.NOT_ASKED, "streams from " + name("p1"));
            assertThat(status.next()).singleElement().asString().contains("--servers", name("p2"), name("p1"));
            assertThat(status.exit()).isEqualTo(2);
        });
    }

    @Test
    void refusedLogin_hidesNoOtherServer() throws Exception {
        servers.sql("p1", "CREATE ROLE watcher LOGIN REPLICATION IN ROLE pg_monitor");
        Path hba = servers.data("p2").resolve("pg_hba.conf");
        List<String> before = Files.readAllLines(hba);
        Files.write(
                hba,
                Stream.concat(Stream.of("host all watcher all reject"), before.stream())
                        .toList());
        servers.sql("p2", "SELECT pg_reload_conf()");
        await(typed("p1", "p2", "p3"), new PostgresAccess("watcher", null), status -> {
            requireOnly(
                    status,
                    PostgresFinding.Kind.LOGIN_REFUSED,
                    "%s runs and streams from %s, but the login fails".formatted(name("p2"), name("p1")));
            assertThat(status.summary()).isEqualTo("healthy, but not all checked, 2 of 2 standbys follow");
            assertThat(status.next()).singleElement().asString().contains("pg_hba.conf", "watcher");
            assertThat(status.exit()).isEqualTo(2);
        });
        Files.write(hba, before);
        servers.sql("p2", "SELECT pg_reload_conf()");
    }

    @Test
    void pausedReplay_isResumed() throws Exception {
        servers.sql("p2", "SELECT pg_wal_replay_pause()");
        solve(PostgresFinding.Kind.REPLAY_PAUSED, name("p2"));
    }

    @Test
    void delayedReplay_isNoProblem() throws Exception {
        servers.sql("p2", "ALTER SYSTEM SET recovery_min_apply_delay = '1h'");
        servers.sql("p2", "SELECT pg_reload_conf()");
        servers.sql("p1", "CREATE TABLE late (id integer)");
        await(typed("p1", "p2", "p3"), status -> {
            requireOnly(status, PostgresFinding.Kind.REPLAY_DELAYED, "replays 3600 s late on purpose");
            assertThat(status.exit()).isZero();
        });
        servers.sql("p2", "ALTER SYSTEM RESET recovery_min_apply_delay");
        servers.sql("p2", "SELECT pg_reload_conf()");
    }

    @Test
    void standbyWithoutReads_runs() throws Exception {
        Path settings = servers.data("p3").resolve("postgresql.conf");
        List<String> before = Files.readAllLines(settings);
        Files.writeString(settings, "hot_standby = off\n", StandardOpenOption.APPEND);
        servers.stop("p3");
        servers.start("p3");
        await(typed("p1", "p2", "p3"), status -> {
            requireOnly(status, PostgresFinding.Kind.NOT_READABLE, name("p3") + " streams from " + name("p1"));
            assertThat(status.summary()).isEqualTo("healthy, 2 of 2 standbys follow");
            assertThat(status.exit()).isZero();
        });
        Files.write(settings, before);
        servers.stop("p3");
        servers.start("p3");
        servers.awaitAnswer("p3");
    }

    @Test
    void standbyWithoutItsWal_mustBeRebuilt() throws Exception {
        try (PostgresServers pair = PostgresServers.start(2, "min_wal_size=32MB", "max_wal_size=32MB")) {
            pair.stop("p2");
            pair.sql("p1", "SELECT pg_drop_replication_slot('p2')");
            writeSegments(pair, 6);
            pair.sql("p1", "CHECKPOINT");
            pair.start("p2");
            pair.awaitAnswer("p2");
            await(pair.members(), status -> {
                requireOnly(status, PostgresFinding.Kind.WAL_REMOVED, "p2 can never catch up");
                assertThat(status.next())
                        .singleElement()
                        .asString()
                        .contains("pg_basebackup -R", pair.data("p2").toString());
                assertThat(status.exit()).isOne();
            });
        }
    }
}
