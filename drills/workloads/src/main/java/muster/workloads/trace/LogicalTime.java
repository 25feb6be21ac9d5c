package muster.workloads.trace;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import muster.engine.evidence.NodeEvent;
import org.jspecify.annotations.Nullable;

/**
 * The clock of a message: a vector, or one integer, which is a vector with one entry.
 *
 * @param entries a missing one is 0
 */
record LogicalTime(Map<String, Long> entries) {
    /** True if no entry is less than the other's, and one is greater. */
    boolean after(LogicalTime other) {
        return covers(other) && !other.covers(this);
    }

    boolean covers(LogicalTime other) {
        return other.entries.entrySet().stream()
                .allMatch(entry -> entries.getOrDefault(entry.getKey(), 0L) >= entry.getValue());
    }

    LogicalTime merge(LogicalTime other) {
        Map<String, Long> merged = new HashMap<>(entries);
        other.entries.forEach((node, time) -> merged.merge(node, time, Math::max));
        return new LogicalTime(merged);
    }

    LogicalTime tick(String node) {
        return merge(new LogicalTime(Map.of(node, entries.getOrDefault(node, 0L) + 1)));
    }

    static Optional<LogicalTime> of(NodeEvent.@Nullable Sent sent) {
        return Optional.ofNullable(sent).map(NodeEvent.Sent::clock).map(LogicalTime::new);
    }

    /** Returns a text such as "7" or "[n0 3, n1 4]". */
    String text() {
        return entries.containsKey("")
                ? String.valueOf(entries.get(""))
                : new TreeMap<>(entries)
                        .entrySet().stream()
                                .map(entry -> entry.getKey() + " " + entry.getValue())
                                .collect(Collectors.joining(", ", "[", "]"));
    }
}
