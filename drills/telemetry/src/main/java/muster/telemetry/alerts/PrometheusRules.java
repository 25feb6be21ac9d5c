package muster.telemetry.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import muster.engine.error.UserException;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblems;
import muster.engine.yaml.YamlTree;

/**
 * The rules and intervals of a running Prometheus, read through its HTTP API.
 *
 * @param rules all rules
 * @param intervals the scrape interval of the job, and the evaluation interval of groups without their own
 */
public record PrometheusRules(RuleSet rules, PrometheusIntervals intervals) {

    private static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(1);

    /**
     * Queries a Prometheus server.
     *
     * @param server the address, such as {@code http://127.0.0.1:9090} or {@code https://example.org/prometheus}
     * @param job the job that scrapes the run's servers, or else a part of its name; of several, the slowest counts
     * @throws UserException if the server does not answer like Prometheus
     * @throws InterruptedException if this thread is interrupted
     */
    public static PrometheusRules of(URI server, String job) throws InterruptedException {
        try (PrometheusApi api = new PrometheusApi(server, false)) {
            List<Rule> rules = new ArrayList<>();
            for (JsonNode group : api.get("rules").path("groups")) {
                group.path("rules").forEach(rule -> rules.add(rule(rule, group, rules.size())));
            }
            return new PrometheusRules(RuleSet.ofRules(rules), intervals(api, job));
        }
    }

    private static Rule rule(JsonNode reported, JsonNode group, int index) {
        boolean alerts = reported.path("type").asText().equals("alerting");
        String name = reported.path("name").asText();
        String place = "%s, group %s"
                .formatted(group.path("file").asText(), group.path("name").asText());
        Duration interval = seconds(group.path("interval"));
        try {
            return new Rule(
                    alerts,
                    name,
                    place,
                    RuleDocuments.query(reported.path("query").asText()),
                    "",
                    seconds(reported.path("duration")),
                    PrometheusApi.labels(reported.path("labels")),
                    interval.isPositive() ? interval : null,
                    Duration.ZERO,
                    new Rule.Position(place, index));
        } catch (IllegalArgumentException e) {
            return Rule.invalid(alerts, name, place, String.valueOf(e.getMessage()));
        }
    }

    private static Duration seconds(JsonNode number) {
        return Duration.ofMillis(Math.round(number.asDouble() * 1_000));
    }

    private static PrometheusIntervals intervals(PrometheusApi api, String job) throws InterruptedException {
        YamlNode root = YamlTree.read(api.get("status/config").path("yaml").asText(), new YamlProblems())
                .filter(found -> found.value("global").isPresent())
                .orElseThrow(() -> api.invalidResponse("its configuration has no part \"global\"", null));
        YamlNode global = root.value("global").orElseThrow();
        Map<String, Duration> jobs = new HashMap<>();
        // Relabeling may give a target another job and another interval than its configuration has.
        for (JsonNode target : api.get("targets?state=active").path("activeTargets")) {
            PromQuery.duration(target.path("scrapeInterval").asText())
                    .filter(Duration::isPositive)
                    .ifPresent(interval -> jobs.merge(
                            target.path("labels").path("job").asText(),
                            interval,
                            BinaryOperator.maxBy(Duration::compareTo)));
        }
        for (YamlNode config : RuleDocuments.items(root.value("scrape_configs"))) {
            jobs.putIfAbsent(RuleDocuments.text(config, "job_name").orElse(""), interval(config, "scrape_interval"));
        }
        Duration scrape = Optional.ofNullable(jobs.get(job))
                .or(() -> jobs.entrySet().stream()
                        .filter(each -> each.getKey().contains(job))
                        .map(Map.Entry::getValue)
                        .max(Duration::compareTo))
                .orElse(interval(global, "scrape_interval"));
        return new PrometheusIntervals(scrape, interval(global, "evaluation_interval"));
    }

    /** True if the group of a rule is evaluated at another interval than the usual one. */
    public boolean hasGroupIntervals() {
        return rules.rules().stream()
                .anyMatch(rule -> rule.interval() != null && !rule.interval().equals(intervals.evaluation()));
    }

    private static Duration interval(YamlNode owner, String key) {
        return RuleDocuments.text(owner, key)
                .flatMap(PromQuery::duration)
                .filter(Duration::isPositive)
                .orElse(DEFAULT_INTERVAL);
    }
}
