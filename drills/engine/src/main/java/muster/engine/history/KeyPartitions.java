package muster.engine.history;

import java.util.Iterator;
import java.util.NoSuchElementException;

/** Splits calls that are sorted by key into one list per key. */
final class KeyPartitions implements Iterator<OperationList> {

    private final OperationList sorted;
    private int next;

    KeyPartitions(OperationList sorted) {
        this.sorted = sorted;
    }

    @Override
    public boolean hasNext() {
        return next < sorted.size();
    }

    @Override
    public OperationList next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        int from = next;
        do {
            next++;
        } while (next < sorted.size() && sorted.keyNumber(from) == sorted.keyNumber(next));
        return sorted.subList(from, next);
    }
}
