package muster.catalog;

import java.time.Duration;
import java.util.Optional;
import muster.engine.shape.QuantityFormat;

/** Parses durations as users type them. */
public final class DurationFormat {

    private DurationFormat() {}

    /** Parses a duration such as {@code 250ms}, {@code 1.5s} or {@code 1m30s}; empty if the text is invalid. */
    public static Optional<Duration> parse(String text) {
        return QuantityFormat.LENGTH.value(text);
    }
}
