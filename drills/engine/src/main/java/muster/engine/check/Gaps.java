package muster.engine.check;

import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import muster.engine.history.OperationList;

/**
 * Measures the longest time between two consecutive acknowledgements, over calls that may overlap.
 *
 * <p>An acknowledgement was given some time before its client received it: after the call was sent, and at most the usual latency (the
 * median of the acknowledged calls) before it was received. If a call took longer, the store delayed it, as etcd delays writes until a
 * leader is elected, and this delay is part of the gap. So the time of each acknowledgement is a small interval, and the result is the
 * interval of all possible gap lengths. If calls do not overlap, the minimum is the time from when the earlier acknowledgement was received
 * to when the later one was given. The maximum is the time from when the earlier one was given to when the later one was received.
 *
 * <p>The first and the last sent call count as acknowledgements, so that a time without acknowledgements at the start or at the end is a
 * gap too. A call with an unknown outcome ends no gap, because its client received no acknowledgement. A late acknowledgement counts from
 * the time when it was received.
 */
public final class Gaps {

    /** The precision of the search for the lower bound. */
    private static final long RESOLUTION_NANOS = 10_000;

    /** The acknowledged calls, sorted by the earliest possible time of their acknowledgement. */
    private final OperationList order;

    /**
     * These earliest times. The array has an additional entry after the calls for the end of the measurement. If there is no earlier
     * acknowledgement, it also has one before them for the start.
     */
    private final long[] given;

    /** When each acknowledgement was received. */
    private final long[] heard;

    private Gaps(OperationList order, long[] given, long[] heard) {
        this.order = order;
        this.given = given;
        this.heard = heard;
    }

    /**
     * Finds the longest gap among these calls.
     *
     * @param calls the calls of one kind, acknowledged or not
     * @param stallNanos returns the possible delay of a recorded time. The bounds are widened by the delays at both ends of the gap
     * @return empty if no call was acknowledged
     */
    public static Optional<Gap> longest(List<Operation> calls, LongUnaryOperator stallNanos) {
        return longest(calls, new Interval(Long.MIN_VALUE, Long.MAX_VALUE), stallNanos);
    }

    /**
     * Finds the longest gap that overlaps a part of the run. It may start before that part, with the last acknowledgement before it.
     *
     * @param part the part of the run; acknowledgements received after it do not count
     */
    public static Optional<Gap> longest(List<Operation> calls, Interval part, LongUnaryOperator stallNanos) {
        OperationList all = OperationList.of(calls);
        OperationList acknowledged =
                all.where(index -> all.acknowledged(index) && all.returnNanos(index) <= part.toNanos());
        return acknowledged.isEmpty()
                ? Optional.empty()
                : Optional.of(within(all, acknowledged, part.fromNanos()).longest(stallNanos, all));
    }

    private static Gaps within(OperationList all, OperationList acknowledged, long fromNanos) {
        long usual = usualNanos(acknowledged);
        LongSummaryStatistics sent =
                IntStream.range(0, all.size()).mapToLong(all::sentNanos).summaryStatistics();
        int before = -1;
        long earlier = sent.getMin();
        long last = sent.getMax();
        for (int index = 0; index < acknowledged.size(); index++) {
            last = Math.max(last, acknowledged.returnNanos(index));
            if (acknowledged.returnNanos(index) < fromNanos && givenNanos(acknowledged, index, usual) > earlier) {
                before = index;
                earlier = givenNanos(acknowledged, index, usual);
            }
        }
        int kept = before;
        OperationList later =
                acknowledged.where(index -> index == kept || acknowledged.returnNanos(index) >= fromNanos);
        OperationList order = later.sorted(index -> givenNanos(later, index, usual));
        int first = before < 0 ? 1 : 0;
        long[] given = new long[first + order.size() + 1];
        long[] heard = new long[given.length];
        given[0] = sent.getMin();
        heard[0] = sent.getMin();
        for (int index = 0; index < order.size(); index++) {
            given[first + index] = givenNanos(order, index, usual);
            heard[first + index] = order.returnNanos(index);
        }
        given[given.length - 1] = last;
        heard[given.length - 1] = last;
        return new Gaps(order, given, heard);
    }

    private static long givenNanos(OperationList acknowledged, int index, long usualNanos) {
        return Math.max(acknowledged.sentNanos(index), acknowledged.returnNanos(index) - usualNanos);
    }

    /** Returns the call of an acknowledgement; -1 for the start or the end. */
    private long op(int index) {
        int first = given.length - 1 - order.size();
        return index < first || index == given.length - 1 ? -1 : order.id(index - first);
    }

    private static long usualNanos(OperationList acknowledged) {
        long[] latencies = new long[acknowledged.size()];
        for (int index = 0; index < latencies.length; index++) {
            latencies[index] = acknowledged.returnNanos(index) - acknowledged.sentNanos(index);
        }
        Arrays.sort(latencies);
        return latencies[latencies.length / 2];
    }

    private Gap longest(LongUnaryOperator stallNanos, OperationList calls) {
        int before = 0;
        int after = given.length - 1;
        int earliest = after;
        long most = -1;
        for (int i = given.length - 2; i >= 0; i--) {
            if (heard[i + 1] <= heard[earliest]) {
                earliest = i + 1;
            }
            if (heard[earliest] - given[i] > most) {
                most = heard[earliest] - given[i];
                before = i;
                after = earliest;
            }
        }
        Interval window = new Interval(Math.min(heard[before], heard[after]), heard[after]);
        long attempts = 0;
        for (int index = 0; index < calls.size(); index++) {
            long sent = calls.sentNanos(index);
            attempts += sent > window.fromNanos() && sent <= window.toNanos() ? 1 : 0;
        }
        return new Gap(
                attempts,
                window,
                Math.max(0, leastNanos(most) - stallNanos.applyAsLong(window.toNanos())),
                most + stallNanos.applyAsLong(window.fromNanos()),
                op(after),
                new Interval(given[after], heard[after]));
    }

    /** Finds the lower bound: the smallest value that the longest gap can have, over all possible times of the acknowledgements. */
    private long leastNanos(long most) {
        // The lower bound cannot be less than the longest time in which no acknowledgement can have been given. In most
        // cases that time is the result, and a single test confirms it.
        long silent = silentNanos();
        boolean enough = bridged(silent);
        long impossible = 0;
        long possible = most;
        while (possible - impossible > RESOLUTION_NANOS) {
            long middle = impossible + (possible - impossible) / 2;
            if (middle >= silent && (enough || bridged(middle))) {
                possible = middle;
            } else {
                impossible = middle;
            }
        }
        return impossible;
    }

    /** Returns the longest time between the last received acknowledgement and the earliest possible next one. */
    private long silentNanos() {
        long longest = 0;
        long latest = heard[0];
        for (int i = 1; i < given.length; i++) {
            longest = Math.max(longest, given[i] - latest);
            latest = Math.max(latest, heard[i]);
        }
        return longest;
    }

    /**
     * True if times can be chosen for the acknowledgements so that no two consecutive ones are more than {@code nanos} apart. The algorithm
     * is greedy. Of the acknowledgements within reach, it next uses the one that was received first, at its latest possible time.
     */
    private boolean bridged(long nanos) {
        PriorityQueue<Long> within = new PriorityQueue<>();
        long reached = heard[0];
        int next = 1;
        while (true) {
            while (next < given.length && given[next] <= reached + nanos) {
                within.add(heard[next++]);
            }
            while (!within.isEmpty() && within.element() <= reached) {
                within.remove();
            }
            if (within.isEmpty()) {
                return next == given.length;
            }
            reached = Math.min(within.remove(), reached + nanos);
        }
    }
}
