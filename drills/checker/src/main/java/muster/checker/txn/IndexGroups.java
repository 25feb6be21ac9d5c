package muster.checker.txn;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/** Indexes by the group that each belongs to, in two arrays. Within a group they ascend. */
final class IndexGroups {
    private final int[] starts;
    private final int[] members;

    /** @param groupOf negative for an index that belongs to none */
    IndexGroups(int groups, int indexes, IntUnaryOperator groupOf) {
        starts = new int[groups + 1];
        for (int index = 0; index < indexes; index++) {
            int group = groupOf.applyAsInt(index);
            if (group >= 0) {
                starts[group]++;
            }
        }
        for (int group = 0; group < groups; group++) {
            starts[group + 1] += starts[group];
        }
        members = new int[starts[groups]];
        for (int index = indexes - 1; index >= 0; index--) {
            int group = groupOf.applyAsInt(index);
            if (group >= 0) {
                members[--starts[group]] = index;
            }
        }
    }

    int size(int group) {
        return starts[group + 1] - starts[group];
    }

    int get(int group, int place) {
        return members[starts[group] + place];
    }

    /** Returns a copy of one group. */
    int[] of(int group) {
        return Arrays.copyOfRange(members, starts[group], starts[group + 1]);
    }
}
