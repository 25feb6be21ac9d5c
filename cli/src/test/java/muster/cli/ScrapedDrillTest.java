package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.json.Json;
import muster.engine.member.MetricScrape;
import muster.engine.storage.ChecksummedLines;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real Prometheus scrapes a member during a drill. It gives each job and each group an offset of its own, so that one drill shows the delays of
 * many pairs of offsets. On a busy machine, both Muster and Prometheus look late; the bounds widen by as much as their own records show.
 */
@Tag("servers")
class ScrapedDrillTest {

    private static final int OFFSETS = 16;
    private static final int SCRAPE = 8;
    private static final int EVALUATION = 6;
    private static final int PENDING = 6;

    @TempDir
    private Path folder;

    private String address = "";

    private Typed muster(String... arguments) throws Exception {
        return Typed.muster(folder.resolve("state"), Map.of(), arguments);
    }

    @Test
    void realDelays_lieWithinThoseThatMusterNames() throws Exception {
        Path drill = Files.writeString(folder.resolve("scraped.yaml"), """
                title: A member dies while Prometheus scrapes it
                believes: The others go on.
                teaches: [quorum]
                store: etcd
                workload: {clients: 3, rate: 10/s, keys: 4, reads: 50%, deadline: 1s}
                timeline:
                  - steady: 3s
                  - inject: {fault: kill, target: m1, for: 30s}
                  - await: {redundancy: full, within: 2m}
                expect:
                  - lost-writes: 0
                runbook: etcd-member-down
                """);
        try (ServerSocket relay = new ServerSocket(0, OFFSETS, InetAddress.getLoopbackAddress())) {
            assertThat(muster("lab", "up", "--postgres", "0").exit()).isZero();
            Matcher member = Pattern.compile("unix://([^,'\"]+)")
                    .matcher(muster("lab", "env").out());
            assertThat(member.find()).isTrue();
            Thread.startVirtualThread(() -> relay(relay, UnixDomainSocketAddress.of(member.group(1))));
            Process prometheus = startPrometheus(relay.getLocalPort());
            try {
                Awaitility.await()
                        .atMost(Duration.ofMinutes(3))
                        .pollInterval(Duration.ofSeconds(1))
                        .ignoreExceptions()
                        .until(() -> query("up == 1").size() == OFFSETS);
                String ran = runInLab(drill);
                Typed alerts = muster("alerts", "--prometheus", address, "-o", "json");
                assertThat(alerts.exit()).as("%s %s", ran, alerts).isZero();
                compare(new JsonMapper().readTree(alerts.out()).path(0).path("outcome"));
            } finally {
                prometheus.destroyForcibly().waitFor();
            }
        } finally {
            assertThat(muster("lab", "down").exit()).isZero();
        }
    }

    /** Only a process in the lab's network reaches its members. Returns what it printed. */
    private String runInLab(Path drill) throws IOException, InterruptedException {
        Path home = Path.of("..").toRealPath();
        ProcessBuilder builder = new ProcessBuilder(
                        "sh",
                        home + "/cli/launcher/helper.sh",
                        "enter",
                        System.getProperty("java.home") + "/bin/java",
                        "@" + home + "/cli/launcher/jvm.options",
                        "-Dmuster.home=" + home,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "run",
                        drill.toString())
                .redirectErrorStream(true);
        builder.environment().put("MUSTER_STATE_HOME", folder.resolve("state").toString());
        builder.environment().put("MUSTER_ALLOW_UNSTEADY", "1");
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return "%s(exit %d)".formatted(printed, process.waitFor());
    }

    /** Prometheus cannot scrape the Unix socket by which the lab offers a member. */
    private static void relay(ServerSocket relay, UnixDomainSocketAddress member) {
        while (!relay.isClosed()) {
            try (Socket scrape = relay.accept();
                    SocketChannel etcd = SocketChannel.open(member)) {
                new BufferedReader(new InputStreamReader(scrape.getInputStream(), StandardCharsets.UTF_8))
                        .lines()
                        .takeWhile(header -> !header.isEmpty())
                        .forEach(_ -> {});
                etcd.write(StandardCharsets.UTF_8.encode("GET /metrics HTTP/1.0\r\n\r\n"));
                Channels.newInputStream(etcd).transferTo(scrape.getOutputStream());
            } catch (IOException | UncheckedIOException _) {
                // The member is down, which Prometheus learns from the closed connection.
            }
        }
    }

    private Process startPrometheus(int port) throws IOException {
        StringBuilder configuration = new StringBuilder(
                "global: {scrape_interval: 1m, evaluation_interval: 1m}\nrule_files: [rules.yaml]\nscrape_configs:\n");
        StringBuilder rules = new StringBuilder("groups:\n");
        for (int i = 0; i < OFFSETS; i++) {
            configuration.append("""
                    - {job_name: etcd%d, scrape_interval: %ds, static_configs: [{targets: ['127.0.0.1:%d']}],
                       metric_relabel_configs: [{action: drop, source_labels: [job]}]}
                    """.formatted(i, SCRAPE, port));
            rules.append("""
                    - {name: g%d, interval: %ds, rules: [{alert: Down%1$d, expr: up == 0, for: %ds}, {record: tick%1$d, expr: vector(1)}]}
                    """.formatted(i, EVALUATION, PENDING));
        }
        Files.writeString(folder.resolve("rules.yaml"), rules);
        Files.writeString(folder.resolve("prometheus.yml"), configuration);
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = "http://127.0.0.1:" + free.getLocalPort();
        }
        return new ProcessBuilder(
                        "prometheus",
                        "--config.file=prometheus.yml",
                        "--storage.tsdb.path=data",
                        "--web.listen-address=" + URI.create(address).getAuthority())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("prometheus.log").toFile())
                .start();
    }

    private void compare(JsonNode answer) throws IOException {
        RunFolder run = new StateFolder(folder.resolve("state")).all().getFirst();
        Evidence evidence = run.evidence();
        JournalEntry first = evidence.journal().getFirst();
        long faultNanos = evidence.faultWindow().orElseThrow().fromNanos();
        Instant fault = first.wall().plusNanos(faultNanos - first.atNanos());
        double faultSeconds = fault.toEpochMilli() / 1e3;

        DoubleSummaryStatistics real = new DoubleSummaryStatistics();
        for (JsonNode alert : query("ALERTS{alertstate='firing'}[1h]")) {
            StreamSupport.stream(alert.path("values").spliterator(), false)
                    .mapToDouble(value -> value.path(0).asDouble() - faultSeconds)
                    .filter(delay -> delay > 0)
                    .min()
                    .ifPresent(real);
        }
        // Prometheus dates a sample by the start of its scrape, and stores it at the end.
        double scraping = query("max(max_over_time(scrape_duration_seconds[1h]))")
                .path(0)
                .path("value")
                .path(1)
                .asDouble();
        double skipped = lateness("up[1h]", SCRAPE) + 2 * lateness("{__name__=~'tick.*'}[1h]", EVALUATION);
        double least = Duration.parse(answer.path("least").asText()).toMillis() / 1e3;
        double most = Duration.parse(answer.path("most").asText()).toMillis() / 1e3;
        String figures = "%s, really %s; scrapes took up to %s s".formatted(answer, real, scraping);

        assertThat(answer.path("is").asText()).as(figures).startsWith("fires");
        assertThat(real.getCount()).as(figures).isPositive();
        assertThat(real.getMin()).as(figures).isGreaterThan(least - blur(run) - scraping);
        assertThat(real.getMax()).as(figures).isLessThan(most + scraping + skipped + 0.5);
        assertThat(most - least).as(figures).isLessThanOrEqualTo(SCRAPE + EVALUATION);
        assertThat(real.getMax() - real.getMin())
                .as("no single interval explains it: %s", figures)
                .isGreaterThan(Math.max(SCRAPE, EVALUATION) - skipped);
    }

    /** Returns for how many seconds m1 may have been down before the samples of the run show it. */
    private static double blur(RunFolder run) throws IOException {
        long lastUp = 0;
        try (ChecksummedLines lines = ChecksummedLines.open(run.serverMetrics())) {
            while (lines.next()) {
                MetricScrape scrape = Json.read(MetricScrape.class, lines.json());
                if (scrape.member().equals("m1") && !scrape.up()) {
                    return (scrape.answeredNanos() - lastUp) / 1e9 + 1;
                }
                lastUp = scrape.member().equals("m1") ? scrape.askedNanos() : lastUp;
            }
        }
        throw new AssertionError("Muster never saw m1 down");
    }

    /** Returns by how many seconds the longest time between two samples exceeds their interval. */
    private double lateness(String range, int interval) throws IOException {
        double longest = interval;
        for (JsonNode series : query(range)) {
            List<Double> times = new ArrayList<>();
            series.path("values").forEach(value -> times.add(value.path(0).asDouble()));
            for (int i = 1; i < times.size(); i++) {
                longest = Math.max(longest, times.get(i) - times.get(i - 1));
            }
        }
        return longest - interval;
    }

    private JsonNode query(String expression) throws IOException {
        URI uri = URI.create(address + "/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8));
        try (var in = uri.toURL().openStream()) {
            return new JsonMapper().readTree(in).path("data").path("result");
        }
    }
}
