package muster.checker.search;

import java.util.Arrays;
import java.util.function.IntToLongFunction;

/** Sorts indexes by the numbers that they point to. Stable, and linear for input that is nearly sorted, as histories are. */
public final class IndexSort {
    private static final int SHORT_RUN = 24;

    private IndexSort() {}

    /** Sorts {@code indexes} in place so that {@code keys[indexes[i]]} ascends, and returns it. */
    public static int[] sort(int[] indexes, long[] keys) {
        sort(indexes, keys, new int[indexes.length / 2 + 1], 0, indexes.length);
        return indexes;
    }

    /** Returns the indexes from 0 to {@code size - 1}, sorted by ascending key. */
    public static int[] of(int size, IntToLongFunction key) {
        int[] indexes = new int[size];
        long[] keys = new long[size];
        Arrays.setAll(indexes, index -> index);
        Arrays.setAll(keys, key);
        return sort(indexes, keys);
    }

    private static void sort(int[] indexes, long[] keys, int[] spare, int from, int to) {
        if (to - from <= SHORT_RUN) {
            for (int i = from + 1; i < to; i++) {
                int index = indexes[i];
                int j = i;
                for (; j > from && keys[indexes[j - 1]] > keys[index]; j--) {
                    indexes[j] = indexes[j - 1];
                }
                indexes[j] = index;
            }
            return;
        }
        int middle = (from + to) >>> 1;
        sort(indexes, keys, spare, from, middle);
        sort(indexes, keys, spare, middle, to);
        int out = middle;
        while (out > from && keys[indexes[out - 1]] > keys[indexes[middle]]) {
            out--;
        }
        int count = middle - out;
        System.arraycopy(indexes, out, spare, 0, count);
        int right = middle;
        for (int left = 0; left < count; ) {
            indexes[out++] = right < to && keys[indexes[right]] < keys[spare[left]] ? indexes[right++] : spare[left++];
        }
    }
}
