package muster.telemetry.prometheus;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.telemetry.error.TelemetryError;

/**
 * The time that recorded samples cover.
 *
 * @param from the time of the first sample
 * @param to the time of the last sample
 */
public record RecordedRange(Instant from, Instant to) {

    /**
     * Reads the range of a file in the OpenMetrics format in which each sample has a time.
     *
     * @throws UserException if it has no sample, or one without a time
     */
    public static RecordedRange of(Path metrics) throws IOException {
        LongSummaryStatistics millis;
        try (Stream<String> lines = Files.lines(metrics)) {
            millis = lines.filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .mapToLong(line -> new BigDecimal(line.substring(line.lastIndexOf(' ') + 1))
                            .movePointRight(3)
                            .longValue())
                    .summaryStatistics();
        } catch (NumberFormatException _) {
            throw damaged(metrics, "a sample has no time");
        }
        if (millis.getCount() == 0) {
            throw damaged(metrics, "it has no sample");
        }
        return new RecordedRange(Instant.ofEpochMilli(millis.getMin()), Instant.ofEpochMilli(millis.getMax()));
    }

    static UserException damaged(Path metrics, String reason) {
        return new UserException(
                TelemetryError.METRICS_DAMAGED.with(metrics, reason),
                Suggestion.of("write it again: muster report %s", String.valueOf(metrics.getParent())));
    }

    /** Returns the range that covers both. */
    public RecordedRange union(RecordedRange other) {
        return new RecordedRange(from.isBefore(other.from) ? from : other.from, to.isAfter(other.to) ? to : other.to);
    }
}
