package muster.telemetry.alerts;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the series selectors in a PromQL expression. Prometheus has no API for this before version 3, so this class parses the expression
 * itself (prometheus.io, "Querying basics" and "Operators").
 */
final class SeriesSelectors {

    private static final Pattern WORD = Pattern.compile("""
            (?<text>"(?:[^"\\\\]|\\\\.)*"|'(?:[^'\\\\]|\\\\.)*'|`[^`]*`)\
            |(?<matchers>\\{(?:[^}"'`]|"(?:[^"\\\\]|\\\\.)*"|'(?:[^'\\\\]|\\\\.)*'|`[^`]*`)*})\
            |(?<range>\\[[^]]*])\
            |(?<number>[0-9][0-9A-Za-z.]*)\
            |(?<name>[A-Za-z_:][A-Za-z0-9_:]*)\
            |(?<open>\\()|(?<comment>#.*)|(?<other>\\S)""");

    private static final Set<String> LABEL_LISTS =
            Set.of("by", "without", "on", "ignoring", "group_left", "group_right");
    private static final Set<String> OPERATORS = Set.of("and", "or", "unless", "offset", "bool", "atan2", "inf", "nan");
    private static final Pattern DURATION = Pattern.compile("(\\d+)(ms|s|m|h|d|w|y)");
    private static final Map<String, Duration> UNITS = Map.of(
            "ms", Duration.ofMillis(1),
            "s", Duration.ofSeconds(1),
            "m", Duration.ofMinutes(1),
            "h", Duration.ofHours(1),
            "d", Duration.ofDays(1),
            "w", Duration.ofDays(7),
            "y", Duration.ofDays(365));

    private SeriesSelectors() {}

    /** Returns each selector once, with its label matchers, but without range and offset. */
    static List<String> of(String expression) {
        List<MatchResult> words = WORD.matcher(expression).results().toList();
        List<String> selectors = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            String matchers = words.get(i).group("matchers");
            String name = words.get(i).group("name");
            if (matchers != null) {
                selectors.add(matchers);
            }
            if (name == null || OPERATORS.contains(name.toLowerCase(Locale.ROOT))) {
                continue;
            }
            MatchResult next = i + 1 < words.size() ? words.get(i + 1) : null;
            if (next != null && next.group("open") != null) {
                // Either a function call, or a list of labels for matching or grouping.
                i = LABEL_LISTS.contains(name) ? closing(words, i + 1) : i + 1;
            } else if (next != null && next.group("matchers") != null) {
                selectors.add(name + next.group("matchers"));
                i++;
            } else if (!LABEL_LISTS.contains(name) && !groups(next)) {
                selectors.add(name);
            }
        }
        return selectors.stream().distinct().toList();
    }

    /** True for {@code by} and {@code without}, which follow the name of an aggregation. */
    private static boolean groups(@Nullable MatchResult word) {
        return word != null && ("by".equals(word.group("name")) || "without".equals(word.group("name")));
    }

    private static int closing(List<MatchResult> words, int from) {
        int at = from;
        while (at < words.size() && !")".equals(words.get(at).group())) {
            at++;
        }
        return at;
    }

    /** Returns the metric's name in a selector; empty if it has none. */
    static Optional<String> metric(String selector) {
        int matchers = selector.indexOf('{');
        String name = matchers < 0 ? selector : selector.substring(0, matchers);
        return name.isEmpty() ? Optional.empty() : Optional.of(name);
    }

    /** Returns the longest range or offset in an expression. */
    static Duration longestLookBack(String expression) {
        Duration longest = Duration.ZERO;
        Matcher ranges = Pattern.compile("\\[([^]:]*)|offset\\s+(\\S+)").matcher(expression);
        while (ranges.find()) {
            Duration length = duration(ranges.group(1) == null ? ranges.group(2) : ranges.group(1));
            longest = length.compareTo(longest) > 0 ? length : longest;
        }
        return longest;
    }

    /** Parses a duration in Prometheus's notation, such as {@code 1h30m}. */
    static Duration duration(String text) {
        return DURATION.matcher(text)
                .results()
                .map(part ->
                        UNITS.getOrDefault(part.group(2), Duration.ZERO).multipliedBy(Long.parseLong(part.group(1))))
                .reduce(Duration.ZERO, Duration::plus);
    }
}
