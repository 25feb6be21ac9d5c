package muster.checker.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import muster.checker.history.CallTable;
import muster.checker.history.CallType;
import muster.checker.history.ValueTable;
import muster.checker.search.CheckerResult;
import muster.checker.search.Model;
import muster.checker.search.SearchBudget;
import org.jspecify.annotations.Nullable;

/**
 * Registers that one call can read and write together, as in Knossos's multi-register. The value of such a call is a vector of accesses
 * {@code [function key value]}. Keys that no call connects are decided apart. A state has the keys that differ from their initial values.
 */
final class MultiKeyModel implements Model<Map<Integer, Integer>, List<MultiKeyModel.KeyAccess>> {
    /** One read or write within a call. */
    record KeyAccess(boolean writes, int key, int value) {}

    private final IntUnaryOperator initial;

    private MultiKeyModel(IntUnaryOperator initial) {
        this.initial = initial;
    }

    static CheckerResult check(
            CallTable table, ValueTable values, IntUnaryOperator initial, boolean ignoreNil, SearchBudget budget) {
        List<List<KeyAccess>> calls = new ArrayList<>();
        Map<Integer, Integer> parents = new HashMap<>();
        for (int call = 0; call < table.size(); call++) {
            List<KeyAccess> accesses = accesses(table, values, call, ignoreNil);
            calls.add(accesses);
            for (KeyAccess access : accesses) {
                parents.put(
                        root(parents, access.key()),
                        root(parents, accesses.getFirst().key()));
            }
        }
        Map<Integer, List<Integer>> partitions = new LinkedHashMap<>();
        for (int call = 0; call < table.size(); call++) {
            int root = calls.get(call).isEmpty()
                    ? -1
                    : root(parents, calls.get(call).getFirst().key());
            partitions.computeIfAbsent(root, _ -> new ArrayList<>()).add(call);
        }
        return TableSearch.check(
                table,
                partitions.values().stream()
                        .map(members ->
                                members.stream().mapToInt(Integer::intValue).toArray())
                        .toList(),
                _ -> new MultiKeyModel(initial),
                calls::get,
                budget);
    }

    private static int root(Map<Integer, Integer> parents, int key) {
        int root = key;
        while (parents.getOrDefault(root, root) != root) {
            root = parents.getOrDefault(root, root);
        }
        parents.put(key, root);
        return root;
    }

    /** The writes of a call, and its reads that are judged. */
    static List<KeyAccess> accesses(CallTable table, ValueTable values, int call, boolean ignoreNil) {
        int value = table.value(call);
        if (table.type(call) != CallType.MULTI_KEY) {
            return List.of(new KeyAccess(table.type(call) == CallType.WRITE, table.key(call), value));
        }
        List<KeyAccess> accesses = new ArrayList<>();
        for (int i = 0; i < values.size(value); i++) {
            int access = values.element(value, i);
            boolean writes = values.name(values.element(access, 0)).startsWith("w");
            if (writes || (table.ok(call) && !(ignoreNil && values.element(access, 2) == ValueTable.NIL))) {
                accesses.add(new KeyAccess(writes, values.element(access, 1), values.element(access, 2)));
            }
        }
        return accesses;
    }

    @Override
    public Map<Integer, Integer> initial() {
        return Map.of();
    }

    @Override
    public @Nullable Map<Integer, Integer> step(Map<Integer, Integer> state, List<KeyAccess> call) {
        Map<Integer, Integer> next = new HashMap<>(state);
        for (KeyAccess access : call) {
            int first = initial.applyAsInt(access.key());
            if (access.writes()) {
                next.compute(access.key(), (_, _) -> access.value() == first ? null : access.value());
            } else if (next.getOrDefault(access.key(), first) != access.value()) {
                return null;
            }
        }
        return Map.copyOf(next);
    }

    @Override
    public boolean readOnly(List<KeyAccess> call) {
        return call.stream().noneMatch(KeyAccess::writes);
    }
}
