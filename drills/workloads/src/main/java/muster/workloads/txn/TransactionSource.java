package muster.workloads.txn;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import muster.checker.model.ModelKind;

/** Makes random transactions on a few keys at a time. A key retires after some writes, so that lists stay short. Thread-safe. */
public final class TransactionSource {
    private static final int MOST_STEPS = 4;
    private static final int WRITES_PER_KEY = 16;

    /**
     * One step in Elle's notation.
     *
     * @param function r, w or append
     * @param value JSON; {@code null} for a read that has no result yet
     */
    public record MicroOperation(String function, int key, String value) {
        static MicroOperation read(int key, String value) {
            return new MicroOperation("r", key, value);
        }

        boolean reads() {
            return function.equals("r");
        }
    }

    private final String write;
    private final int[] writes;

    /** Creates a source for a model, with this many keys in use at a time. */
    public TransactionSource(ModelKind model, int keys) {
        write = model == ModelKind.LIST_APPEND ? "append" : "w";
        writes = new int[keys];
    }

    /** Returns a transaction whose values are new on their keys. */
    public synchronized List<MicroOperation> next() {
        Random random = ThreadLocalRandom.current();
        List<MicroOperation> steps = new ArrayList<>();
        for (int size = 1 + random.nextInt(MOST_STEPS); steps.size() < size; ) {
            int slot = random.nextInt(writes.length);
            int key = writes[slot] / WRITES_PER_KEY * writes.length + slot;
            steps.add(
                    random.nextBoolean()
                            ? MicroOperation.read(key, "null")
                            : new MicroOperation(write, key, Integer.toString(1 + writes[slot]++ % WRITES_PER_KEY)));
        }
        return steps;
    }

    /** All keys so far are below this. */
    synchronized int keys() {
        return (Arrays.stream(writes).max().orElseThrow() / WRITES_PER_KEY + 1) * writes.length;
    }

    /** Returns a transaction as Maelstrom sends it, and as the history has it. */
    public static String json(List<MicroOperation> steps) {
        return steps.stream()
                .map(step -> "[\"" + step.function() + "\"," + step.key() + "," + step.value() + "]")
                .collect(Collectors.joining(",", "[", "]"));
    }
}
