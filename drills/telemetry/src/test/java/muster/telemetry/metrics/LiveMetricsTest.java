package muster.telemetry.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.engine.call.Operation;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.RunFolder;
import muster.engine.report.SampleEvidence;
import muster.engine.run.monitor.TestPulse;
import muster.telemetry.DebianServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("servers")
final class LiveMetricsTest {

    private final Evidence evidence = SampleEvidence.leaderKill();
    private final TestPulse liveStats = new TestPulse(evidence.facts().members());
    private final LiveMetrics metrics = new LiveMetrics(true, () -> 1);
    private final ConcurrentLinkedQueue<String> warnings = new ConcurrentLinkedQueue<>();

    @TempDir
    Path folder;

    /** Replays the sample run up to 10 s: its leader was killed at 5 s, and writes resumed after 1.02 s. */
    private void playToTheMiddleOfTheFault() {
        List<JournalEntry> events = evidence.journal().stream()
                .filter(entry -> entry.atNanos() < 10_000_000_000L)
                .toList();
        metrics.accept(events.getFirst());
        metrics.follow(liveStats.pulse(), evidence.facts().members());
        List<Operation> calls = evidence.ops();
        int next = 0;
        for (JournalEntry event : events.subList(1, events.size())) {
            for (; next < calls.size() && calls.get(next).doneNanos() < event.atNanos(); next++) {
                liveStats.ended(calls.get(next));
            }
            metrics.accept(event);
        }
        calls.subList(next, calls.size()).stream()
                .filter(call -> call.doneNanos() < 10_000_000_000L)
                .forEach(liveStats::ended);
    }

    @Test
    void outage_isStillVisibleInALaterScrape() throws Exception {
        playToTheMiddleOfTheFault();
        try (MetricReceivers receivers = new MetricReceivers(metrics, warnings::add)) {
            int port = receivers.serve(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String page = get(URI.create("http://127.0.0.1:%d/metrics".formatted(port)));
            assertThat(value(page, "muster_longest_write_outage_seconds")).isBetween(1.0, 1.1);
            assertThat(value(page, "muster_fault_active")).isEqualTo(1);
            assertThat(value(page, "muster_faults_open")).isEqualTo(1);
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void liveMetrics_haveTheNamesOfTheMetricsFile() throws Exception {
        playToTheMiddleOfTheFault();
        RunMetrics.write(SampleEvidence.report(), new RunFolder(folder));
        try (MetricReceivers receivers = new MetricReceivers(metrics, warnings::add)) {
            receivers.write(folder.resolve("muster.prom"));
        }
        Set<String> live = names(folder.resolve("muster.prom"));
        live.removeAll(Set.of(
                "muster_faults_open",
                "muster_heartbeat_timestamp_seconds",
                "muster_operation_duration_seconds_max",
                "muster_operation_duration_seconds_created"));
        Set<String> recorded = names(folder.resolve("metrics.om"));
        recorded.remove("muster_member_term");
        assertThat(live).isEqualTo(recorded);
    }

    @Test
    void pushgateway_keepsTheLastStateOfADrill() throws Exception {
        playToTheMiddleOfTheFault();
        try (DebianServer gateway = DebianServer.start(
                folder, "prometheus-pushgateway", address -> List.of("--web.listen-address=" + address))) {
            try (MetricReceivers receivers = new MetricReceivers(metrics, warnings::add)) {
                receivers.push(gateway.address(), "etcd-leader-kill", "lab");
            }
            assertThat(get(gateway.address().resolve("/metrics")))
                    .containsPattern("muster_longest_write_outage_seconds\\{.*job=\"muster\".*} 1\\.0");
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void failingReceivers_causeOneWarningEach() throws Exception {
        playToTheMiddleOfTheFault();
        HttpServer refusing = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        refusing.createContext("/", exchange -> {
            exchange.sendResponseHeaders(500, -1);
            exchange.close();
        });
        refusing.start();
        try (ServerSocket hanging = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            MetricReceivers receivers = new MetricReceivers(metrics, warnings::add);
            receivers.push(http(hanging.getLocalPort()), "drill", "hangs");
            receivers.push(http(refusing.getAddress().getPort()), "drill", "refuses");
            receivers.write(Path.of("/dev/full/muster.prom"));
            receivers.close();
        } finally {
            refusing.stop(0);
        }
        assertThat(warnings).hasSize(3).doesNotHaveDuplicates();
    }

    private static URI http(int port) {
        return URI.create("http://127.0.0.1:" + port);
    }

    private static String get(URI page) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static double value(String page, String metric) {
        return Pattern.compile("(?m)^" + metric + "\\{.*} (.*)$")
                .matcher(page)
                .results()
                .map(found -> Double.valueOf(found.group(1)))
                .findFirst()
                .orElseThrow();
    }

    private static Set<String> names(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.substring(0, line.indexOf('{')))
                .collect(Collectors.toSet());
    }

    @Test
    void receiverThatFailedOnce_getsTheLastReport_whichOtherUsersCanRead() throws Exception {
        Path file = folder.resolve("later/muster.prom");
        CountDownLatch failed = new CountDownLatch(1);
        MetricReceivers receivers =
                new MetricReceivers(LiveMetrics.ended("drill", "lab", "etcd", 0), _ -> failed.countDown());
        receivers.write(file);
        failed.await();
        Files.createDirectory(folder.resolve("later"));

        receivers.close();

        assertThat(receivers.reachedAll()).isTrue();
        assertThat(value(Files.readString(file), "muster_faults_open")).isZero();
        assertThat(Files.getPosixFilePermissions(file)).contains(PosixFilePermission.OTHERS_READ);
    }
}
