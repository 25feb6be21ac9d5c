package muster.checker.verdict;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import muster.checker.history.CallTable;
import muster.checker.model.ModelledHistory;
import muster.checker.search.TimedCall;

/**
 * The operations around a witness, for a picture. Time is the order of events in the file, with the events that are not shown left out, so
 * bars overlap exactly if their operations do.
 *
 * @param bars in the order of their invocations
 * @param columns the number of events
 * @param omitted the number of operations on the same key, within the time of the witness, that are not shown
 */
public record ClientTimeline(List<OperationBar> bars, int columns, int omitted) {
    private static final int MOST_BARS = 40;
    private static final int MOST_UNKNOWN = 6;
    /** How many events before and after the witness are shown. */
    private static final int MARGIN = 6;

    public ClientTimeline {
        bars = List.copyOf(bars);
    }

    /**
     * One operation.
     *
     * @param from the column of its invocation
     * @param to the column of its completion; {@code columns} if its outcome is unknown
     * @param witness true if it is part of the witness
     */
    public record OperationBar(ShownOperation operation, int from, int to, boolean witness) {}

    /** Returns the operations nearest to the witness of a verdict; the first ones if it has none. */
    public static ClientTimeline around(ModelledHistory history, HistoryVerdict verdict) {
        CallTable calls = history.calls();
        if (calls.size() == 0 || !history.recorded().hasInvocations()) {
            return new ClientTimeline(List.of(), 0, 0);
        }
        Set<Integer> witness =
                verdict.witness().stream().map(ShownOperation::id).collect(Collectors.toSet());
        int key = calls.key(witness.isEmpty() ? 0 : verdict.witness().getFirst().id());
        int[] sameKey = IntStream.range(0, calls.size())
                .filter(call -> calls.key(call) == key)
                .toArray();
        long[] anchors = witness.isEmpty() ? new long[] {0} : events(calls, witness);
        long from = anchors[0];
        long to = witness.isEmpty() ? Long.MAX_VALUE : anchors[anchors.length - 1];
        int[] within = Arrays.stream(sameKey)
                .filter(call -> calls.start(call) - MARGIN <= to && last(calls, call) + MARGIN >= from)
                .toArray();
        List<Integer> shown = new ArrayList<>(witness);
        // Earlier unknown writes may take effect at any time, so the reader must see them to trust the proof.
        Arrays.stream(sameKey)
                .filter(call -> calls.possible(call) && !calls.ok(call) && calls.start(call) + MARGIN < from)
                .boxed()
                .sorted(Comparator.reverseOrder())
                .limit(MOST_UNKNOWN)
                .forEach(shown::add);
        int earlier = shown.size() - witness.size();
        Arrays.stream(within)
                .filter(call -> !witness.contains(call))
                .mapToLong(call -> distance(calls, call, anchors) << 32 | call)
                .sorted()
                .limit(Math.max(0, MOST_BARS - shown.size()))
                .forEach(packed -> shown.add((int) packed));
        long[] columns = events(calls, Set.copyOf(shown));
        return new ClientTimeline(
                shown.stream()
                        .sorted()
                        .map(call -> new OperationBar(
                                ShownOperation.of(history, call),
                                Arrays.binarySearch(columns, calls.start(call)),
                                calls.end(call) == TimedCall.NEVER
                                        ? columns.length
                                        : Arrays.binarySearch(columns, calls.end(call)),
                                witness.contains(call)))
                        .toList(),
                columns.length,
                within.length + earlier - shown.size());
    }

    private static long last(CallTable calls, int call) {
        return calls.end(call) == TimedCall.NEVER ? calls.start(call) : calls.end(call);
    }

    private static long[] events(CallTable calls, Set<Integer> some) {
        return some.stream()
                .flatMapToLong(call -> LongStream.of(calls.start(call), last(calls, call)))
                .distinct()
                .sorted()
                .toArray();
    }

    private static long distance(CallTable calls, int call, long[] anchors) {
        long nearest = Integer.MAX_VALUE;
        for (long anchor : anchors) {
            nearest = Math.min(nearest, Math.max(0, Math.max(calls.start(call) - anchor, anchor - last(calls, call))));
        }
        return nearest;
    }
}
