package muster.telemetry.alerts;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What the operator's intervals mean for one alert. The run has a sample for each second, and the operator's Prometheus one for each scrape. */
final class RuleSampling {

    private static final Set<String> NEED_TWO_SAMPLES =
            Set.of("rate", "increase", "delta", "irate", "idelta", "deriv", "predict_linear", "changes", "resets");

    /** These count or pick samples. A rate over fewer samples is the same rate, only later. */
    private static final String OF_SAMPLES = "changes|resets|(?!last|present).*_over_time";

    private final Rule alert;
    private final RuleInputs inputs;
    private final PrometheusIntervals intervals;
    private final Set<PromExpression.Selector> thinned = new HashSet<>();
    private final Map<Rule, Duration> delays = new HashMap<>();

    RuleSampling(Rule alert, RuleInputs inputs, PrometheusIntervals intervals) {
        this.alert = alert;
        this.inputs = inputs;
        this.intervals = intervals;
        findThinned(alert.requireQuery().root());
    }

    private void findThinned(PromExpression expression) {
        for (PromExpression part : expression.parts()) {
            if (expression instanceof PromExpression.Call call
                    && call.function().matches(OF_SAMPLES)
                    && part instanceof PromExpression.Selector selector
                    && selector.offset().isZero()
                    && inputs.sources(selector).isEmpty()) {
                thinned.add(selector);
            }
            findThinned(part);
        }
    }

    /** True if the expression's value depends on which samples a window has. */
    boolean thins() {
        return !thinned.isEmpty();
    }

    /** Returns the window of a selector with only the samples of a Prometheus that scrapes at this time, among others. */
    String window(PromExpression.Selector selector, long scrapeMillis) {
        if (!thinned.contains(selector)) {
            return PromQuery.window(selector.range());
        }
        // A subquery has its steps at multiples of its interval, so the series is moved there, and the result back.
        long interval = intervals.scrape().toMillis();
        return "offset %1$dms [%2$dms:%3$dms] offset -%1$dms"
                .formatted(
                        interval - Math.floorMod(scrapeMillis, interval),
                        selector.range().toMillis(),
                        interval);
    }

    FiringDelay.Schedule schedule() {
        return new FiringDelay.Schedule(new PrometheusIntervals(intervals.scrape(), evaluation(alert)), delay(alert));
    }

    /** A rule sees the current result only of the earlier rules of its own group. */
    private Duration delay(Rule rule) {
        Duration longest = delays.get(rule);
        if (longest == null) {
            longest = Duration.ZERO;
            for (Rule source : sources(rule.requireQuery().root()).toList()) {
                Duration own = delay(source).plus(source.precedes(rule) ? Duration.ZERO : evaluation(source));
                longest = own.compareTo(longest) > 0 ? own : longest;
            }
            delays.put(rule, longest);
        }
        return longest;
    }

    private Stream<Rule> sources(PromExpression expression) {
        return expression.selectors().flatMap(selector -> inputs.sources(selector).stream());
    }

    private Duration evaluation(Rule rule) {
        return Objects.requireNonNullElse(rule.interval(), intervals.evaluation());
    }

    /** Describes a window of the alert, or of a recording rule that it reads, that lacks the samples for a result; empty if there is none. */
    Optional<String> shortWindow() throws PrometheusApi.QueryFailed, InterruptedException {
        var _ = delay(alert);
        for (Rule rule : Stream.concat(
                        Stream.of(alert), delays.keySet().stream().sorted(Rule.BY_PLACE))
                .toList()) {
            Optional<String> found = shortWindow(rule.requireQuery().root(), List.of());
            if (found.isPresent()) {
                return found.map(why -> rule.equals(alert) ? why : "in %s, %s".formatted(rule.name(), why));
            }
        }
        return Optional.empty();
    }

    /** @param fallbacks the selectors after an {@code or}; one with a longer window stands in for a short one */
    private Optional<String> shortWindow(PromExpression expression, List<PromExpression.Selector> fallbacks)
            throws PrometheusApi.QueryFailed, InterruptedException {
        List<PromExpression.Selector> others = expression instanceof PromExpression.Operation operation
                        && operation.operator().equals("or")
                ? operation.selectors().toList()
                : fallbacks;
        for (PromExpression part : expression.parts()) {
            Optional<String> found =
                    expression instanceof PromExpression.Call call && part instanceof PromExpression.Selector selector
                            ? shortWindow(call.function(), selector, others)
                            : shortWindow(part, others);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<String> shortWindow(
            String function, PromExpression.Selector selector, List<PromExpression.Selector> fallbacks)
            throws PrometheusApi.QueryFailed, InterruptedException {
        Duration interval =
                sources(selector).map(this::evaluation).max(Duration::compareTo).orElse(intervals.scrape());
        boolean two = NEED_TWO_SAMPLES.contains(function);
        Duration needed = interval.multipliedBy(two ? 2 : 1);
        if (selector.range().isZero()
                || Stream.concat(Stream.of(selector), fallbacks.stream())
                        .anyMatch(each -> each.text().equals(selector.text())
                                && each.range().compareTo(needed) >= 0)
                || !inputs.missing(selector).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("%s over %s %s at a sample every %s; widen the window to at least %s"
                .formatted(
                        function,
                        AlertEvaluation.length(selector.range()),
                        two && selector.range().compareTo(interval) <= 0
                                ? "lacks its second sample"
                                : "has a result only at times",
                        AlertEvaluation.length(interval),
                        AlertEvaluation.length(needed)));
    }
}
