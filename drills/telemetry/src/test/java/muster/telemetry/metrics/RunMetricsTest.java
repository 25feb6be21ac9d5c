package muster.telemetry.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import muster.engine.call.Interval;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.evidence.RunFolder;
import muster.engine.json.Json;
import muster.engine.member.MetricScrape;
import muster.engine.report.Findings;
import muster.engine.report.Report;
import muster.engine.report.Reporter;
import muster.engine.report.SampleEvidence;
import muster.engine.storage.ChecksummedLog;
import muster.telemetry.PrometheusServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("servers")
final class RunMetricsTest {

    private static final int RUNS = 100;
    private static final Instant END =
            SampleEvidence.report().evidence().facts().started().plus(Duration.ofMinutes(2));

    @TempDir
    Path folder;

    @Test
    void metrics_matchReportedOutagesWithAFixedSetOfLabels() throws Exception {
        Map<String, Report> runs = new LinkedHashMap<>();
        runs.put("etcd-leader-kill", SampleEvidence.report());
        for (int run = 1; run < RUNS; run++) {
            runs.put("drill-" + run, random(new Random(run), "drill-" + run));
        }
        List<Path> files = new ArrayList<>();
        for (Map.Entry<String, Report> run : runs.entrySet()) {
            files.add(write(run.getValue(), run.getKey()));
        }
        assertThat(labels(files))
                .containsExactly("drill", "fault", "kind", "le", "member", "outcome", "phase", "role", "site", "store");

        try (PrometheusServer server = PrometheusServer.holding(Files.createDirectory(folder.resolve("tsdb")), files)) {
            for (Map.Entry<String, Report> run : runs.entrySet()) {
                String outage = "max(max_over_time(%s{drill=\"%s\",phase!=\"before_fault\"}[5m]))"
                        .formatted("muster_time_since_acknowledged_write_seconds", run.getKey());
                assertThat(server.query(outage, END).getFirst())
                        .as(run.getKey())
                        .isCloseTo(outageSeconds(run.getValue()), within(0.01));
            }
            assertThat(server.query("increase(muster_operations_total{drill=\"etcd-leader-kill\"}[5m]) > 0", END))
                    .hasSizeGreaterThan(4);
            assertThat(server.query(
                            "max_over_time(muster_fault_active{drill=\"etcd-leader-kill\",member=\"m2\"}[5m])", END))
                    .containsExactly(1.0);
        }
    }

    @Test
    void serverMetrics_areWrittenAsPrometheusScrapesThem() throws Exception {
        RunFolder run = new RunFolder(folder);
        try (ChecksummedLog log = ChecksummedLog.open(run.serverMetrics())) {
            log.add(scrape(1, true, Map.of("etcd_server_has_leader", 1.0, "x_bucket{le=\"0.1\"}", 3.0)));
            log.add(scrape(2, true, Map.of("etcd_server_has_leader", 0.0)));
            log.add(scrape(3, false, Map.of()));
        }
        RunMetrics.write(SampleEvidence.report(), run);
        assertThat(Files.readAllLines(run.metrics()))
                .contains(
                        "up{instance=\"m1\",job=\"etcd\"} 1 1795226585.000",
                        "up{instance=\"m1\",job=\"etcd\"} 0 1795226587.000",
                        "etcd_server_has_leader{instance=\"m1\",job=\"etcd\"} 1 1795226585.000",
                        "etcd_server_has_leader{instance=\"m1\",job=\"etcd\"} 0 1795226586.000",
                        "x_bucket{instance=\"m1\",job=\"etcd\",le=\"0.1\"} 3 1795226585.000")
                .endsWith("# EOF");
    }

    private static String scrape(long second, boolean up, Map<String, Double> changed) {
        long at = Duration.ofSeconds(second).toNanos();
        return Json.write(new MetricScrape("m1", at, at, up, changed, List.of()));
    }

    /** A run with writes at random times, some of them overlapping, and a killed leader. */
    private static Report random(Random random, String drill) {
        EvidenceBuilder evidence = EvidenceBuilder.members(3).drill(drill).killed(1, "m1", 2_000);
        long outage = random.nextLong(1, 4_000);
        for (long at = 0; at < 9_000; at += random.nextLong(1, 30)) {
            boolean dead = at >= 2_000 && at < 2_000 + outage;
            if (dead) {
                evidence.unknown("m2", at, at + random.nextLong(1, 1_000));
            } else {
                evidence.acked("m2", at, at + random.nextLong(1, 12));
            }
        }
        return Reporter.report(
                SampleEvidence.drill(),
                evidence.recovered(1, 6_000).stalled(1).ended(10_000).build());
    }

    private Path write(Report report, String name) throws IOException {
        RunFolder run = new RunFolder(Files.createDirectory(folder.resolve(name)));
        RunMetrics.write(report, run);
        return run.metrics();
    }

    private static double outageSeconds(Report report) {
        Interval window = report.findings().gaps().stream()
                .filter(gap -> gap.of().equals("all") && gap.kind().equals("writes"))
                .map(Findings.Gap::window)
                .findFirst()
                .orElseThrow();
        return window.widthNanos() / 1e9;
    }

    private static Set<String> labels(List<Path> files) throws IOException {
        Pattern label = Pattern.compile("[{,](?<name>[a-z]+)=\"");
        Set<String> names = new TreeSet<>();
        for (Path file : files) {
            label.matcher(Files.readString(file)).results().forEach(found -> names.add(found.group("name")));
        }
        return names;
    }
}
