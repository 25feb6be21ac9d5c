package muster.checker.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The definition of linearizability and of each model, by trying every order. It uses nothing of the checker. */
final class BruteForce {
    /** One operation. Its outcome is ok, fail, info or mismatch; or optional, for one that may have taken effect within its interval. */
    record Op(
            String function,
            String key,
            @Nullable Object argument,
            @Nullable Object result,
            String outcome,
            int start,
            int end) {
        Op with(@Nullable Object newResult, String newOutcome) {
            return new Op(function, key, argument, newResult, newOutcome, start, end);
        }
    }

    /** The state after an operation, and its result: what a read returns, or false if the state refuses the operation. */
    record Effect(Map<String, Object> state, @Nullable Object result) {}

    private BruteForce() {}

    static boolean linearizable(String model, Map<String, Object> state, List<Op> ops) {
        if (ops.stream()
                .noneMatch(op -> op.outcome().equals("ok") || op.outcome().equals("mismatch"))) {
            return true;
        }
        for (Op op : ops) {
            if (op.outcome().equals("fail") || ops.stream().anyMatch(other -> mustPrecede(other, op))) {
                continue;
            }
            Effect effect = apply(model, state, op);
            boolean legal = switch (op.outcome()) {
                case "ok", "optional" -> Objects.equals(effect.result(), op.result());
                case "mismatch" -> Objects.equals(effect.result(), false);
                default -> !Objects.equals(effect.result(), false);
            };
            List<Op> rest = new ArrayList<>(ops);
            rest.remove(op);
            rest.removeIf(other -> other.outcome().equals("optional") && other.end() < op.start());
            if (legal && linearizable(model, effect.state(), rest)) {
                return true;
            }
        }
        return false;
    }

    private static boolean mustPrecede(Op earlier, Op later) {
        return (earlier.outcome().equals("ok") || earlier.outcome().equals("mismatch"))
                && earlier.end() < later.start();
    }

    static Effect apply(String model, Map<String, Object> before, Op op) {
        Map<String, Object> state = new HashMap<>(before);
        Object old = state.get(op.key());
        Object result = null;
        List<?> parts = op.argument() instanceof List<?> list ? list : List.of();
        switch (op.function()) {
            case "read" -> result = model.equals("bank") ? Map.copyOf(state) : old;
            case "write" -> state.put(op.key(), op.argument());
            case "delete" -> state.remove(op.key());
            case "append" -> state.put(op.key(), (old == null ? "" : old) + String.valueOf(op.argument()));
            case "cas" -> {
                if (!Objects.equals(old, parts.get(0))) {
                    return new Effect(before, false);
                }
                state.put(op.key(), parts.get(1));
            }
            case "acquire", "release" -> {
                if ((old == null) != op.function().equals("acquire")) {
                    return new Effect(before, false);
                }
                state.compute(op.key(), (_, held) -> held == null ? true : null);
            }
            case "add" -> {
                if (old instanceof Set<?> set) {
                    Set<Object> larger = new HashSet<>(set);
                    larger.add(op.argument());
                    state.put(op.key(), larger);
                } else {
                    state.put(op.key(), number(old) + number(op.argument()));
                }
            }
            case "enqueue", "dequeue" -> {
                List<Object> queue = new ArrayList<>(old instanceof List<?> list ? list : List.of());
                if (op.argument() != null) {
                    queue.add(op.argument());
                } else if (!queue.isEmpty()) {
                    result = queue.removeFirst();
                }
                state.put(op.key(), queue);
            }
            case "transfer" -> {
                Map<?, ?> transfer = (Map<?, ?>) Objects.requireNonNull(op.argument());
                long amount = number(transfer.get("amount"));
                state.compute(String.valueOf(transfer.get("from")), (_, balance) -> number(balance) - amount);
                state.compute(String.valueOf(transfer.get("to")), (_, balance) -> number(balance) + amount);
            }
            case "txn" -> {
                List<Object> done = new ArrayList<>();
                for (Object part : parts) {
                    List<?> access = (List<?>) part;
                    if (Objects.equals(access.get(0), "write")) {
                        state.put(String.valueOf(access.get(1)), access.get(2));
                    }
                    done.add(Arrays.asList(access.get(0), access.get(1), state.get(access.get(1))));
                }
                result = done;
            }
            default -> throw new IllegalArgumentException(op.function());
        }
        return new Effect(state, result);
    }

    private static long number(@Nullable Object value) {
        return (Long) Objects.requireNonNull(value);
    }
}
