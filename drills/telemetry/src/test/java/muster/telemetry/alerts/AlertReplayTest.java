package muster.telemetry.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import muster.engine.history.ChecksummedLog;
import muster.engine.history.MetricScrape;
import muster.engine.history.RunFolder;
import muster.engine.json.Json;
import muster.engine.report.Report;
import muster.engine.report.SampleEvidence;
import muster.telemetry.PrometheusServer;
import muster.telemetry.metrics.RunMetrics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays the sample run, in which m2 is down from 5 s to 20 s, with real rules that Prometheus evaluates. */
@Tag("servers")
final class AlertReplayTest {

    private static final PrometheusIntervals USUAL =
            new PrometheusIntervals(Duration.ofSeconds(15), Duration.ofSeconds(15));
    private static final String RULES = """
            groups:
              - name: tried
                rules:
                  - record: members:up
                    expr: count by (job) (up == 1)
                  - alert: AtOnce
                    expr: up == 0
                  - alert: AfterAMinute
                    expr: members:up < 3
                    for: 1m
                  - alert: Always
                    expr: vector(1)
                  - alert: Never
                    expr: rate(requests_total{instance="m1"}[1m]) < 5
                  - alert: OtherProduct
                    expr: cnpg_collector_up{cluster="a"} == 0
                  - alert: ALongLookBack
                    expr: up offset 13h == 0
                  - alert: HalfOfTheData
                    expr: up > 1 or cnpg_collector_up > 1
            """;

    @TempDir
    Path folder;

    private Map<String, AlertFinding.Outcome> outcomes(RuleSet rules, PrometheusIntervals intervals) throws Exception {
        RunFolder run = new RunFolder(Files.createDirectory(folder.resolve("run")));
        try (ChecksummedLog log = ChecksummedLog.open(run.serverMetrics())) {
            for (int second = 0; second < 27; second++) {
                for (String member : List.of("m1", "m2", "m3")) {
                    long at = Duration.ofSeconds(second).toNanos();
                    boolean up = !member.equals("m2") || second < 5 || second > 20;
                    log.add(Json.write(new MetricScrape(
                            member, at, at, up, up ? Map.of("requests_total", second * 10.0) : Map.of(), List.of())));
                }
            }
        }
        Report report = SampleEvidence.report();
        Path work = Files.createDirectory(folder.resolve("work"));
        return new AlertReplay(rules, intervals, report, RunMetrics.samples(report, run), work)
                .findings().stream()
                        .collect(Collectors.toMap(
                                AlertFinding::alert, AlertFinding::outcome, (one, other) -> other, HashMap::new));
    }

    @Test
    void rules_getTheirOwnFindings() throws Exception {
        Path rules = Files.writeString(folder.resolve("rules.yaml"), RULES);
        Map<String, AlertFinding.Outcome> outcomes = outcomes(RuleSet.of(List.of(rules)), USUAL);

        assertThat(outcomes.get("AtOnce")).isInstanceOfSatisfying(AlertFinding.Fires.class, fires -> {
            assertThat(fires.phases()).isEqualTo(10);
            assertThat(fires.least()).isLessThan(Duration.ofSeconds(15));
            assertThat(fires.most()).isBetween(Duration.ofSeconds(10), Duration.ofSeconds(16));
        });
        assertThat(outcomes.get("AfterAMinute"))
                .isInstanceOfSatisfying(
                        AlertFinding.FiresIfItLasts.class,
                        fires -> assertThat(fires.least()).isBetween(Duration.ofSeconds(60), Duration.ofSeconds(76)));
        assertThat(outcomes)
                .containsEntry("Always", new AlertFinding.FiresWithoutFault())
                .containsEntry("Never", new AlertFinding.Silent(List.of()))
                .containsEntry("HalfOfTheData", new AlertFinding.Silent(List.of("cnpg_collector_up")))
                .containsEntry(
                        "OtherProduct", new AlertFinding.NotEvaluated("no data of cnpg_collector_up{cluster=\"a\"}"));
        assertThat(outcomes.get("ALongLookBack")).isInstanceOf(AlertFinding.NotEvaluated.class);
    }

    @Test
    void groups_areEvaluatedInTheOrderOfTheFile() throws Exception {
        Path rules = Files.writeString(folder.resolve("rules.yaml"), """
                groups:
                  - {name: a, rules: [{record: "up:a", expr: up}, {alert: Direct, expr: up == 0}]}
                  - {name: b, rules: [{record: "up:b", expr: "up:a"}]}
                  - {name: c, rules: [{record: "up:c", expr: "up:b"}]}
                  - {name: d, rules: [{alert: Chained, expr: "up:c == 0"}]}
                """);

        Map<String, AlertFinding.Outcome> outcomes = outcomes(RuleSet.of(List.of(rules)), USUAL);

        assertThat(outcomes.get("Chained"))
                .isInstanceOf(AlertFinding.Fires.class)
                .isEqualTo(outcomes.get("Direct"));
    }

    @Test
    void shortFault_isMissedInSomePhases() throws Exception {
        Path rules = Files.writeString(
                folder.resolve("rules.yaml"), "groups: [{name: a, rules: [{alert: AtOnce, expr: up == 0}]}]");
        assertThat(outcomes(
                                RuleSet.of(List.of(rules)),
                                new PrometheusIntervals(Duration.ofSeconds(60), Duration.ofSeconds(60)))
                        .get("AtOnce"))
                .isInstanceOfSatisfying(
                        AlertFinding.Fires.class,
                        fires -> assertThat(fires.phases()).isBetween(2, 3));
    }

    @Test
    void rules_areReadFromARunningPrometheus() throws Exception {
        Files.writeString(folder.resolve("rules.yaml"), RULES);
        Path data = Files.createDirectory(folder.resolve("data"));
        try (PrometheusServer server = PrometheusServer.start(
                folder, data, "global: {scrape_interval: 20s, evaluation_interval: 30s}\nrule_files: [rules.yaml]\n")) {
            PrometheusRules asked = PrometheusRules.of(server.address());
            assertThat(asked.intervals())
                    .isEqualTo(new PrometheusIntervals(Duration.ofSeconds(20), Duration.ofSeconds(30)));
            assertThat(outcomes(asked.rules(), asked.intervals()))
                    .hasSize(7)
                    .hasEntrySatisfying(
                            "AfterAMinute",
                            outcome -> assertThat(outcome).isInstanceOf(AlertFinding.FiresIfItLasts.class));
        }
    }

    @Test
    void selectors_areFoundInAllForms() {
        assertThat(SeriesSelectors.of("""
                        sum by (job, le) (rate(http_requests_total{code=~"5..|a}"}[5m] offset 1h)) / on (job) group_left (x)
                          sum(up) without (instance) > bool 1e3 and absent(foo) unless {__name__=~"a.*"} # up2
                        """))
                .containsExactly("http_requests_total{code=~\"5..|a}\"}", "up", "foo", "{__name__=~\"a.*\"}");
        assertThat(SeriesSelectors.longestLookBack("rate(x[5m]) > rate(x[1h30m] offset 2d)"))
                .isEqualTo(Duration.ofDays(2));
    }
}
