package muster.telemetry.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.evidence.RunFolder;
import muster.engine.json.Json;
import muster.engine.member.MetricScrape;
import muster.engine.report.Report;
import muster.engine.report.SampleEvidence;
import muster.engine.storage.ChecksummedLog;
import muster.telemetry.PrometheusServer;
import muster.telemetry.metrics.RunMetrics;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Evaluates rules with a real Prometheus on the sample run, in which m2 is down from 5 s to 20 s and one election follows. */
@Tag("servers")
final class AlertEvaluationTest {

    private static final PrometheusIntervals USUAL =
            new PrometheusIntervals(Duration.ofSeconds(15), Duration.ofSeconds(15));

    private static final String RULES = """
            groups:
              - name: tried
                rules:
                  - {alert: Chained, expr: "members:missing > 0"}
                  - {record: "members:missing", expr: "3 - members:up"}
                  - {record: "members:up", expr: count by (job) (up == 1)}
                  - {alert: AtOnce, expr: up == 0}
                  - {alert: AfterAMinute, expr: "members:up < 3", for: 1m}
                  - {alert: Always, expr: vector(1)}
                  - {alert: DeadServerHasNoSeries, expr: count(elections_total) < 3}
                  - {alert: ManyElections, expr: "increase(elections_total[15m]) > 10"}
                  - {alert: PassingElection, expr: "increase(elections_total[1m]) > 0", for: 5m}
                  - {alert: GrowingFailures, expr: "rate(failures_total[5m]) > 5"}
                  - {alert: LastingFailures, expr: "rate(failures_total[1m]) > 0.01", for: 5m}
                  - {alert: FewRequests, expr: "rate(requests_total[1m]) < 5"}
                  - {alert: FewRequestsLately, expr: "rate(requests_total[3s]) > 500"}
                  - {alert: OtherProduct, expr: 'cnpg_collector_up{cluster="a"} == 0'}
                  - {alert: OtherJobGone, expr: 'absent(up{job="apiserver"} == 1)'}
                  - {alert: OtherJobAsZero, expr: '(count(up{job="apiserver"}) or vector(0)) < 1'}
                  - {alert: MyJobDown, expr: 'up{job="kube-etcd"} == 0'}
                  - {alert: LongLookBack, expr: up offset 13h == 0}
                  - {alert: HalfOfTheData, expr: up > 1 or cnpg_collector_up > 1}
                  - {alert: Clumsy, expr: (up == 0) * on (job) group_left () (up == 1)}
                  - {alert: In1970, expr: vector(time()) < 1e9}
                  - {alert: QuotedName, expr: '{"up", "instance"="m2"} == 0'}
            """;

    @TempDir
    Path folder;

    private Map<String, AlertFinding.Outcome> outcomes(PrometheusRules rules, @Nullable String job) throws Exception {
        RunFolder run = new RunFolder(Files.createTempDirectory(folder, "run"));
        try (ChecksummedLog log = ChecksummedLog.open(run.serverMetrics())) {
            for (int second = 0; second < 27; second++) {
                for (String member : List.of("m1", "m2", "m3")) {
                    long at = Duration.ofSeconds(second).toNanos();
                    boolean up = !member.equals("m2") || second <= 5 || second > 20;
                    Map<String, Double> series = Map.of(
                            "requests_total", second * 10.0,
                            "elections_total", second > 6 ? 2.0 : 1.0,
                            "failures_total", Math.clamp(second - 6, 0, 14) * 10.0);
                    log.add(Json.write(new MetricScrape(member, at, at, up, up ? series : Map.of(), List.of())));
                }
            }
        }
        Report report = SampleEvidence.report();
        AlertEvaluation.Request request = new AlertEvaluation.Request(
                rules, job, hold -> hold.toMinutes() < 30 ? Optional.of("hold " + hold.toSeconds()) : Optional.empty());
        return AlertEvaluation.findings(request, report.evidence(), RunMetrics.samples(report, run)).stream()
                .collect(Collectors.toMap(AlertFinding::alert, AlertFinding::outcome));
    }

    private PrometheusRules rules(String text, PrometheusIntervals intervals) throws Exception {
        return new PrometheusRules(
                RuleSet.of(List.of(Files.writeString(folder.resolve("rules.yaml"), text))), intervals);
    }

    @Test
    void answers_followFromWhatTheRunRecorded() throws Exception {
        Map<String, AlertFinding.Outcome> outcomes = outcomes(rules(RULES, USUAL), null);

        assertThat(outcomes.get("AtOnce")).isInstanceOfSatisfying(AlertFinding.Fires.class, fires -> {
            assertThat(fires.phases()).isEqualTo(10);
            assertThat(fires.least()).isLessThanOrEqualTo(Duration.ofSeconds(1));
            assertThat(fires.most()).isBetween(Duration.ofSeconds(29), Duration.ofSeconds(31));
        });
        assertThat(Stream.of("DeadServerHasNoSeries", "QuotedName").map(outcomes::get))
                .containsOnly(outcomes.get("AtOnce"));
        assertThat(outcomes.get("Chained"))
                .as("each of two rules reads what a later one recorded")
                .isInstanceOfSatisfying(
                        AlertFinding.Fires.class,
                        fires -> assertThat(fires.most()).isBetween(Duration.ofSeconds(59), Duration.ofSeconds(61)));
        assertThat(outcomes.get("FewRequestsLately"))
                .extracting("why")
                .asString()
                .contains("rate over 3 s lacks its second sample", "at least 30 s");
        assertThat(outcomes.get("AfterAMinute"))
                .isInstanceOfSatisfying(
                        AlertFinding.FiresIfItLasts.class,
                        fires -> assertThat(fires.least()).isBetween(Duration.ofSeconds(60), Duration.ofSeconds(61)));
        assertThat(outcomes.get("LastingFailures")).isInstanceOf(AlertFinding.FiresIfItLasts.class);
        assertThat(Stream.of("ManyElections", "PassingElection", "In1970").map(outcomes::get))
                .containsOnly(new AlertFinding.Silent(List.of()));
        assertThat(Stream.of("OtherJobGone", "OtherJobAsZero").map(outcomes::get))
                .containsOnly(new AlertFinding.NotEvaluated(
                        "no data of up{job=\"apiserver\"}", List.of("up{job=\"apiserver\"}")));
        assertThat(outcomes)
                .containsEntry("Always", new AlertFinding.FiresWithoutFault())
                .containsEntry("HalfOfTheData", new AlertFinding.Silent(List.of("cnpg_collector_up")))
                .containsEntry(
                        "OtherProduct",
                        new AlertFinding.NotEvaluated(
                                "no data of cnpg_collector_up{cluster=\"a\"}",
                                List.of("cnpg_collector_up{cluster=\"a\"}")))
                .containsEntry(
                        "FewRequests",
                        new AlertFinding.Undecided("it looks back 1 min, longer than the run", "hold 90"))
                .containsEntry(
                        "LongLookBack", new AlertFinding.Undecided("it looks back 13 h, longer than the run", null));
        assertThat(outcomes.get("GrowingFailures")).extracting("next").isEqualTo("hold 330");
        assertThat(outcomes.get("MyJobDown")).isInstanceOf(AlertFinding.NotEvaluated.class);
        assertThat(outcomes.get("Clumsy")).extracting("why").asString().contains("rules.yaml:23: ", "many-to-many");
    }

    @Test
    void operatorsJob_getsTheRunsSeries_andLongIntervalsMissAShortFault() throws Exception {
        PrometheusIntervals slow = new PrometheusIntervals(Duration.ofSeconds(60), Duration.ofSeconds(60));

        assertThat(outcomes(
                                rules(
                                        "groups: [{name: a, rules: [{alert: A, expr: 'up{job=\"kube-etcd\"} == 0'}]}]",
                                        slow),
                                "kube-etcd")
                        .get("A"))
                .isInstanceOfSatisfying(
                        AlertFinding.Fires.class,
                        fires -> assertThat(fires.phases()).isEqualTo(3));
    }

    @Test
    void slowScrapes_decideWhatARuleSees() throws Exception {
        Map<String, AlertFinding.Outcome> outcomes =
                outcomes(rules("""
                        groups:
                          - name: a
                            rules:
                              - {alert: LongerThanTheFault, expr: up == 0, for: 30s}
                              - {alert: WasDown, expr: "min_over_time(up[5m]) == 0"}
                              - {alert: Flaps, expr: "changes(up[5m]) > 1"}
                              - {alert: Election, expr: "increase(elections_total[15m]) > 0", for: 30s}
                              - {alert: OneSample, expr: "rate(failures_total[1m]) > 0"}
                              - {alert: AtTimes, expr: "rate(failures_total[90s]) > 0"}
                              - {alert: Fallback, expr: "(rate(failures_total[1m]) or rate(failures_total[5m])) > 0"}
                              - {record: "failures:rate", expr: "rate(failures_total[1m])"}
                              - {alert: Recorded, expr: "failures:rate > 0"}
                          - name: b
                            interval: 2m
                            rules:
                              - {alert: SlowGroup, expr: "increase(elections_total[15m]) > 0"}
                        """, new PrometheusIntervals(Duration.ofSeconds(60), Duration.ofSeconds(15))), null);

        assertThat(Stream.of("LongerThanTheFault", "WasDown", "Flaps").map(outcomes::get))
                .as("one scrape in four falls into the 15 s")
                .allSatisfy(outcome -> assertThat(outcome).extracting("phases").isEqualTo(3));
        assertThat(((AlertFinding.Fires) Objects.requireNonNull(outcomes.get("Flaps"))).least())
                .as("only the next scrape sees the second change")
                .isGreaterThan(Duration.ofMinutes(1));
        assertThat(Stream.of("Election", "Fallback", "SlowGroup").map(outcomes::get))
                .allSatisfy(outcome -> assertThat(outcome)
                        .isInstanceOf(AlertFinding.Fires.class)
                        .extracting("phases")
                        .isEqualTo(10));
        assertThat(((AlertFinding.Fires) Objects.requireNonNull(outcomes.get("SlowGroup"))).most())
                .isBetween(Duration.ofSeconds(180), Duration.ofSeconds(183));
        assertThat(outcomes.get("OneSample")).extracting("why").asString().contains("lacks its second sample");
        assertThat(outcomes.get("AtTimes")).extracting("why").asString().contains("only at times");
        assertThat(outcomes.get("Recorded")).extracting("why").asString().startsWith("in failures:rate, rate over");
    }

    @Test
    void rules_areReadFromARunningPrometheus() throws Exception {
        Files.writeString(folder.resolve("rules.yaml"), RULES.replaceFirst(".*QuotedName.*\n", ""));
        Path data = Files.createDirectory(folder.resolve("data"));
        try (ServerSocket target = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                PrometheusServer server = PrometheusServer.start(folder, data, """
                global: {scrape_interval: 20s, evaluation_interval: 30s}
                rule_files: [rules.yaml]
                scrape_configs:
                  - {job_name: kube-etcd, scrape_interval: 12s}
                  - job_name: monitor/0
                    static_configs: [{targets: ["127.0.0.1:%d"], labels: {job: postgres, __scrape_interval__: 45s}}]
                """.formatted(target.getLocalPort()))) {
            PrometheusRules asked = PrometheusRules.of(server.address(), "other");

            assertThat(PrometheusRules.of(server.address(), "etcd").intervals().scrape())
                    .hasSeconds(12);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(PrometheusRules.of(server.address(), "postgres")
                                    .intervals()
                                    .scrape())
                            .hasSeconds(45));
            assertThat(asked.intervals())
                    .isEqualTo(new PrometheusIntervals(Duration.ofSeconds(20), Duration.ofSeconds(30)));
            assertThat(outcomes(asked, null))
                    .hasSize(19)
                    .extractingByKey("AfterAMinute")
                    .isInstanceOf(AlertFinding.FiresIfItLasts.class);
            assertThatThrownBy(() -> PrometheusRules.of(server.address().resolve("/below/"), "etcd"))
                    .hasMessageContaining("/below/api/v1/rules with 404");
        }
    }
}
