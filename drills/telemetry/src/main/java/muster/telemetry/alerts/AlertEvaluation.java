package muster.telemetry.alerts;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import muster.engine.call.Interval;
import muster.engine.error.UserException;
import muster.engine.evidence.Evidence;
import muster.engine.member.MetricScrape;
import muster.telemetry.error.TelemetryError;
import muster.telemetry.metrics.SampleGrid;
import muster.telemetry.metrics.SampleSet;
import org.jspecify.annotations.Nullable;

/**
 * Determines which alerts a drill would have fired. Prometheus evaluates each expression over what the run recorded, at its real times. The answer
 * follows from the times at which the condition held, as the scrapes and evaluations of the operator's Prometheus would have seen them.
 */
public final class AlertEvaluation {

    /** A longer run shows this much beyond a window. */
    private static final Duration MARGIN = Duration.ofSeconds(30);

    private static final int MOST_NAMED = 3;

    private final RuleInputs inputs;
    private final SampleGrid grid;
    private final PrometheusIntervals intervals;
    private final Function<Duration, Optional<String>> longerRun;
    private final long faultMillis;
    private final long beforeFault;

    /** For each fault, the last time of the grid before its recovery began. */
    private final List<Long> faultEnds;

    /**
     * What to evaluate.
     *
     * @param job the job that scrapes this store in the operator's Prometheus; null for the store's name
     * @param longerRun returns the command that holds the drill's fault for a time; empty if no drill can be that long
     */
    public record Request(
            PrometheusRules rules, @Nullable String job, Function<Duration, Optional<String>> longerRun) {}

    private AlertEvaluation(RuleInputs inputs, Request request, Evidence evidence, Interval faults) {
        this.inputs = inputs;
        this.grid = inputs.grid();
        this.intervals = request.rules().intervals();
        this.longerRun = request.longerRun();
        this.faultMillis = grid.millis(faults.fromNanos());
        this.beforeFault = grid.before(faults.fromNanos() - 1);
        this.faultEnds = evidence.faults().stream()
                .filter(fault -> fault.injected() != null)
                .map(fault -> grid.before(
                        fault.recovered() == null
                                ? faults.toNanos()
                                : fault.recovered().fromNanos()))
                .sorted()
                .toList();
    }

    /**
     * Evaluates all alerting rules, in their order.
     *
     * @throws UserException if the run has no fault, or if this machine has no Prometheus
     */
    public static List<AlertFinding> findings(Request request, Evidence evidence, SampleSet samples)
            throws IOException, InterruptedException {
        Interval faults = evidence.faultWindow()
                .orElseThrow(() -> new UserException(
                        TelemetryError.NO_FAULT_IN_RUN.with(evidence.facts().run()), "muster runs list"));
        String own = "," + MetricScrape.labels(Map.of("job", evidence.facts().store()));
        String theirs = request.job() == null ? own : "," + MetricScrape.labels(Map.of("job", request.job()));
        List<Rule> rules = request.rules().rules().rules();
        if (rules.stream().noneMatch(Rule::alerts)) {
            return List.of();
        }
        try (RuleInputs inputs = RuleInputs.start(
                rules, samples, request.rules().intervals().scrape(), series -> series.replace(own, theirs))) {
            AlertEvaluation evaluation = new AlertEvaluation(inputs, request, evidence, faults);
            List<AlertFinding> findings = new ArrayList<>();
            for (Rule rule : rules.stream().filter(Rule::alerts).toList()) {
                findings.add(new AlertFinding(
                        rule.name(),
                        evaluation.outcome(rule),
                        rule.place(),
                        rule.labels().get("severity")));
            }
            return findings;
        }
    }

    private AlertFinding.Outcome outcome(Rule rule) throws InterruptedException {
        if (rule.query() == null) {
            return new AlertFinding.NotEvaluated("%s: %s".formatted(rule.place(), rule.problem()), List.of());
        }
        try {
            List<String> missing = inputs.missing(rule.requireQuery().root());
            if (!missing.isEmpty()) {
                return new AlertFinding.NotEvaluated(
                        "no data of "
                                + missing.stream().limit(MOST_NAMED).collect(Collectors.joining(", "))
                                + (missing.size() > MOST_NAMED ? ", and more" : ""),
                        missing);
            }
            RuleSampling sampling = new RuleSampling(rule, inputs, intervals);
            Optional<String> shortWindow = sampling.shortWindow();
            return shortWindow.isPresent()
                    ? new AlertFinding.Undecided(shortWindow.get(), null)
                    : evaluated(rule, new RuleWindows(rule.requireQuery().root(), inputs, beforeFault), sampling);
        } catch (PrometheusApi.QueryFailed e) {
            return new AlertFinding.NotEvaluated("%s: %s".formatted(rule.place(), e.getMessage()), List.of());
        }
    }

    private AlertFinding.Outcome evaluated(Rule rule, RuleWindows windows, RuleSampling sampling)
            throws PrometheusApi.QueryFailed, InterruptedException {
        List<PrometheusApi.ResultSeries> results = inputs.evaluate(
                rule.requireQuery().withWindows(selector -> sampling.window(selector, faultEnds.getFirst())));
        long valid = grid.fromMillis() + windows.needed().toMillis();
        if (valid > faultEnds.getLast()) {
            return undecided(
                    "it looks back %s, longer than the run".formatted(length(windows.needed())), windows.needed());
        }
        List<FiringDelay.Episode> episodes = episodes(results, valid, grid.stepMillis());
        Duration calmWindow = windows.calm().stream()
                .map(PromExpression.Selector::range)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        List<FiringDelay.Episode> later = episodes.stream()
                .filter(episode -> episode.from() > beforeFault)
                .toList();
        if (episodes.stream().anyMatch(episode -> episode.holds(beforeFault))
                || (later.isEmpty() && !episodes.isEmpty())) {
            // A counter that stood still for seconds may have moved within a window of hours.
            return grid.fromMillis() + calmWindow.toMillis() > faultEnds.getLast()
                    ? undecided("it looks back %s, longer than the run".formatted(length(calmWindow)), calmWindow)
                    : new AlertFinding.FiresWithoutFault();
        }
        // Scrapes at other offsets may see what those above have missed.
        List<FiringDelay.Episode> dense = sampling.thins()
                ? episodes(
                        inputs.evaluate(rule.requireQuery().text()),
                        Math.max(valid, beforeFault + 1),
                        grid.stepMillis())
                : later;
        if (later.isEmpty() && dense.isEmpty()) {
            return notFired(rule, windows, sampling, later, faultMillis);
        }
        long begin = begin(dense.isEmpty() ? later : dense);
        FiringDelay delay = delay(rule, sampling, later, begin, valid, false);
        if (delay.tenths() > 0) {
            // The end of the run is not the end of the condition.
            if (delay.tenths() < AlertFinding.OFFSETS
                    && wouldLast(rule, windows, sampling, grid.before(Long.MAX_VALUE))) {
                delay = delay(rule, sampling, later, begin, valid, true);
            }
            return new AlertFinding.Fires(delay.tenths(), delay.least(), delay.most());
        }
        AlertFinding.Outcome outcome = notFired(rule, windows, sampling, later, begin);
        boolean longEnough = later.stream()
                .anyMatch(episode ->
                        episode.to() - episode.from() >= rule.pending().toMillis());
        return outcome instanceof AlertFinding.Silent && longEnough
                ? new AlertFinding.Fires(0, delay.least(), delay.most())
                : outcome;
    }

    /** @param goesOn true if an episode that holds at the end of the run has no end; otherwise, it lasts until a scrape has seen it */
    private FiringDelay delay(
            Rule rule, RuleSampling sampling, List<FiringDelay.Episode> later, long begin, long valid, boolean goesOn)
            throws PrometheusApi.QueryFailed, InterruptedException {
        long scrape = intervals.scrape().toMillis();
        long last = grid.before(Long.MAX_VALUE);
        return FiringDelay.of(rule, sampling.schedule(), faultMillis, begin, scraped -> {
            List<FiringDelay.Episode> episodes = later;
            if (sampling.thins()) {
                long first = Math.max(valid, beforeFault + 1);
                first += Math.floorMod(scraped - first, scrape);
                SampleGrid scrapes =
                        new SampleGrid(grid.zeroMillis(), first, Math.max(first, last + scrape - 1), scrape);
                String text = rule.requireQuery().withWindows(selector -> sampling.window(selector, scraped));
                episodes = episodes(inputs.evaluate(text, scrapes), first, scrape);
            }
            return episodes.stream()
                    .map(episode -> episode.to() <= last
                            ? episode
                            : new FiringDelay.Episode(
                                    episode.series(),
                                    episode.from(),
                                    goesOn ? FiringDelay.NEVER : Math.max(episode.to(), episode.from() + scrape)))
                    .toList();
        });
    }

    private static long begin(List<FiringDelay.Episode> episodes) {
        return episodes.stream().mapToLong(FiringDelay.Episode::from).min().orElseThrow();
    }

    /** @param earliest when the condition first held with all samples */
    private AlertFinding.Outcome notFired(
            Rule rule, RuleWindows windows, RuleSampling sampling, List<FiringDelay.Episode> episodes, long earliest)
            throws PrometheusApi.QueryFailed, InterruptedException {
        for (long end : faultEnds) {
            List<FiringDelay.Episode> open =
                    episodes.stream().filter(episode -> episode.holds(end)).toList();
            if (!open.isEmpty() && wouldLast(rule, windows, sampling, end)) {
                // A thinned window shows the fault up to one scrape late.
                long begin = sampling.thins()
                        ? Math.clamp(earliest, begin(open) - intervals.scrape().toMillis(), begin(open))
                        : begin(open);
                FiringDelay delay = FiringDelay.of(
                        rule,
                        sampling.schedule(),
                        faultMillis,
                        begin,
                        _ -> List.of(new FiringDelay.Episode(0, begin, FiringDelay.NEVER)));
                return new AlertFinding.FiresIfItLasts(delay.tenths(), delay.least(), delay.most());
            }
        }
        long end = faultEnds.getFirst();
        for (PromExpression.Selector selector : windows.calm()) {
            if (selector.range().toMillis() > end - faultMillis && windows.changes(selector, lastThird(end), end)) {
                return undecided(
                        "its window of %s was still filling when the fault ended".formatted(length(selector.range())),
                        selector.range());
            }
        }
        long last = grid.before(Long.MAX_VALUE);
        if (episodes.stream().anyMatch(episode -> episode.holds(last)) && wouldLast(rule, windows, sampling, last)) {
            return new AlertFinding.Undecided(
                    "it became true after the fault, and the run ended within its \"for\"", null);
        }
        List<String> without = new ArrayList<>();
        for (PromExpression.Selector selector :
                rule.requireQuery().root().selectors().toList()) {
            without.addAll(inputs.missing(selector));
        }
        return new AlertFinding.Silent(without.stream().distinct().toList());
    }

    /** False if the condition holds only because of an event that leaves a window before {@code for} has passed. */
    private boolean wouldLast(Rule rule, RuleWindows windows, RuleSampling sampling, long end)
            throws PrometheusApi.QueryFailed, InterruptedException {
        String recent = rule.requireQuery()
                .withWindows(selector ->
                        windows.calm().contains(selector) && selector.range().compareTo(rule.pending()) < 0
                                ? PromQuery.window(Duration.ofMillis(
                                        Math.min(selector.range().toMillis(), lastThird(end))))
                                : sampling.window(selector, end));
        return inputs.holdsAt(recent, end);
    }

    private long lastThird(long end) {
        return Math.max(2 * grid.stepMillis(), (end - faultMillis) / 3);
    }

    private AlertFinding.Outcome undecided(String why, Duration window) {
        return new AlertFinding.Undecided(
                why, longerRun.apply(window.plus(MARGIN)).orElse(null));
    }

    /** Returns the episodes from a time on, by their series and then by their time. */
    private static List<FiringDelay.Episode> episodes(List<PrometheusApi.ResultSeries> results, long valid, long step) {
        List<FiringDelay.Episode> episodes = new ArrayList<>();
        for (int series = 0; series < results.size(); series++) {
            int first = episodes.size();
            for (long at : results.get(series).values().tailMap(valid).keySet()) {
                boolean continues =
                        episodes.size() > first && episodes.getLast().to() == at;
                episodes.add(new FiringDelay.Episode(
                        series, continues ? episodes.removeLast().from() : at, at + step));
            }
        }
        return episodes;
    }

    /** Formats a time in whole seconds, such as {@code 1 min 30 s}. */
    public static String length(Duration duration) {
        Duration rounded = Duration.ofSeconds(Math.round(duration.toMillis() / 1e3));
        String text = (rounded.toHours() > 0 ? rounded.toHours() + " h " : "")
                + (rounded.toMinutesPart() > 0 ? rounded.toMinutesPart() + " min " : "")
                + (rounded.toSecondsPart() > 0 || rounded.isZero() ? rounded.toSecondsPart() + " s" : "");
        return text.strip();
    }
}
