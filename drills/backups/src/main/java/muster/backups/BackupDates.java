package muster.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the times that people and tools write. One without a zone is in this machine's. */
public final class BackupDates {
    private static final Pattern EPOCH = Pattern.compile("(?<!\\d)1[4-9]\\d{8}(?!\\d)");
    private static final Pattern DAY_FIRST = Pattern.compile("(?<![\\d])(\\d\\d)([-_.])(\\d\\d)\\2(20\\d\\d)(?!\\d)");
    private static final Pattern IN_NAME = Pattern.compile(
            "(?<!\\d)(20\\d\\d)[-_./]?(\\d\\d)[-_./]?(\\d\\d)(?:[-_T .]?([01]\\d|2[0-3])[-_:.h]?([0-5]\\d)(?:[-_:.m]?([0-5]\\d))?(Z)?)?");
    private static final Pattern TYPED =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?:[T ](\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?) ?(\\S+)?)?");

    private BackupDates() {}

    /** Parses a time such as {@code 2026-12-20 14:00+01}; empty if it is none. */
    public static Optional<Instant> parse(String text) {
        Matcher time = TYPED.matcher(text.strip());
        if (!time.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(LocalDate.parse(time.group(1))
                    .atTime(LocalTime.parse(Objects.requireNonNullElse(time.group(2), "00:00")))
                    .atZone(time.group(3) == null ? ZoneId.systemDefault() : ZoneId.of(time.group(3)))
                    .toInstant());
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /** Returns the seconds since 1970 in a name, as K3s writes them. */
    static Optional<Instant> epochIn(String name) {
        return EPOCH.matcher(name)
                .results()
                .findFirst()
                .map(found -> Instant.ofEpochSecond(Long.parseLong(found.group())));
    }

    /** Returns the time in a name, if the year comes first. In any other order, day and month cannot be told apart. */
    static Optional<Instant> inName(String name) {
        return epochIn(name)
                .or(() -> IN_NAME.matcher(name)
                        .results()
                        .filter(found ->
                                DAY_FIRST.matcher(name).results().noneMatch(other -> other.start(4) == found.start()))
                        .flatMap(found -> parse("%s-%s-%s %s:%s:%s%s"
                                        .formatted(
                                                found.group(1),
                                                found.group(2),
                                                found.group(3),
                                                Objects.toString(found.group(4), "00"),
                                                Objects.toString(found.group(5), "00"),
                                                Objects.toString(found.group(6), "00"),
                                                Objects.toString(found.group(7), "")))
                                .stream())
                        .max(Comparator.naturalOrder()));
    }

    /** Gives a name that has only a day the file's time, if that is on the same day. */
    static Instant refine(Instant named, Instant modified) {
        return modified.atZone(ZoneId.systemDefault())
                        .truncatedTo(ChronoUnit.DAYS)
                        .toInstant()
                        .equals(named)
                ? modified
                : named;
    }

    /** Records the latest time that the data of a file can have. A name's date counts with a day to spare, for its hour and its zone. */
    static void bound(Path file, RestoreResults results) throws IOException {
        Instant modified = Files.getLastModifiedTime(file).toInstant();
        Optional<Instant> named = inName(file.getFileName().toString())
                .map(time -> time.plus(Duration.ofDays(1)))
                .filter(modified::isAfter);
        results.newest(
                named.orElse(modified),
                true,
                named.isPresent() ? "the day after the date in its name" : "the file's date");
    }
}
