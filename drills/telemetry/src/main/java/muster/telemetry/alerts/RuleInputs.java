package muster.telemetry.alerts;

import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.error.UserException;
import muster.engine.member.MetricScrape;
import muster.engine.storage.Folders;
import muster.telemetry.error.TelemetryError;
import muster.telemetry.metrics.SampleGrid;
import muster.telemetry.metrics.SampleSet;
import muster.telemetry.prometheus.RunPrometheus;
import org.jspecify.annotations.Nullable;

/**
 * A Prometheus with what a set of rules reads: the run's own samples, and the results of the recording rules on them. It knows which expressions
 * have their data. Not thread-safe.
 */
final class RuleInputs implements AutoCloseable {

    private static final int MOST_LEVELS = 8;
    private static final Pattern NAME = Pattern.compile("[A-Za-z_:][A-Za-z0-9_:]*");

    /** A matcher of names whose pattern means the same in Java, and cannot take long. */
    private static final Pattern NAME_PATTERN =
            Pattern.compile("[{,]__name__=~\"([\\w:|]*+(?:\\.[*+][\\w:|]*+){0,2})\"");

    private final SampleGrid grid;
    private final Set<String> metrics;
    private final Map<String, List<Rule>> recordingRules;
    private final Path folder;
    private final List<Path> files = new ArrayList<>();
    private final Map<String, Boolean> present = new HashMap<>();

    /** What each recording rule lacks; empty if it has been evaluated. */
    private final Map<Rule, List<String>> lacks = new HashMap<>();

    private @Nullable RunPrometheus server;
    private @Nullable PrometheusApi api;

    private RuleInputs(List<Rule> rules, SampleSet samples) throws IOException {
        grid = samples.grid();
        metrics = samples.metrics();
        recordingRules = rules.stream().filter(rule -> !rule.alerts()).collect(Collectors.groupingBy(Rule::name));
        folder = Files.createTempDirectory("muster-alerts-");
    }

    /**
     * Starts the server, and evaluates the recording rules that the alerts need.
     *
     * @param scrape for this long, the series have their first values before the run and their last ones after it, for the scrapes around it
     * @param renamed changes the labels of the run's series
     */
    static RuleInputs start(List<Rule> rules, SampleSet samples, Duration scrape, UnaryOperator<String> renamed)
            throws IOException, InterruptedException {
        RuleInputs inputs = new RuleInputs(rules, samples);
        boolean started = false;
        try {
            Set<Rule> used = new LinkedHashSet<>();
            rules.stream().filter(Rule::alerts).forEach(alert -> inputs.addWithSources(alert, used));
            try (Writer out = inputs.nextFile()) {
                samples.write(out, inputs.grid.widened(scrape), wanted(used), renamed);
            }
            inputs.restart();
            used.removeIf(Rule::alerts);
            inputs.evaluateRecordingRules(used);
            started = true;
            return inputs;
        } finally {
            if (!started) {
                inputs.close();
            }
        }
    }

    SampleGrid grid() {
        return grid;
    }

    /** Evaluates an expression at each time of the grid. */
    List<PrometheusApi.ResultSeries> evaluate(String expression)
            throws PrometheusApi.QueryFailed, InterruptedException {
        return evaluate(expression, grid);
    }

    List<PrometheusApi.ResultSeries> evaluate(String expression, SampleGrid times)
            throws PrometheusApi.QueryFailed, InterruptedException {
        return Objects.requireNonNull(api)
                .evaluate(expression, times.fromMillis(), times.toMillis(), times.stepMillis());
    }

    /** True if an expression has a result at one time. */
    boolean holdsAt(String expression, long millis) throws PrometheusApi.QueryFailed, InterruptedException {
        return !Objects.requireNonNull(api)
                .evaluate(expression, millis, millis, grid.stepMillis())
                .isEmpty();
    }

    /** Returns the evaluated recording rules that a selector reads. */
    List<Rule> sources(PromExpression.Selector selector) {
        return recordingRules.getOrDefault(selector.metric(), List.of()).stream()
                .filter(rule -> List.of().equals(lacks.get(rule)))
                .toList();
    }

    /** Returns the selectors without which an expression cannot be evaluated, and for which the run has no data. */
    List<String> missing(PromExpression expression) throws PrometheusApi.QueryFailed, InterruptedException {
        if (expression instanceof PromExpression.Selector selector) {
            return missing(selector);
        }
        String operator = expression instanceof PromExpression.Operation operation ? operation.operator() : "";
        Set<String> missing = new LinkedHashSet<>();
        boolean alternative = false;
        boolean absence = false;
        for (PromExpression part :
                operator.equals("unless") ? expression.parts().subList(0, 1) : expression.parts()) {
            List<String> own = missing(part);
            missing.addAll(own);
            alternative |= own.isEmpty() && part.selectors().findAny().isPresent();
            absence |= !own.isEmpty() && testsAbsence(part);
        }
        return operator.equals("or") && alternative && !absence ? List.of() : List.copyOf(missing);
    }

    /** Such an expression has a result because data is missing. */
    private static boolean testsAbsence(PromExpression expression) {
        return (expression instanceof PromExpression.Call call
                        && call.function().matches("absent.*|vector"))
                || expression.parts().stream().anyMatch(RuleInputs::testsAbsence);
    }

    private List<String> missing(PromExpression.Selector selector)
            throws PrometheusApi.QueryFailed, InterruptedException {
        List<Rule> rules = recordingRules.getOrDefault(selector.metric(), List.of());
        if (!rules.isEmpty()) {
            return sources(selector).isEmpty()
                    ? lacks.getOrDefault(
                            rules.getFirst(),
                            List.of(selector.metric() + ", whose recording rules refer to each other"))
                    : List.of();
        }
        Boolean found = present.get(selector.text());
        if (found == null) {
            found = (selector.metric().isEmpty() || metrics.contains(selector.metric()))
                    && !evaluate("count(%s)".formatted(selector.text())).isEmpty();
            present.put(selector.text(), found);
        }
        return found ? List.of() : List.of(selector.text());
    }

    private void addWithSources(Rule first, Set<Rule> used) {
        Deque<Rule> open = new ArrayDeque<>(List.of(first));
        while (!open.isEmpty()) {
            Rule rule = open.pop();
            if (used.add(rule)) {
                sourcesOf(rule).forEach(open::add);
            }
        }
    }

    private Stream<Rule> sourcesOf(Rule rule) {
        return selectors(rule).flatMap(selector -> recordingRules.getOrDefault(selector.metric(), List.of()).stream());
    }

    private static Stream<PromExpression.Selector> selectors(Rule rule) {
        return rule.query() == null
                ? Stream.empty()
                : rule.requireQuery().root().selectors();
    }

    /** Importing only the metrics that the rules read takes a fraction of the time. */
    private static Predicate<String> wanted(Set<Rule> rules) {
        Set<String> names = new HashSet<>(Set.of("muster_drill_active"));
        Set<String> patterns = new HashSet<>();
        rules.stream().flatMap(RuleInputs::selectors).forEach(selector -> {
            names.add(selector.metric());
            if (selector.metric().isEmpty()) {
                Matcher pattern = NAME_PATTERN.matcher(selector.text());
                patterns.add(pattern.find() ? pattern.group(1) : ".*");
            }
        });
        return metric -> names.contains(metric) || patterns.stream().anyMatch(metric::matches);
    }

    /** Prometheus reads imported samples only at its start, so it starts again after each level of rules that has results. */
    private void evaluateRecordingRules(Set<Rule> open) throws IOException, InterruptedException {
        for (int level = 0; level < MOST_LEVELS && !open.isEmpty(); level++) {
            List<Rule> ready = open.stream()
                    .filter(rule -> sourcesOf(rule).noneMatch(open::contains))
                    .toList();
            Map<String, NavigableMap<Long, String>> results = new TreeMap<>();
            for (Rule rule : ready) {
                lacks.put(rule, record(rule, results));
                open.remove(rule);
            }
            if (!results.isEmpty()) {
                try (Writer out = nextFile()) {
                    for (var series : results.entrySet()) {
                        for (var sample : series.getValue().entrySet()) {
                            out.write("%s %s %s\n"
                                    .formatted(
                                            series.getKey(),
                                            sample.getValue(),
                                            BigDecimal.valueOf(sample.getKey(), 3)));
                        }
                    }
                    out.write("# EOF\n");
                }
                restart();
            }
        }
    }

    /** Adds the results of a recording rule, or returns what it lacks. */
    private List<String> record(Rule rule, Map<String, NavigableMap<Long, String>> results)
            throws InterruptedException {
        String failed = "%s, whose rule at %s ".formatted(rule.name(), rule.place());
        if (rule.query() == null
                || !Stream.concat(
                                Stream.of(rule.name()),
                                rule.labels().keySet().stream().map(label -> label.replace(':', ' ')))
                        .allMatch(NAME.asMatchPredicate())) {
            return List.of(failed + "is invalid");
        }
        try {
            List<String> missing = missing(rule.requireQuery().root());
            if (missing.isEmpty()) {
                for (PrometheusApi.ResultSeries series :
                        evaluate(rule.requireQuery().text())) {
                    Map<String, String> labels = new TreeMap<>(series.labels());
                    labels.putAll(rule.labels());
                    labels.remove("__name__");
                    labels.values().removeIf(String::isEmpty);
                    results.computeIfAbsent(
                                    "%s{%s}".formatted(rule.name(), MetricScrape.labels(labels)), _ -> new TreeMap<>())
                            .putAll(series.values());
                }
            }
            return missing;
        } catch (PrometheusApi.QueryFailed e) {
            return List.of(failed + "fails: " + e.getMessage());
        }
    }

    private Writer nextFile() throws IOException {
        files.add(folder.resolve(files.size() + ".om"));
        return Files.newBufferedWriter(files.getLast());
    }

    private void restart() throws IOException, InterruptedException {
        stop();
        RunPrometheus started;
        try {
            started = RunPrometheus.start(files, Duration.ofMillis(grid.stepMillis() - 1), 0, _ -> {});
        } catch (UserException e) {
            // Scripts know this error of "muster alerts" by another code than that of "muster metrics serve".
            throw e.error().template() == TelemetryError.PROMETHEUS_MISSING
                    ? new UserException(TelemetryError.PROGRAM_MISSING.with(e), e.suggestion(), e)
                    : e;
        }
        server = started;
        api = new PrometheusApi(started.address(), true);
    }

    private void stop() throws IOException {
        try (RunPrometheus _ = server;
                PrometheusApi _ = api) {
            server = null;
            api = null;
        }
    }

    @Override
    public void close() throws IOException {
        try {
            stop();
        } finally {
            Folders.delete(folder);
        }
    }
}
