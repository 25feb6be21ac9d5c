package muster.postgres.wal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The history of a server's timelines.
 *
 * @param timeline the current timeline
 * @param turns the ends of the earlier timelines, oldest first
 */
public record TimelineHistory(int timeline, List<TimelineSwitch> turns) {

    public TimelineHistory {
        turns = List.copyOf(turns);
    }

    /**
     * The end of an earlier timeline.
     *
     * @param timeline the earlier timeline
     * @param end the first LSN on it that does not belong to this server's history
     */
    public record TimelineSwitch(int timeline, long end) {}

    /**
     * The point at which the histories of two servers diverge.
     *
     * @param timeline the last timeline that they share
     * @param lsn the first LSN that they do not share
     */
    public record Fork(int timeline, long lsn) {
        @Override
        public String toString() {
            return "%s on timeline %d".formatted(Lsn.format(lsn), timeline);
        }
    }

    private record LsnRange(int timeline, long begin, long end) {}

    /**
     * Parses a history file from the replication command {@code TIMELINE_HISTORY}. Each line has an earlier timeline, the LSN at which it
     * ends, and a reason.
     *
     * @param timeline the current timeline
     * @param history the file's text; empty for timeline 1, which has no such file
     * @throws IllegalArgumentException if a line is invalid
     */
    public static TimelineHistory parse(int timeline, String history) {
        List<TimelineSwitch> turns = new ArrayList<>();
        for (String line : history.split("\n", -1)) {
            String text = line.strip();
            if (text.isEmpty() || text.startsWith("#")) {
                continue;
            }
            String[] words = text.split("\\s+", 3);
            if (words.length < 2) {
                throw new IllegalArgumentException("invalid line in a timeline history file: " + text);
            }
            turns.add(new TimelineSwitch(Integer.parseInt(words[0]), Lsn.parse(words[1])));
        }
        return new TimelineHistory(timeline, turns);
    }

    /** Returns the timeline to which an LSN belongs. */
    public int at(long lsn) {
        for (TimelineSwitch timelineSwitch : turns) {
            if (Long.compareUnsigned(lsn, timelineSwitch.end()) < 0) {
                return timelineSwitch.timeline();
            }
        }
        return timeline;
    }

    /**
     * Returns the name of the WAL file that contains an LSN. If a timeline ends within a segment, the next timeline has a copy of that
     * segment, and this method returns the copy's name.
     */
    public String fileOf(long lsn, int segmentBytes) {
        long segment = lsn / segmentBytes;
        long perId = 0x1_0000_0000L / segmentBytes;
        return "%08X%08X%08X"
                .formatted(at(segment * segmentBytes + segmentBytes - 1), segment / perId, segment % perId);
    }

    /**
     * Finds the fork of two histories by pg_rewind's rule: the last timeline that both servers entered at the same LSN, up to the LSN at
     * which the first of them left it.
     *
     * @return empty if both servers are still on that timeline, because their histories then do not show the fork; or if they share no
     *     timeline
     */
    public Optional<Fork> forkFrom(TimelineHistory other) {
        List<LsnRange> own = stretches();
        List<LsnRange> others = other.stretches();
        int shared = 0;
        while (shared < Math.min(own.size(), others.size())
                && own.get(shared).timeline() == others.get(shared).timeline()
                && own.get(shared).begin() == others.get(shared).begin()) {
            shared++;
        }
        if (shared == 0) {
            return Optional.empty();
        }
        LsnRange mine = own.get(shared - 1);
        LsnRange theirs = others.get(shared - 1);
        long end = Long.compareUnsigned(mine.end(), theirs.end()) <= 0 ? mine.end() : theirs.end();
        return end == -1 ? Optional.empty() : Optional.of(new Fork(mine.timeline(), end));
    }

    private List<LsnRange> stretches() {
        List<LsnRange> stretches = new ArrayList<>();
        long begin = 0;
        for (TimelineSwitch timelineSwitch : turns) {
            stretches.add(new LsnRange(timelineSwitch.timeline(), begin, timelineSwitch.end()));
            begin = timelineSwitch.end();
        }
        stretches.add(new LsnRange(timeline, begin, -1));
        return stretches;
    }
}
