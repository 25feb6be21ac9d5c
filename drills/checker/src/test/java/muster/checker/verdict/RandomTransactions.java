package muster.checker.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import muster.checker.model.ModelKind;
import muster.checker.model.ModelOptions;
import muster.checker.txn.Anomaly;
import muster.checker.txn.ConsistencyLevel;

/**
 * Compares the checker with a search that executes every order of a few random transactions, and uses nothing of it. A difference is an
 * {@link AssertionError} with its seed. {@code cli/bench/checker-proof.sh} runs this with a million of each model.
 */
final class RandomTransactions {
    static final int HISTORIES = Integer.getInteger("muster.histories", 4_000);

    /**
     * @param written 0 for a read
     * @param seen for a register, at most one element
     */
    private record KeyStep(int key, int written, List<Integer> seen) {}

    private record Transaction(List<KeyStep> steps, String outcome, int start, int end) {
        boolean ok() {
            return outcome.equals("ok");
        }
    }

    private final boolean lists;

    RandomTransactions(boolean lists) {
        this.lists = lists;
    }

    public static void main(String[] arguments) {
        for (boolean lists : List.of(true, false)) {
            System.out.printf(
                    "%s: %d histories agree; by the weakest level ruled out: %s%n",
                    lists ? "list-append" : "rw-register", HISTORIES, new RandomTransactions(lists).compare());
        }
    }

    /** Counts the histories by the weakest level that they rule out. */
    Map<String, Integer> compare() {
        Map<String, Integer> counts = new TreeMap<>();
        long first = Long.getLong("muster.seed", 1);
        for (long seed = first; seed < first + HISTORIES; seed++) {
            List<Transaction> all = history(new Random(seed * 0x9E3779B97F4A7C15L));
            ModelOptions options =
                    new ModelOptions(lists ? ModelKind.LIST_APPEND : ModelKind.RW_REGISTER, null, null, false);
            IsolationResult result =
                    Objects.requireNonNull(Histories.check(edn(all), options).isolation());
            for (ConsistencyLevel level : ConsistencyLevel.values()) {
                boolean accused = result.ruledOut().contains(level.id());
                // Adya's two weak levels allow more than any execution here, so for them only an accusation is
                // compared.
                boolean compared = accused || level.implies(ConsistencyLevel.SNAPSHOT_ISOLATION);
                if (compared && accused == canExecute(level, new ArrayList<>(), all)) {
                    throw new AssertionError("seed %d, %s: %s for%n%s".formatted(seed, level, result, edn(all)));
                }
            }
            if (!result.anomalies().stream().allMatch(anomaly -> isClosed(anomaly.cycle()))) {
                throw new AssertionError("seed %d: no cycle in %s".formatted(seed, result));
            }
            counts.merge(result.ruledOut().stream().findFirst().orElse("none"), 1, Integer::sum);
        }
        return counts;
    }

    private static boolean isClosed(List<Anomaly.CycleEdge> cycle) {
        return IntStream.range(0, cycle.size())
                .allMatch(i -> cycle.get(i)
                                .to()
                                .equals(cycle.get((i + 1) % cycle.size()).from())
                        && !cycle.get(i).to().equals(cycle.get(i).from()));
    }

    private boolean canExecute(ConsistencyLevel level, List<Transaction> committed, List<Transaction> rest) {
        for (Transaction next : rest) {
            boolean early = level == ConsistencyLevel.STRICT_SERIALIZABLE
                    && rest.stream().anyMatch(other -> other.ok() && other.end() < next.start());
            if (!early && !next.outcome().equals("fail") && (!next.ok() || canCommit(level, committed, next))) {
                committed.add(next);
                if (canExecute(
                        level,
                        committed,
                        rest.stream()
                                .filter(other -> other.start() != next.start())
                                .toList())) {
                    return true;
                }
                committed.removeLast();
            }
        }
        return rest.stream().noneMatch(Transaction::ok);
    }

    private boolean canCommit(ConsistencyLevel level, List<Transaction> committed, Transaction next) {
        int now = committed.size();
        if (!level.implies(ConsistencyLevel.SNAPSHOT_ISOLATION)) {
            // Each read has its own snapshot, and a write locks its key.
            return IntStream.range(0, next.steps().size()).allMatch(index -> {
                boolean locked = !state(
                                List.of(),
                                next.steps().subList(0, index),
                                next.steps().get(index).key())
                        .isEmpty();
                return IntStream.rangeClosed(locked ? now : 0, now)
                        .anyMatch(snapshot -> explains(committed.subList(0, snapshot), next, index));
            });
        }
        return IntStream.rangeClosed(level == ConsistencyLevel.SNAPSHOT_ISOLATION ? 0 : now, now)
                .anyMatch(snapshot -> IntStream.range(0, next.steps().size())
                                .allMatch(index -> explains(committed.subList(0, snapshot), next, index))
                        && next.steps().stream()
                                .allMatch(step -> step.written() == 0
                                        || state(committed.subList(snapshot, now), List.of(), step.key())
                                                .isEmpty()));
    }

    private boolean explains(List<Transaction> visible, Transaction reader, int index) {
        KeyStep step = reader.steps().get(index);
        return step.written() != 0
                || step.seen().equals(state(visible, reader.steps().subList(0, index), step.key()));
    }

    private List<Integer> state(List<Transaction> visible, List<KeyStep> own, int key) {
        List<Integer> all = new ArrayList<>();
        for (int i = 0; i <= visible.size(); i++) {
            for (KeyStep step : i < visible.size() ? visible.get(i).steps() : own) {
                if (step.key() == key && step.written() != 0) {
                    all.add(step.written());
                }
            }
        }
        return lists || all.isEmpty() ? all : List.of(all.getLast());
    }

    /** Each transaction misses some of the earlier ones, and now and then a read is taken from anywhere. */
    private List<Transaction> history(Random random) {
        List<Transaction> all = new ArrayList<>();
        List<Transaction> applied = new ArrayList<>();
        int keys = random.nextInt(2, 5);
        int spread = random.nextInt(1, 20);
        int value = 0;
        for (int size = random.nextInt(3, 8); all.size() < size; ) {
            List<Transaction> visible =
                    new ArrayList<>(applied.subList(0, Math.max(0, applied.size() - random.nextInt(3))));
            visible.removeIf(_ -> random.nextInt(12) == 0);
            List<KeyStep> steps = new ArrayList<>();
            for (int count = random.nextInt(1, 5); steps.size() < count; ) {
                int key = random.nextInt(keys);
                List<Integer> seen = new ArrayList<>(state(random.nextInt(12) == 0 ? applied : visible, steps, key));
                if (!seen.isEmpty() && random.nextInt(20) == 0) {
                    seen.set(random.nextInt(seen.size()), random.nextInt(1, value + 4));
                }
                steps.add(new KeyStep(key, random.nextBoolean() ? ++value : 0, seen));
            }
            int dice = random.nextInt(20);
            int start = (2 * all.size() + random.nextInt(spread)) * 32 + 2 * all.size();
            all.add(new Transaction(
                    steps,
                    dice < 2 ? "info" : dice == 2 ? "fail" : "ok",
                    start,
                    start + 32 * random.nextInt(spread) + 1));
            if (all.getLast().ok() || random.nextBoolean()) {
                applied.add(all.getLast());
            }
        }
        return all;
    }

    private String edn(List<Transaction> all) {
        Map<Integer, String> events = new TreeMap<>();
        for (Transaction each : all) {
            String value = each.steps().stream().map(this::edn).toList().toString();
            events.put(each.start(), each.start() + " invoke txn " + value);
            events.put(each.end(), each.start() + " " + each.outcome() + " txn " + value);
        }
        return Histories.edn(events.values().toArray(String[]::new));
    }

    private String edn(KeyStep step) {
        if (step.written() != 0) {
            return (lists ? "[:append " : "[:w ") + step.key() + " " + step.written() + "]";
        }
        return "[:r " + step.key() + " "
                + (lists
                        ? step.seen()
                        : step.seen().isEmpty() ? "nil" : step.seen().getFirst()) + "]";
    }
}
