package muster.engine.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import muster.engine.application.ProbeSettings;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import org.jspecify.annotations.Nullable;

/**
 * A time in which all or some calls of a probe failed.
 *
 * @param window from the sending of its first failed call to that of the next call after its last one
 * @param leastNanos the minimum length
 * @param mostNanos the maximum length; null if no call was answered after it
 * @param ended when the application came back; null if it did not
 * @param calls the calls from its first failed one to its last
 * @param failure the most frequent error
 */
public record ProbeOutage(
        Interval window,
        long leastNanos,
        @Nullable Long mostNanos,
        @Nullable Interval ended,
        int calls,
        int failed,
        String failure) {

    /** So many answers in a row end any outage. With a tenth of the calls failing, 1 run in 200 is that long. */
    private static final int ENDING_ANSWERS = 50;

    private static final double CHANCE = 0.001;
    private static final double TOTAL = 0.9;

    private record Range(int first, int last) {}

    /**
     * Groups the failures among calls into outages, in the order of time. Answers in a row separate two outages if chance cannot explain them, given the
     * share of failures around them. So a partial outage stays one, and a stray failure does not stretch it.
     */
    public static List<ProbeOutage> of(List<Operation> calls) {
        int[] failed = IntStream.range(0, calls.size())
                .filter(index -> !calls.get(index).outcome().acknowledged())
                .toArray();
        List<ProbeOutage> outages = new ArrayList<>();
        Deque<Range> open = new ArrayDeque<>(failed.length == 0 ? List.of() : List.of(new Range(0, failed.length - 1)));
        while (!open.isEmpty()) {
            Range range = open.pop();
            int answers = 0;
            int split = 0;
            for (int each = range.first(); each < range.last(); each++) {
                if (failed[each + 1] - failed[each] - 1 > answers) {
                    answers = failed[each + 1] - failed[each] - 1;
                    split = each;
                }
            }
            double failures = range.last() - range.first() + 1;
            double share = failures / (failed[range.last()] - failed[range.first()] - answers + 2);
            if (answers >= ENDING_ANSWERS || failures * Math.pow(1 - share, answers) < CHANCE) {
                open.push(new Range(split + 1, range.last()));
                open.push(new Range(range.first(), split));
            } else {
                outages.add(between(calls, failed[range.first()], failed[range.last()]));
            }
        }
        return outages;
    }

    /** The application was up at some moment of each answered call, and down at some moment of each failed one. */
    private static ProbeOutage between(List<Operation> calls, int first, int last) {
        List<String> errors = calls.subList(first, last + 1).stream()
                .flatMap(call -> call.outcome().error().stream())
                .toList();
        Operation after = calls.get(Math.min(last + 1, calls.size() - 1));
        return new ProbeOutage(
                new Interval(calls.get(first).sentNanos(), after.sentNanos()),
                Math.max(0, calls.get(last).sentNanos() - calls.get(first).doneNanos()),
                after.outcome().acknowledged()
                        ? (Long) (after.doneNanos()
                                - calls.get(Math.max(0, first - 1)).sentNanos())
                        : null,
                after.outcome().acknowledged() ? new Interval(calls.get(last).sentNanos(), after.doneNanos()) : null,
                last - first + 1,
                errors.size(),
                Collections.max(
                                errors.stream()
                                        .collect(Collectors.groupingBy(
                                                error -> error, TreeMap::new, Collectors.counting()))
                                        .entrySet(),
                                Map.Entry.comparingByValue())
                        .getKey());
    }

    /** True if it has too few failures to count as an outage of the application. */
    public boolean stray() {
        return failed < ProbeSettings.FEWEST_FAILURES;
    }

    /** True if nearly all of its calls failed. */
    public boolean total() {
        return failed >= TOTAL * calls;
    }

    /** Describes it, such as "down 93.2 s ± 0.700 s" or "48% failed for 45.0 s ± 0.700 s". */
    public String describe() {
        String length = mostNanos == null
                ? "more than " + Quantities.length(leastNanos)
                : Quantities.between(leastNanos, mostNanos);
        return total() ? "down " + length : "%d%% failed for %s".formatted(Math.round(100.0 * failed / calls), length);
    }
}
