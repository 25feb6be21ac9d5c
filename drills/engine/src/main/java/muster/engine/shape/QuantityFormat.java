package muster.engine.shape;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** Defines texts with a unit: durations, rates and percentages. */
public final class QuantityFormat {

    /** The highest number of calls per second from one Muster process. At higher rates the tool would influence its own measurements. */
    public static final int RATE_LIMIT = 2_000;

    /** The longest deadline of a call. A longer one would hide how long a client is blocked by a single call. */
    public static final Duration DEADLINE_LIMIT = Duration.ofSeconds(1);

    /** The maximum duration of a drill, including the time that it waits. */
    public static final Duration DRILL_LIMIT = Duration.ofMinutes(30);

    /** Parts such as {@code 1m}, {@code 1.5s} and {@code 5 s}. */
    private static final String PART = "([0-9]{1,7}(?:\\.[0-9]{1,3})?) ?(ms|sec|s|min|m|h)";

    private static final Pattern PARTS = Pattern.compile(PART);
    private static final Pattern TIME = Pattern.compile("^(?=.*[1-9])(?:" + PART + " ?){1,4}$");

    /** A duration such as {@code 250ms}, {@code 5s} or {@code 2m}. */
    public static final FormattedShape<Duration> LENGTH = new FormattedShape<>(
            "a duration such as 250ms, 5s or 2m, at most %s".formatted(describe(DRILL_LIMIT)),
            TIME,
            text -> duration(text).filter(length -> length.compareTo(DRILL_LIMIT) <= 0));

    /** The deadline of a call. */
    public static final FormattedShape<Duration> DEADLINE = lengthUpTo(DEADLINE_LIMIT);

    /** A rate such as {@code 200/s}. */
    public static final FormattedShape<Integer> RATE = new FormattedShape<>(
            "calls per second such as 200/s, at most %d/s".formatted(RATE_LIMIT),
            Pattern.compile("^[1-9][0-9]{0,5} ?/ ?s$"),
            text -> Optional.of(number(text)).filter(rate -> rate <= RATE_LIMIT));

    /** A percentage such as {@code 50%}. */
    public static final FormattedShape<Integer> PERCENT = new FormattedShape<>(
            "a percentage from 0% to 100%",
            Pattern.compile("^(100|[1-9]?[0-9]) ?%$"), text -> Optional.of(number(text)));

    private QuantityFormat() {}

    /** Returns the format of a short duration. */
    public static FormattedShape<Duration> lengthUpTo(Duration limit) {
        return new FormattedShape<>(
                "a duration such as 250ms, at most %s".formatted(describe(limit)),
                TIME,
                text -> duration(text).filter(length -> length.compareTo(limit) <= 0));
    }

    /** Formats a duration as it is written in a drill. */
    public static String describe(Duration length) {
        if (length.toMillis() % 1_000 != 0) {
            return length.toMillis() + "ms";
        }
        return length.toSeconds() % 60 == 0 ? length.toMinutes() + "m" : length.toSeconds() + "s";
    }

    /** Returns the sum of the parts; empty if that is no whole number of milliseconds. */
    private static Optional<Duration> duration(String text) {
        BigDecimal millis = PARTS.matcher(text)
                .results()
                .map(part -> new BigDecimal(part.group(1))
                        .multiply(BigDecimal.valueOf(
                                switch (part.group(2)) {
                                    case "ms" -> 1;
                                    case "s", "sec" -> 1_000;
                                    case "m", "min" -> 60_000;
                                    default -> 3_600_000;
                                })))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        return millis.stripTrailingZeros().scale() > 0
                ? Optional.empty()
                : Optional.of(Duration.ofMillis(millis.longValue()));
    }

    private static int number(String text) {
        return Integer.parseInt(text.replaceAll("\\D", ""));
    }
}
