package muster.engine.check.register;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Searches for two blocks each of which must precede the other: two overlapping forward zones, or a backward zone inside a forward one. The
 * history is linearizable exactly if there are none (Gibbons & Korach 1997).
 */
final class ZoneConflictSearch {

    private ZoneConflictSearch() {}

    static LinearizabilityResult.@Nullable Violated conflict(String key, List<ValueBlock> blocks) {
        List<ValueBlock> forward = new ArrayList<>();
        for (ValueBlock block : blocks) {
            if (block.forward()) {
                forward.add(block);
            }
        }
        forward.sort(Comparator.comparingLong(ValueBlock::returnedNanos));
        for (int i = 1; i < forward.size(); i++) {
            if (forward.get(i).returnedNanos() < forward.get(i - 1).sentNanos()) {
                return RegisterViolationText.conflict(key, forward.get(i - 1), forward.get(i));
            }
        }
        for (ValueBlock block : blocks) {
            if (block.forward()) {
                continue;
            }
            ValueBlock around = lastBefore(forward, block.sentNanos());
            if (around != null && block.returnedNanos() < around.sentNanos()) {
                return RegisterViolationText.conflict(key, around, block);
            }
        }
        return null;
    }

    /** Returns the last forward zone that starts before a time. Forward zones do not overlap, so no other one can extend further. */
    private static @Nullable ValueBlock lastBefore(List<ValueBlock> forward, long nanos) {
        int low = 0;
        int high = forward.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (forward.get(middle).returnedNanos() < nanos) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low == 0 ? null : forward.get(low - 1);
    }
}
