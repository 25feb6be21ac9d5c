package muster.checker.verdict;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import muster.checker.txn.ConsistencyLevel;
import org.jspecify.annotations.Nullable;

/**
 * Writes the history of clients whose transactions interleave, step by step, on a database that keeps one level and no stronger one. One
 * commit in a hundred is not answered. {@code cli/bench/checker.sh} runs this.
 */
final class SimulatedDatabase {
    private static final int CLIENTS = 10;
    private static final int KEYS = 20;
    private static final int WRITES_PER_KEY = 32;

    private static final class OpenTransaction {
        final List<Integer> keys = new ArrayList<>();
        /** 0 for a read. */
        final List<Integer> written = new ArrayList<>();

        final List<String> done = new ArrayList<>();
        long snapshot;

        @Nullable
        String outcome;
    }

    private record CommittedWrite(long time, int value) {}

    private final boolean lists;
    private final ConsistencyLevel level;
    private final Random random;
    private final int[] writes = new int[KEYS];
    private final Map<Integer, List<CommittedWrite>> data = new HashMap<>();
    private long time;

    SimulatedDatabase(boolean lists, ConsistencyLevel level, long seed) {
        this.lists = lists;
        this.level = level;
        random = new Random(seed);
    }

    /** {@code FILE list-append|rw-register LEVEL TRANSACTIONS}. */
    public static void main(String[] arguments) throws IOException {
        ConsistencyLevel level =
                ConsistencyLevel.valueOf(arguments[2].toUpperCase(Locale.ROOT).replace('-', '_'));
        try (Writer file = Files.newBufferedWriter(Path.of(arguments[0]))) {
            new SimulatedDatabase(arguments[1].equals("list-append"), level, 1)
                    .write(Integer.parseInt(arguments[3]), file);
        }
    }

    void write(int transactions, Appendable out) throws IOException {
        Map<Integer, OpenTransaction> open = new HashMap<>();
        for (int begun = 0; begun < transactions || !open.isEmpty(); time++) {
            int client = random.nextInt(CLIENTS);
            OpenTransaction known = open.get(client);
            if (known == null) {
                if (begun++ < transactions) {
                    OpenTransaction fresh = begin();
                    open.put(client, fresh);
                    out.append(event(
                            client,
                            "invoke",
                            IntStream.range(0, fresh.keys.size())
                                    .mapToObj(index -> step(fresh, index, "nil"))
                                    .toList()));
                }
            } else if (known.done.size() < known.keys.size()) {
                known.done.add(step(known, known.done.size(), read(known)));
            } else if (known.outcome == null) {
                known.outcome = commit(known) ? "ok" : "fail";
            } else {
                out.append(event(client, random.nextInt(100) == 0 ? "info" : known.outcome, known.done));
                open.remove(client);
            }
        }
    }

    private String event(int client, String type, List<String> steps) {
        return "{:time " + time + ", :type :" + type + ", :process " + client + ", :f :txn, :value ["
                + String.join(" ", steps) + "]}\n";
    }

    private String step(OpenTransaction transaction, int index, String seen) {
        int value = transaction.written.get(index);
        return (value == 0 ? "[:r " : lists ? "[:append " : "[:w ") + transaction.keys.get(index) + " "
                + (value == 0 ? seen : value) + "]";
    }

    private OpenTransaction begin() {
        OpenTransaction transaction = new OpenTransaction();
        for (int steps = random.nextInt(1, 5); steps > 0; steps--) {
            int slot = random.nextInt(KEYS);
            transaction.keys.add(writes[slot] / WRITES_PER_KEY * KEYS + slot);
            transaction.written.add(random.nextBoolean() ? 0 : 1 + writes[slot]++ % WRITES_PER_KEY);
        }
        // A transaction that only reads may go to a replica that is far behind.
        int lag = Collections.max(transaction.written) == 0 ? 200 * CLIENTS : 4 * CLIENTS;
        transaction.snapshot = time - (level == ConsistencyLevel.SERIALIZABLE ? random.nextInt(lag) : 0);
        return transaction;
    }

    private String read(OpenTransaction transaction) {
        int key = transaction.keys.get(transaction.done.size());
        long visible = level.implies(ConsistencyLevel.SNAPSHOT_ISOLATION) ? transaction.snapshot : time;
        List<String> seen = IntStream.concat(
                        versions(key).stream()
                                .filter(write -> write.time() <= visible)
                                .mapToInt(CommittedWrite::value),
                        IntStream.range(0, transaction.done.size())
                                .filter(index -> transaction.keys.get(index) == key)
                                .map(transaction.written::get))
                .filter(value -> value != 0)
                .mapToObj(Integer::toString)
                .toList();
        return seen.isEmpty() ? "nil" : lists ? "[" + String.join(" ", seen) + "]" : seen.getLast();
    }

    private boolean commit(OpenTransaction transaction) {
        boolean updates = transaction.written.stream().anyMatch(value -> value != 0);
        for (int i = 0; updates && i < transaction.keys.size(); i++) {
            int key = transaction.keys.get(i);
            boolean validated = transaction.written.get(i) == 0
                    ? level.implies(ConsistencyLevel.SERIALIZABLE) || transaction.keys.indexOf(key) < i
                    : level == ConsistencyLevel.SNAPSHOT_ISOLATION;
            if (validated && !versions(key).isEmpty() && versions(key).getLast().time() > transaction.snapshot) {
                return false;
            }
        }
        for (int i = 0; i < transaction.keys.size(); i++) {
            if (transaction.written.get(i) != 0) {
                versions(transaction.keys.get(i)).add(new CommittedWrite(time, transaction.written.get(i)));
            }
        }
        return true;
    }

    private List<CommittedWrite> versions(int key) {
        return data.computeIfAbsent(key, _ -> new ArrayList<>());
    }
}
