package muster.telemetry.alerts;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An alerting rule or a recording rule.
 *
 * @param name the alert's name, or that of the recorded metric
 * @param place where the operator finds it, such as {@code rules.yaml:12}
 * @param query its expression; null if the rule is invalid
 * @param problem why the rule is invalid; empty if it is valid
 * @param pending its {@code for}
 * @param interval how often its group is evaluated; null for Prometheus's default
 * @param queryOffset how far behind the present its group is evaluated
 * @param position where it stands in its group
 */
record Rule(
        boolean alerts,
        String name,
        String place,
        @Nullable PromQuery query,
        String problem,
        Duration pending,
        Map<String, String> labels,
        @Nullable Duration interval,
        Duration queryOffset,
        Position position) {

    static final Comparator<Rule> BY_PLACE = Comparator.comparing(Rule::place).thenComparing(Rule::name);

    /** @param group identifies a group among all others */
    record Position(String group, int index) {}

    static Rule invalid(boolean alerts, String name, String place, String problem) {
        return new Rule(
                alerts, name, place, null, problem, Duration.ZERO, Map.of(), null, Duration.ZERO, new Position("", 0));
    }

    /** True if Prometheus evaluates this rule just before another one, in one go. */
    boolean precedes(Rule other) {
        return position.group().equals(other.position.group()) && position.index() < other.position.index();
    }

    /** Returns the expression of a valid rule. */
    PromQuery requireQuery() {
        return Objects.requireNonNull(query);
    }
}
