package muster.telemetry.alerts;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.engine.yaml.QuotedText;

/**
 * A parsed PromQL expression. Prometheus has no API for this before version 3. This parser accepts more than Prometheus, which has the last word.
 * Limits: 20 000 characters, and 50 levels of parentheses.
 */
final class PromQuery {

    private static final int MOST_CHARACTERS = 20_000;
    private static final int MOST_LEVELS = 50;

    private static final Pattern TOKEN = Pattern.compile("""
            "(?:[^"\\\\]++|\\\\.)*+"|'(?:[^'\\\\]++|\\\\.)*+'|`[^`]*+`|#.*+|\\[[^]]*+]\
            |[0-9.]++(?:[eE][-+][0-9]++|[0-9A-Za-z_.]*+)|[A-Za-z_:][A-Za-z0-9_:]*+|[=!<>]=|[=!]~|\\S""");
    private static final Pattern DURATION = Pattern.compile("([0-9]{1,7})(ms|s|m|h|d|w|y)");
    private static final Map<String, Long> UNIT_MILLIS = Map.of(
            "ms",
            1L,
            "s",
            1_000L,
            "m",
            60_000L,
            "h",
            3_600_000L,
            "d",
            86_400_000L,
            "w",
            604_800_000L,
            "y",
            31_536_000_000L);
    private static final Set<String> MATCHING =
            Set.of("+", "-", "*", "/", "%", "^", "==", "!=", "<", ">", "<=", ">=", "atan2", "and");

    private static final Pattern NEWER_FUNCTION = Pattern.compile("""
            sort_by_label(_desc)?|limitk|limit_ratio|info|double_exponential_smoothing|histogram_(avg|stddev|stdvar)\
            |(mad|first|ts_of_[a-z]+)_over_time""");

    /** Selectors and ranges are written back in the syntax of Prometheus 2. */
    private final List<String> tokens;

    /** The ranges of selectors, by the index of their token. */
    private final Map<Integer, PromExpression.Selector> ranges = new HashMap<>();

    private final PromExpression root;
    private boolean version3;
    private int at;
    private int level;

    /** @throws IllegalArgumentException if the text is no expression; the message says why */
    PromQuery(String text) {
        if (text.length() > MOST_CHARACTERS) {
            throw new IllegalArgumentException("it has more than %d characters".formatted(MOST_CHARACTERS));
        }
        tokens = TOKEN.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(token -> !token.startsWith("#"))
                .collect(Collectors.toCollection(ArrayList::new));
        root = expression();
        if (at < tokens.size()) {
            throw unexpected();
        }
    }

    PromExpression root() {
        return root;
    }

    /** True if it has a quoted name, or a function that the Prometheus of Debian 12 lacks. */
    boolean needsVersion3() {
        return version3;
    }

    /** Returns the text for Prometheus. */
    String text() {
        return withWindows(selector -> window(selector.range()));
    }

    /** Returns the text with other texts for the ranges of its selectors. */
    String withWindows(Function<PromExpression.Selector, String> window) {
        List<String> changed = new ArrayList<>(tokens);
        ranges.forEach((index, selector) -> changed.set(index, window.apply(selector)));
        return String.join(" ", changed);
    }

    static String window(Duration range) {
        return "[%dms]".formatted(range.toMillis());
    }

    /** Parses a duration such as {@code 1h30m}, or a number of seconds. */
    static Optional<Duration> duration(String text) {
        if (text.matches("[0-9]{1,9}(\\.[0-9]{1,9})?")) {
            return Optional.of(Duration.ofMillis(Math.round(Double.parseDouble(text) * 1_000)));
        }
        return text.matches("(?:%s){1,7}".formatted(DURATION))
                ? Optional.of(Duration.ofMillis(DURATION.matcher(text)
                        .results()
                        .mapToLong(part -> Long.parseLong(part.group(1)) * UNIT_MILLIS.getOrDefault(part.group(2), 0L))
                        .sum()))
                : Optional.empty();
    }

    private PromExpression expression() {
        if (++level > MOST_LEVELS) {
            throw new IllegalArgumentException("it is nested deeper than %d levels".formatted(MOST_LEVELS));
        }
        List<PromExpression> operands = new ArrayList<>(List.of(conjunction()));
        while (peek().equals("or")) {
            operator();
            operands.add(conjunction());
        }
        level--;
        return operands.size() == 1 ? operands.getFirst() : new PromExpression.Operation("or", operands);
    }

    /** In {@code a unless b and c}, only {@code b} may be without data. */
    private PromExpression conjunction() {
        List<PromExpression> needed = new ArrayList<>(List.of(operand()));
        List<PromExpression> excluded = new ArrayList<>();
        List<PromExpression> current = needed;
        while (peek().equals("unless") || MATCHING.contains(peek())) {
            current = peek().equals("unless") ? excluded : peek().equals("and") ? needed : current;
            operator();
            current.add(operand());
        }
        PromExpression all = needed.size() == 1 ? needed.getFirst() : new PromExpression.Operation("", needed);
        excluded.addFirst(all);
        return excluded.size() == 1 ? all : new PromExpression.Operation("unless", excluded);
    }

    private void operator() {
        at++;
        accept("bool");
        if (accept("on") || accept("ignoring")) {
            labelList();
        }
        if ((accept("group_left") || accept("group_right")) && peek().equals("(")) {
            labelList();
        }
    }

    private PromExpression operand() {
        while (peek().equals("-") || peek().equals("+")) {
            at++;
        }
        PromExpression operand = primary();
        Duration range = Duration.ZERO;
        int rangeToken = -1;
        if (peek().startsWith("[")) {
            String[] parts = peek().replaceAll("[\\[\\]\\s]", "").split(":", -1);
            range = length(parts[0]);
            rangeToken = parts.length == 1 ? at : -1;
            at++;
        }
        Duration offset = modifiers();
        if (operand instanceof PromExpression.Selector selector && (range.isZero() || rangeToken >= 0)) {
            var complete = new PromExpression.Selector(selector.metric(), selector.text(), range, offset);
            if (rangeToken >= 0) {
                ranges.put(rangeToken, complete);
            }
            return complete;
        }
        return range.isZero() ? operand : new PromExpression.Subquery(operand, range.plus(offset));
    }

    /** Reads {@code offset} and {@code @}, and returns the offset. */
    private Duration modifiers() {
        Duration offset = Duration.ZERO;
        while (peek().equals("offset") || peek().equals("@")) {
            if (accept("offset")) {
                accept("-");
                offset = length(next());
            } else {
                next();
                next();
                if (accept("(")) {
                    expect(")");
                }
            }
        }
        return offset;
    }

    private PromExpression primary() {
        if (accept("(")) {
            PromExpression inner = expression();
            expect(")");
            return inner;
        }
        if (peek().matches("(?s)[0-9.\"'`].*|inf|nan")) {
            at++;
            return new PromExpression.Literal();
        }
        int from = at;
        String name = peek().matches("[a-z_:].*") ? next() : "";
        if (!name.isEmpty() && (grouping() || peek().equals("("))) {
            return call(name);
        }
        if (name.isEmpty() && !peek().equals("{")) {
            throw unexpected();
        }
        return selector(name, from);
    }

    private PromExpression call(String function) {
        version3 |= NEWER_FUNCTION.matcher(function).matches();
        List<PromExpression> arguments = new ArrayList<>();
        expect("(");
        while (!accept(")")) {
            arguments.add(expression());
            if (!peek().equals(")")) {
                expect(",");
            }
        }
        grouping();
        return new PromExpression.Call(function, arguments);
    }

    private PromExpression selector(String name, int from) {
        String metric = name;
        if (accept("{")) {
            while (!accept("}")) {
                int first = at;
                String label = next();
                String plain = label.replaceAll("^[\"'`]|[\"'`]$", "");
                version3 |= !plain.equals(label);
                if (peek().equals(",") || peek().equals("}")) {
                    // Prometheus 3 takes a quoted name for the metric.
                    tokens.set(first, "__name__=" + label);
                    metric = plain;
                } else {
                    tokens.set(first, plain.matches("\\w+") ? plain : label);
                    boolean equal = next().equals("=");
                    String value = next();
                    if (plain.equals("__name__") && equal && value.length() > 1) {
                        metric = value.substring(1, value.length() - 1);
                    }
                }
                accept(",");
            }
        }
        return new PromExpression.Selector(
                metric, String.join("", tokens.subList(from, at)), Duration.ZERO, Duration.ZERO);
    }

    private boolean grouping() {
        boolean groups = accept("by") || accept("without");
        if (groups) {
            labelList();
        }
        return groups;
    }

    private void labelList() {
        expect("(");
        while (!accept(")")) {
            next();
        }
    }

    private static Duration length(String text) {
        return duration(text).orElseThrow(() -> new IllegalArgumentException(QuotedText.of(text) + " is no duration"));
    }

    /** Keywords may have any case. */
    private String peek() {
        return at < tokens.size() ? tokens.get(at).toLowerCase(Locale.ROOT) : "";
    }

    private String next() {
        if (at == tokens.size()) {
            throw unexpected();
        }
        return tokens.get(at++);
    }

    @CanIgnoreReturnValue
    private boolean accept(String token) {
        boolean found = peek().equals(token);
        at += found ? 1 : 0;
        return found;
    }

    private void expect(String token) {
        if (!accept(token)) {
            throw unexpected();
        }
    }

    private IllegalArgumentException unexpected() {
        return new IllegalArgumentException(
                at == tokens.size() ? "it ends too early" : QuotedText.of(tokens.get(at)) + " is not expected here");
    }
}
