package muster.telemetry.alerts;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.engine.error.UserException;
import muster.engine.history.Evidence;
import muster.engine.history.Interval;
import muster.engine.report.Report;
import muster.telemetry.error.TelemetryError;
import muster.telemetry.metrics.SampleSet;

/**
 * Determines which alerts would have fired during a drill. Prometheus's own {@code promtool} evaluates the rules on the run's metrics, as
 * the operator's Prometheus would have scraped them.
 */
public final class AlertReplay {

    /** The number of offsets for the first scrape, spread evenly over the scrape interval. */
    public static final int PHASES = 10;

    private static final YAMLMapper YAML = new YAMLMapper();

    /** The label that shows to which query a result belongs. */
    private static final String MARK = "muster_asked";

    private static final Pattern ANSWER = Pattern.compile("\\{(?<labels>[^{}]*)} (?<value>[0-9.E+-]+)");
    private static final Pattern LABEL = Pattern.compile("(?<name>[a-z_]+)=\"(?<value>(?:[^\"\\\\]|\\\\.)*)\"");

    private final RuleSet rules;
    private final PrometheusIntervals intervals;
    private final PromtoolInput replay;
    private final Path folder;

    /**
     * @param rules the rules to evaluate
     * @param intervals the intervals of Prometheus
     * @param report the report of a run with an injected fault
     * @param metrics the run's metrics
     * @param folder an empty folder for promtool's input files
     */
    public AlertReplay(RuleSet rules, PrometheusIntervals intervals, Report report, SampleSet metrics, Path folder) {
        this.rules = rules;
        this.intervals = intervals;
        this.replay = new PromtoolInput(
                metrics, broken(report.evidence()), report.findings().endNanos(), intervals.scrape());
        this.folder = folder;
    }

    /** Returns the interval from the first injection to the start of the first recovery. */
    private static Interval broken(Evidence evidence) {
        Interval fault = evidence.faultWindow()
                .orElseThrow(() -> new UserException(
                        TelemetryError.NO_FAULT_IN_RUN.with(evidence.facts().run()), "muster runs list"));
        long recovery = evidence.faults().stream()
                .map(Evidence.FaultRecord::recovered)
                .filter(Objects::nonNull)
                .mapToLong(Interval::fromNanos)
                .min()
                .orElse(fault.toNanos());
        return new Interval(fault.fromNanos(), Math.max(fault.fromNanos(), recovery));
    }

    private record Firing(String alert, PromtoolInput.Variant variant, Duration afterFault) {}

    /**
     * Evaluates all alerting rules, in their order.
     *
     * @throws UserException if this machine has no promtool, or if promtool rejects the rules
     * @throws InterruptedException if this thread is interrupted
     */
    public List<AlertFinding> findings() throws IOException, InterruptedException {
        List<PromtoolInput.Variant> variants = new ArrayList<>();
        for (int phase = 0; phase < PHASES; phase++) {
            Duration offset = intervals.scrape().multipliedBy(phase).dividedBy(PHASES);
            variants.add(new PromtoolInput.Variant(offset, false));
            variants.add(new PromtoolInput.Variant(offset, true));
        }
        List<String> selectors = rules.expressions().stream()
                .flatMap(rule -> SeriesSelectors.of(rule).stream())
                .distinct()
                .toList();
        Path tests = folder.resolve("tests.yaml");
        ObjectNode file = tests(variants, selectors);
        // Otherwise promtool evaluates the groups in random order, which shifts an alert on another group's recording
        // rule.
        rules.write(folder.resolve("rules.yaml")).forEach(file.putArray("group_eval_order")::add);
        Files.writeString(tests, YAML.writeValueAsString(file));
        List<Firing> firings = new ArrayList<>();
        Set<String> found = new HashSet<>();
        for (Map<String, String> answer : answers(promtool(tests))) {
            String asked = answer.getOrDefault(MARK, "");
            if (asked.startsWith("selector ")) {
                found.add(selectors.get(Integer.parseInt(asked.substring("selector ".length()))));
            } else if (asked.startsWith("way ")) {
                PromtoolInput.Variant variant = variants.get(Integer.parseInt(asked.substring("way ".length())));
                Duration at =
                        Duration.ofMillis(Math.round(Double.parseDouble(Objects.requireNonNull(answer.get(""))) * 1e3));
                firings.add(new Firing(
                        Objects.requireNonNull(answer.get("alertname")),
                        variant,
                        at.minus(replay.faultBegins(variant))));
            }
        }
        return rules.alerts().stream()
                .map(alert -> new AlertFinding(alert.name(), outcome(alert, firings, found)))
                .toList();
    }

    private static AlertFinding.Outcome outcome(RuleSet.Alert alert, List<Firing> firings, Set<String> found) {
        List<Firing> own = firings.stream()
                .filter(firing -> firing.alert().equals(alert.name()))
                .toList();
        if (own.stream().anyMatch(firing -> firing.afterFault().isNegative())) {
            return new AlertFinding.FiresWithoutFault();
        }
        List<Duration> real = times(own, false);
        if (!real.isEmpty()) {
            return new AlertFinding.Fires(real.size(), real.getFirst(), real.getLast());
        }
        List<Duration> lasting = times(own, true);
        if (!lasting.isEmpty()) {
            return new AlertFinding.FiresIfItLasts(lasting.size(), lasting.getFirst(), lasting.getLast());
        }
        if (SeriesSelectors.longestLookBack(alert.expression()).compareTo(PromtoolInput.LONGEST_LOOK_BACK) > 0) {
            return new AlertFinding.NotEvaluated("it looks back further than 30 minutes");
        }
        List<String> selectors = SeriesSelectors.of(alert.expression());
        List<String> without =
                selectors.stream().filter(selector -> !found.contains(selector)).toList();
        return !selectors.isEmpty() && without.size() == selectors.size()
                ? new AlertFinding.NotEvaluated("no data of " + String.join(", ", without))
                : new AlertFinding.Silent(without);
    }

    /** Returns the delay of the first alert for each scrape offset, the shortest first. */
    private static List<Duration> times(List<Firing> firings, boolean lasting) {
        return firings.stream()
                .filter(firing -> firing.variant().lasting() == lasting)
                .collect(Collectors.toMap(
                        Firing::variant, Firing::afterFault, (one, other) -> one.compareTo(other) < 0 ? one : other))
                .values()
                .stream()
                .sorted()
                .toList();
    }

    private ObjectNode tests(List<PromtoolInput.Variant> variants, List<String> selectors) {
        ObjectNode file = YAML.createObjectNode();
        file.putArray("rule_files").add("rules.yaml");
        file.put("evaluation_interval", intervals.evaluation().toMillis() + "ms");
        ArrayNode tests = file.putArray("tests");
        Predicate<String> wanted = wanted(selectors);
        for (int i = 0; i < variants.size(); i++) {
            PromtoolInput.Variant variant = variants.get(i);
            ObjectNode test = tests.addObject();
            test.put("interval", intervals.scrape().toMillis() + "ms");
            ArrayNode series = test.putArray("input_series");
            replay.series(variant, wanted)
                    .forEach((name, values) ->
                            series.addObject().put("series", name).put("values", values));
            ArrayNode operations = test.putArray("promql_expr_test");
            String end = replay.length(variant).toSeconds() + "s";
            ask(
                    operations,
                    end,
                    "way " + i,
                    "min_over_time(timestamp(ALERTS{alertstate=\"firing\"})[%ds:%dms])"
                            .formatted(
                                    replay.length(variant)
                                            .minus(PromtoolInput.LONGEST_LOOK_BACK)
                                            .toSeconds(),
                                    intervals.evaluation().toMillis()));
            for (int each = 0; i == 0 && each < selectors.size(); each++) {
                ask(
                        operations,
                        end,
                        "selector " + each,
                        "count(last_over_time(%s[%s]))".formatted(selectors.get(each), end));
            }
        }
        return file;
    }

    /** Adds a query that expects an empty result. promtool then prints the actual result. */
    private static void ask(ArrayNode operations, String at, String grade, String expression) {
        operations
                .addObject()
                .put("expr", "label_replace(%s, \"%s\", \"%s\", \"\", \"\")".formatted(expression, MARK, grade))
                .put("eval_time", at);
    }

    private static Predicate<String> wanted(List<String> selectors) {
        Set<String> metrics = new HashSet<>();
        for (String selector : selectors) {
            String metric = SeriesSelectors.metric(selector).orElse(null);
            if (metric == null) {
                return series -> true;
            }
            metrics.add(metric);
        }
        return series -> metrics.contains(series.substring(0, series.indexOf('{')));
    }

    /** Parses the results. Each has its labels, and its value under an empty name. */
    private static List<Map<String, String>> answers(String text) {
        return ANSWER.matcher(text)
                .results()
                .map(answer -> {
                    Map<String, String> labels = new HashMap<>(Map.of("", answer.group("value")));
                    Matcher each = LABEL.matcher(answer.group("labels"));
                    while (each.find()) {
                        labels.put(each.group("name"), each.group("value"));
                    }
                    return labels;
                })
                .toList();
    }

    private String promtool(Path tests) throws InterruptedException {
        try {
            Process process = new ProcessBuilder("promtool", "test", "rules", tests.toString())
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
            String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            // promtool fails for every non-empty result, because the test expects an empty one.
            if (process.waitFor() == 0 || text.contains("got:")) {
                return text;
            }
            throw new UserException(
                    TelemetryError.RULES_REJECTED.with(text.strip().lines().reduce("", (one, last) -> last)),
                    "promtool check rules FILE");
        } catch (IOException e) {
            throw new UserException(TelemetryError.PROGRAM_MISSING.with(e), "apt-get install prometheus", e);
        }
    }
}
