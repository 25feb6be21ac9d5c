package muster.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.engine.member.Member;
import muster.postgres.connection.PostgresAccess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares our metrics with those of Debian's {@code prometheus-postgres-exporter}, for a real primary and its standby. */
@Tag("servers")
final class ServerMetricsTest {

    private static final Duration DEADLINE = Duration.ofSeconds(10);

    /** Series that we omit, series about the exporter itself, and values that are not finite. */
    private static final Pattern NOT_OURS =
            Pattern.compile("(?!pg_)|pg_(locks|static|scrape|stat_bgwriter|exporter_(?!last_scrape_error))|.* NaN$");

    /** Series of versions later than Debian 12's. */
    private static final Pattern LATER = Pattern.compile("pg_replication_(lag|is_replica|last_replay).*");

    private static PostgresServers servers;
    private static PostgresStore store;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() throws Exception {
        servers = PostgresServers.start(2);
        servers.sql("p1", "CREATE DATABASE \"a \"\"quoted\"\" \\ name\"");
        store = new PostgresStore(servers.members(), PostgresAccess.lab());
    }

    @AfterAll
    static void stop() throws IOException {
        store.close();
        servers.close();
    }

    @Test
    void series_matchTheExporters() throws Exception {
        for (Member member : servers.members()) {
            Set<String> ours = scrape(member).keySet().stream()
                    .filter(series -> !LATER.matcher(series).matches())
                    .collect(Collectors.toSet());
            Set<String> exporters = exporterSeries(member);
            assertThat(without(ours, exporters)).as("%s: ours alone", member).isEmpty();
            assertThat(without(exporters, ours))
                    .as("%s: the exporter's alone", member)
                    .isEmpty();
        }
    }

    @Test
    void values_distinguishPrimaryAndStandby() throws Exception {
        Map<String, Double> primary = scrape(servers.member("p1"));
        Map<String, Double> standby = scrape(servers.member("p2"));

        assertThat(primary).containsEntry("pg_up", 1.0).containsEntry("pg_replication_is_replica", 0.0);
        assertThat(standby).containsEntry("pg_up", 1.0).containsEntry("pg_replication_is_replica", 1.0);
        assertThat(value(primary, "pg_settings_in_hot_standby")).isZero();
        assertThat(value(standby, "pg_settings_in_hot_standby")).isEqualTo(1);
        assertThat(value(primary, "pg_replication_slots_active")).isEqualTo(1);
        assertThat(value(primary, "pg_settings_shared_buffers_bytes")).isEqualTo(16 * 1024 * 1024);
        assertThat(value(primary, "pg_settings_wal_receiver_timeout_seconds")).isEqualTo(60);
    }

    @Test
    void stoppedServer_isDownAndPausedOneHasNoMetrics() throws Exception {
        try (PostgresServers alone = PostgresServers.start(1);
                PostgresStore asked = new PostgresStore(alone.members(), PostgresAccess.lab())) {
            Member member = alone.member("p1");
            assertThat(asked.metrics(member, DEADLINE).orElseThrow()).containsEntry("pg_up", 1.0);

            alone.signal("p1", "STOP");
            assertThat(asked.metrics(member, Duration.ofMillis(200))).isEmpty();
            alone.signal("p1", "CONT");
            alone.kill("p1");

            assertThat(asked.metrics(member, DEADLINE))
                    .isEqualTo(Optional.of(Map.of("pg_up", 0.0, "pg_exporter_last_scrape_error", 1.0)));
        }
    }

    private static Set<String> without(Set<String> all, Set<String> others) {
        return all.stream().filter(each -> !others.contains(each)).collect(Collectors.toSet());
    }

    private static Map<String, Double> scrape(Member member) throws InterruptedException {
        return store.metrics(member, DEADLINE).orElseThrow();
    }

    private static double value(Map<String, Double> series, String name) {
        return series.entrySet().stream()
                .filter(each -> each.getKey().startsWith(name + "{"))
                .mapToDouble(Map.Entry::getValue)
                .findFirst()
                .orElseThrow();
    }

    private Set<String> exporterSeries(Member member) throws IOException {
        URI server = member.client();
        int port = PostgresServers.freePorts(1).getFirst();
        ProcessBuilder builder = new ProcessBuilder(
                        "prometheus-postgres-exporter", "--web.listen-address=127.0.0.1:" + port)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("exporter.log").toFile());
        builder.environment()
                .put(
                        "DATA_SOURCE_NAME",
                        "postgresql://muster@%s:%d%s?sslmode=disable"
                                .formatted(server.getHost(), server.getPort(), server.getPath()));
        Process exporter = builder.start();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest page = HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d/metrics".formatted(port)))
                    .timeout(DEADLINE)
                    .build();
            return await().ignoreException(ConnectException.class)
                    .until(
                            () -> client.send(page, HttpResponse.BodyHandlers.ofString())
                                    .body(),
                            body -> body.contains("pg_up 1"))
                    .lines()
                    .filter(line -> !NOT_OURS.matcher(line).lookingAt())
                    .map(line -> line.substring(0, line.lastIndexOf(' ')))
                    .collect(Collectors.toSet());
        } finally {
            exporter.destroyForcibly().onExit().join();
        }
    }
}
