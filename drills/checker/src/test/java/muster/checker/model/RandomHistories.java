package muster.checker.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import muster.checker.history.CallStatus;
import muster.checker.history.CallType;
import muster.checker.history.HistoryFormat;
import muster.checker.history.RecordedHistory;
import muster.checker.history.ValueTable;
import muster.checker.model.BruteForce.Effect;
import muster.checker.model.BruteForce.Op;
import muster.checker.search.CheckerResult;
import muster.checker.search.SearchBudget;
import muster.checker.search.Violation;
import org.jspecify.annotations.Nullable;

/**
 * Compares each model with {@link BruteForce} on small random histories, and checks that a witness is the earliest and a proof. A difference is an
 * {@link AssertionError} with its seed. {@code cli/bench/checker-proof.sh} runs this with a million of each.
 */
final class RandomHistories {
    static final int HISTORIES = Integer.getInteger("muster.histories", 20_000);
    static final List<String> WORKLOADS = List.of(
            "register",
            "register-unique",
            "kv",
            "kv-txn",
            "mutex",
            "set",
            "counter",
            "bank",
            "bank-unknown-start",
            "queue",
            "queue-unique");

    private static final long SEED = Long.getLong("muster.seed", 1);

    private RandomHistories() {}

    public static void main(String[] arguments) {
        for (String workload : WORKLOADS) {
            System.out.printf("%s: %d histories agree, %d of them hold%n", workload, HISTORIES, compare(workload));
        }
    }

    /** Returns how many of the histories hold. */
    static int compare(String workload) {
        String model = workload.split("-", -1)[0];
        ModelOptions options = new ModelOptions(
                ModelKind.valueOf(model.toUpperCase(Locale.ROOT)),
                workload.equals("bank") ? "{a 5, b 5, c 5}" : model.equals("kv") ? "nil" : null,
                false,
                true);
        int holding = 0;
        for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
            List<Op> ops = history(workload, model, new Random(seed * 0x9E3779B97F4A7C15L));
            boolean expected = linearizable(workload, model, ops);
            ModelledHistory history = new ModelledHistory(recorded(ops), options);
            CheckerResult result = history.decide(SearchBudget.of(Duration.ofHours(1)));
            if (!(expected ? result instanceof CheckerResult.Holds : result instanceof CheckerResult.Broken)) {
                throw new AssertionError("%s, seed %d: %s for %s".formatted(workload, seed, result, ops));
            }
            if (result instanceof CheckerResult.Broken(Violation violation)) {
                if (violation.type() == Violation.Type.NO_ORDER
                        && linearizable(workload, model, weakened(ops, violation))) {
                    throw new AssertionError(
                            "%s, seed %d: %s proves nothing in %s".formatted(workload, seed, violation, ops));
                }
                if (seed % 4 == 1
                        && !workload.equals("bank-unknown-start")
                        && !earliest(workload, model, ops, violation)) {
                    throw new AssertionError(
                            "%s, seed %d: %s is not the earliest in %s".formatted(workload, seed, violation, ops));
                }
                if (!new HistoryWording(history).sentence(violation).contains("line ")) {
                    throw new AssertionError("%s, seed %d: the sentence names no line".formatted(workload, seed));
                }
            }
            holding += expected ? 1 : 0;
        }
        return holding;
    }

    /** True if the history held until the last read of the witness ended and its last update began, unless that update came too late. */
    private static boolean earliest(String workload, String model, List<Op> ops, Violation violation) {
        List<Integer> calls = violation.witness();
        int end = (violation.type() == Violation.Type.REVERSED ? calls.subList(0, 1) : calls)
                .stream()
                        .map(ops::get)
                        .mapToInt(op -> op.function().equals("read") ? op.end() : op.start())
                        .max()
                        .orElseThrow();
        return linearizable(
                workload,
                model,
                ops.stream()
                        .map(op -> op.end() < end || op.outcome().equals("fail")
                                ? op
                                : op.with(null, op.outcome().equals("mismatch") ? "fail" : "info"))
                        .toList());
    }

    private static List<Op> weakened(List<Op> ops, Violation violation) {
        return IntStream.range(0, ops.size())
                .mapToObj(index -> {
                    Op op = ops.get(index);
                    boolean kept = violation.witness().contains(index)
                            || !List.of("ok", "mismatch").contains(op.outcome());
                    return kept ? op : op.with(op.result(), op.outcome().equals("ok") ? "optional" : "fail");
                })
                .toList();
    }

    private static boolean linearizable(String workload, String model, List<Op> ops) {
        if (!workload.equals("bank-unknown-start")) {
            return BruteForce.linearizable(model, initial(model), ops);
        }
        // The start is what one read returned, with some of the transfers undone.
        List<Op> transfers =
                ops.stream().filter(op -> op.function().equals("transfer")).toList();
        Op read = ops.stream()
                .filter(op -> op.function().equals("read") && op.outcome().equals("ok"))
                .findFirst()
                .orElse(null);
        return read == null
                || IntStream.range(0, 1 << transfers.size()).anyMatch(subset -> {
                    Map<String, Object> moved = Map.of("a", 0L, "b", 0L, "c", 0L);
                    for (int i = 0; i < transfers.size(); i++) {
                        moved = (subset & (1 << i)) == 0
                                ? moved
                                : BruteForce.apply(model, moved, transfers.get(i))
                                        .state();
                    }
                    Map<String, Object> start = new HashMap<>(moved);
                    Map<?, ?> seen = (Map<?, ?>) Objects.requireNonNull(read.result());
                    start.replaceAll(
                            (account, change) -> (Long) Objects.requireNonNull(seen.get(account)) - (Long) change);
                    return BruteForce.linearizable(model, start, ops);
                });
    }

    private static Map<String, Object> initial(String model) {
        return switch (model) {
            case "set" -> Map.of("a", Set.of(), "b", Set.of());
            case "counter" -> Map.of("a", 0L, "b", 0L);
            case "bank" -> Map.of("a", 5L, "b", 5L, "c", 5L);
            default -> Map.of();
        };
    }

    /** Runs operations on a store that now and then answers from an old state, applies out of time, or reports a wrong outcome. */
    private static List<Op> history(String workload, String model, Random random) {
        int size = workload.equals("bank-unknown-start") ? random.nextInt(5, 7) : random.nextInt(3, 9);
        int[] times = times(size, random);
        int keys = model.equals("bank") || random.nextInt(5) > 0 ? 1 : 2;
        boolean decrements = random.nextBoolean();
        List<Map<String, Object>> states = new ArrayList<>(List.of(initial(model)));
        List<Op> ops = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            Op op = operation(workload, i, keys, decrements, times, random);
            Map<String, Object> state =
                    random.nextInt(4) == 0 ? states.get(random.nextInt(states.size())) : states.getLast();
            Effect effect = BruteForce.apply(model, state, op);
            boolean refused = Objects.equals(effect.result(), false);
            int dice = random.nextInt(16);
            String outcome = dice < 3
                    ? "info"
                    : dice == 3
                            ? "fail"
                            : !refused || dice == 4 ? "ok" : op.function().equals("cas") ? "mismatch" : "fail";
            ops.add(op.with(refused || !outcome.equals("ok") ? null : effect.result(), outcome));
            states.add(dice == 0 ? states.getLast() : effect.state());
        }
        ops.sort(Comparator.comparingInt(Op::start));
        return ops;
    }

    /** Distinct times: the start and the end of each operation in turn, roughly in the order of the operations. */
    private static int[] times(int size, Random random) {
        int spread = random.nextInt(1, 12);
        int[] times = new int[size * 2];
        for (int i = 0; i < size; i++) {
            int start = 2 * i + random.nextInt(spread);
            times[2 * i] = start * 32 + 2 * i;
            times[2 * i + 1] = (start + random.nextInt(spread)) * 32 + 2 * i + 1;
        }
        return times;
    }

    private static Op operation(String workload, int index, int keys, boolean decrements, int[] times, Random random) {
        List<String> functions = switch (workload) {
            case "register", "register-unique" -> List.of("read", "read", "write", "write", "cas");
            case "kv" -> List.of("read", "read", "read", "append", "append", "write", "cas", "delete");
            case "kv-txn" -> List.of("txn", "txn", "txn", "read", "write");
            case "queue", "queue-unique" -> List.of("enqueue", "dequeue");
            case "mutex" -> List.of("acquire", "release");
            case "set", "counter" -> List.of("read", "add");
            default -> List.of("read", "transfer");
        };
        String function = pick(functions, random);
        boolean unique = workload.endsWith("-unique");
        Object value = workload.equals("kv")
                ? pick(List.of("x", "y", "xy"), random)
                : (Object) (unique ? index : random.nextLong(3));
        Object expected = workload.equals("kv")
                ? pick(List.of("x", "xy"), random)
                : (Object) (unique ? index - random.nextLong(-1, 4) : random.nextLong(3));
        Object argument = switch (function) {
            case "write", "append", "enqueue" -> value;
            case "cas" -> Arrays.asList(random.nextInt(5) == 0 ? null : expected, value);
            case "add" -> random.nextLong(decrements ? -1 : 1, 4);
            case "transfer" ->
                Map.of(
                        "from",
                        pick(List.of("a", "b"), random),
                        "to",
                        pick(List.of("b", "c"), random),
                        "amount",
                        random.nextLong(1, 3));
            case "txn" -> List.of(access(random), access(random));
            default -> null;
        };
        return new Op(
                function,
                random.nextInt(keys) == 0 ? "a" : "b",
                argument,
                null,
                "",
                times[2 * index],
                times[2 * index + 1]);
    }

    private static List<@Nullable Object> access(Random random) {
        boolean writes = random.nextBoolean();
        return Arrays.asList(
                writes ? "write" : "read",
                pick(List.of("a", "b", "c"), random),
                writes ? (Object) random.nextLong(1, 3) : null);
    }

    private static String pick(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static RecordedHistory recorded(List<Op> ops) {
        RecordedHistory history = new RecordedHistory(HistoryFormat.JEPSEN_EDN);
        ValueTable values = history.values();
        List<int[]> events = new ArrayList<>();
        for (int index = 0; index < ops.size(); index++) {
            Collections.addAll(events, new int[] {ops.get(index).start(), index}, new int[] {
                ops.get(index).end(), index
            });
        }
        events.sort(Comparator.comparingInt(event -> event[0]));
        for (int[] event : events) {
            Op op = ops.get(event[1]);
            if (event[0] == op.start()) {
                CallType type = CallType.of(op.function()).orElseThrow();
                history.invoke(
                        values.code((long) event[1]),
                        type,
                        values.code(op.key()),
                        values.code(op.argument()),
                        event[0] + 1);
            } else {
                CallStatus status = switch (op.outcome()) {
                    case "ok" -> CallStatus.OK;
                    case "fail" -> CallStatus.FAILED;
                    case "mismatch" -> CallStatus.MISMATCH;
                    default -> CallStatus.UNKNOWN;
                };
                history.complete(event[1], status, values.code(op.result()), event[0] + 1);
            }
        }
        return history;
    }
}
