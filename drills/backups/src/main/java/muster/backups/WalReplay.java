package muster.backups;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import muster.engine.check.Quantities;
import muster.engine.error.ErrorMessage;

/**
 * Hands a recovering server the WAL that it asks for, and judges where it stopped. PostgreSQL takes a missing or damaged segment for the end
 * of the archive. It has read all of the archive only if it asked for a segment after the newest.
 */
final class WalReplay implements PostgresCopy.WalSupplier {
    private static final int TIMELINE = 8;
    private static final int SEGMENT = 24;

    private final TrialRestore trial;
    private final WalArchive archive;
    private final String first;
    private final long segmentBytes;
    private final List<String> segments;
    private final NavigableSet<String> supplied = new TreeSet<>();
    private final Map<String, String> unreadable = new HashMap<>();
    private String furthest = "0".repeat(SEGMENT);

    /** @param first the segment in which the backup begins */
    WalReplay(TrialRestore trial, WalArchive archive, String first, long segmentBytes) {
        this.trial = trial;
        this.archive = archive;
        this.first = first;
        this.segmentBytes = segmentBytes;
        segments = archive.names().stream()
                .filter(name -> name.length() >= SEGMENT && compare(name, first) >= 0 && name.compareTo(first) >= 0)
                .sorted()
                .toList();
    }

    /** Compares the positions of two segments, whatever their timelines. */
    private static int compare(String one, String other) {
        return one.substring(TIMELINE, SEGMENT).compareTo(other.substring(TIMELINE, SEGMENT));
    }

    private static String timeline(String name) {
        return name.substring(0, TIMELINE);
    }

    @Override
    public boolean supply(String name) throws IOException {
        boolean segment = name.length() == SEGMENT;
        if (segment && compare(name, furthest) > 0) {
            furthest = name;
        }
        boolean partial = !archive.names().contains(name);
        if (partial && !archive.names().contains(name + WalArchive.PARTIAL)) {
            return false;
        }
        Path file = trial.sandbox().scratch().resolve("segment");
        Files.deleteIfExists(file);
        try {
            archive.fetcher().fetch(partial ? name + WalArchive.PARTIAL : name, file);
        } catch (RestoreProblem problem) {
            if (!problem.isDefect() || !segment) {
                throw problem;
            }
            // The compression of an unfinished segment has no end yet.
            if (!partial) {
                unreadable.put(name, String.valueOf(problem.getMessage()).replaceFirst("^\\S+ is (damaged: )?", ""));
                return false;
            }
        }
        if (partial) {
            try (RandomAccessFile padded = new RandomAccessFile(file.toFile(), "rw")) {
                padded.setLength(segmentBytes);
            }
        }
        if (segment) {
            supplied.add(name);
            String progress = "%d of %s".formatted(supplied.size(), Quantities.count(segments.size(), "WAL segment"));
            trial.show(() -> progress);
        }
        trial.sandbox().handOver(file);
        return true;
    }

    /** The segment at which recovery stopped. */
    String furthest() {
        return compare(furthest, first) < 0 ? first : furthest;
    }

    String describe() {
        return Quantities.count(supplied.size(), "segment") + " replayed"
                + (supplied.isEmpty() ? "" : ", up to " + supplied.last());
    }

    /** Returns why a recovery that reached no target has not used all of the archive. */
    Optional<RestoreProblem> gap(String log) {
        if (segments.isEmpty()) {
            return broken(BackupError.ARCHIVE_BEHIND.with(first));
        }
        String end = furthest();
        List<String> beyond =
                segments.stream().filter(name -> compare(name, end) > 0).toList();
        long later = beyond.stream().filter(name -> name.compareTo(end) > 0).count();
        if (archive.names().contains(end)) {
            String reason = PostgresMessages.find(
                            "LOG:  ((?:invalid|incorrect|unexpected|record with|WAL file is from|there is no contrecord).*)",
                            log)
                    .orElse("replay ends within it");
            return broken(BackupError.WAL_DAMAGED.with(
                    end, unreadable.getOrDefault(end, reason), Quantities.count(later, "segment")));
        }
        String newest = timeline(segments.getLast());
        if (newest.compareTo(timeline(end)) > 0 && !archive.names().contains(newest + ".history")) {
            return broken(BackupError.WAL_MISSING.with(
                    newest + ".history",
                    Quantities.count(
                            segments.stream()
                                    .filter(name -> name.startsWith(newest))
                                    .count(),
                            "segment")));
        }
        if (later > 0) {
            return broken(BackupError.WAL_MISSING.with(end, Quantities.count(later, "segment")));
        }
        return segments.reversed().stream()
                .filter(name -> name.length() == SEGMENT && compare(name, end) >= 0)
                .findFirst()
                .map(name -> RestoreProblem.undecided(
                        BackupError.TIMELINE_ABANDONED.with(Long.parseLong(timeline(end), 16), name),
                        "see whether a second server has archived here; then take a new base backup"));
    }

    private static Optional<RestoreProblem> broken(ErrorMessage message) {
        return Optional.of(RestoreProblem.broken(
                message, "look at pg_stat_archiver on the server, take a new base backup, and verify it"));
    }
}
