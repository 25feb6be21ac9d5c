package muster.engine.backup;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import muster.engine.check.Quantities;
import org.jspecify.annotations.Nullable;

/**
 * What a trial restore measured. A figure that it did not reach is null.
 *
 * @param restoreNanos from the first byte read to the first write on the copy, without the checks (RTO)
 * @param contents counts by a noun in the singular, such as {@code row}
 */
public record RestoreFigures(
        @Nullable Long restoreNanos, @Nullable DataAge age, Map<String, Long> contents) {
    private static final long TIME_NOISE_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long AGE_NOISE_SECONDS = Duration.ofHours(1).toSeconds();

    /**
     * The age of the newest data (RPO).
     *
     * @param seconds at the start of the run, or at the recovery target if there is one
     * @param lowerBound true if the backup records no time, so that its data may be older
     * @param evidence where the time was read
     */
    public record DataAge(Instant newest, long seconds, boolean lowerBound, String evidence) {
        /** Returns a text such as {@code at least 3.2 h}. */
        public String text() {
            return (lowerBound ? "at least " : "") + span(Duration.ofSeconds(seconds));
        }
    }

    /** Formats a time of seconds to years. */
    public static String span(Duration time) {
        if (time.toMinutes() < 2) {
            return time.toNanosPart() == 0 ? time.toSeconds() + " s" : Quantities.length(time);
        }
        if (time.toHours() < 2) {
            return "%.1f min".formatted(time.toSeconds() / 60.0);
        }
        return time.toDays() < 2
                ? "%.1f h".formatted(time.toMinutes() / 60.0)
                : "%.1f days".formatted(time.toHours() / 24.0);
    }

    /** Returns the time of the restore, or a dash. */
    public String restoreText() {
        return restoreNanos == null ? "-" : span(Duration.ofNanos(restoreNanos));
    }

    /** Returns the time of the newest data with its evidence, or a dash. */
    public String newestText() {
        return age == null
                ? "-"
                : "%s%s, by %s"
                        .formatted(
                                age.newest().truncatedTo(ChronoUnit.SECONDS),
                                age.lowerBound() ? " or older" : "",
                                age.evidence());
    }

    /** Returns the age of the newest data, or a dash. */
    public String ageText() {
        return age == null ? "-" : age.text();
    }

    /**
     * Names each time that is half as long again as in any earlier run, and each count that has lost a quarter since it was last taken.
     *
     * @param earlier newest first
     */
    public List<String> worseThan(List<RestoreFigures> earlier) {
        List<String> worse = new ArrayList<>();
        exceeded(earlier, RestoreFigures::restoreNanos, TIME_NOISE_NANOS)
                .ifPresent(most -> worse.add("The restore took %s; earlier at most %s."
                        .formatted(restoreText(), span(Duration.ofNanos(most)))));
        exceeded(earlier, RestoreFigures::ageSeconds, AGE_NOISE_SECONDS)
                .ifPresent(most -> worse.add("The newest data is %s old; earlier at most %s."
                        .formatted(ageText(), span(Duration.ofSeconds(most)))));
        contents.forEach((noun, count) -> earlier.stream()
                .flatMap(run -> Stream.ofNullable(run.contents.get(noun)))
                .findFirst()
                .filter(before -> count * 4 < before * 3)
                .ifPresent(before -> worse.add("It has %s; the run before had %s."
                        .formatted(Quantities.count(count, noun), Quantities.grouped(before)))));
        return worse;
    }

    private @Nullable Long ageSeconds() {
        return age == null ? null : (Long) age.seconds();
    }

    private Optional<Long> exceeded(
            List<RestoreFigures> earlier, Function<RestoreFigures, @Nullable Long> figure, long noise) {
        Long own = figure.apply(this);
        return earlier.stream()
                .flatMap(run -> Stream.ofNullable(figure.apply(run)))
                .max(Long::compare)
                .filter(most -> own != null && own > most + Math.max(most / 2, noise));
    }
}
