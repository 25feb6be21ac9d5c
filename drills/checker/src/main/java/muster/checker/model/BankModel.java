package muster.checker.model;

import static muster.checker.search.Violation.ABSENT;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.checker.history.CallTable;
import muster.checker.history.CallType;
import muster.checker.history.ValueTable;
import muster.checker.search.CheckerResult;
import muster.checker.search.Model;
import muster.checker.search.SearchBudget;
import muster.checker.search.Violation;
import org.jspecify.annotations.Nullable;

/**
 * Accounts with atomic transfers and reads of all balances. The value of a transfer is the vector {@code [from to amount]}, and that of a
 * read is a map; an account that it lacks has 0. Accounts, totals and signs are checked first, as Jepsen does; the search then finds stale reads.
 */
final class BankModel implements Model<BankModel.BankState, BankModel.BankCall> {
    /**
     * @param known false until the first read, if the initial balances are not given
     * @param balances those that are not 0
     */
    record BankState(boolean known, Map<String, Long> balances) {}

    /**
     * A read with the balances that are not 0, or a transfer with the changes that it makes.
     *
     * @param reveals true for a read that may be the first of a bank whose initial balances are not given
     */
    record BankCall(boolean reads, boolean reveals, Map<String, Long> amounts) {}

    private final BankState initial;

    private BankModel(BankState initial) {
        this.initial = initial;
    }

    /**
     * @param initial a map of balances, their total, or nil if the first read tells both
     * @param accounts the accounts that a read may have
     */
    static CheckerResult check(
            CallTable table,
            ValueTable values,
            int initial,
            BankAccounts accounts,
            boolean negativeAllowed,
            SearchBudget budget) {
        boolean known = values.shape(initial) == ValueTable.Shape.MAP;
        OptionalLong total = known ? OptionalLong.of(total(values, initial)) : values.integer(initial);
        List<int[]> banks = table.byKey();
        for (int[] calls : banks) {
            Violation violation = scan(table, values, table.byEnd(calls), total, accounts, negativeAllowed);
            if (violation != null) {
                return new CheckerResult.Broken(violation);
            }
        }
        BankModel model = new BankModel(new BankState(known, known ? balances(values, initial) : Map.of()));
        Map<Integer, Long> firstReadEnds = new HashMap<>();
        for (int call = 0; !known && call < table.size(); call++) {
            if (table.type(call) == CallType.READ && table.ok(call)) {
                firstReadEnds.merge(table.key(call), table.end(call), Math::min);
            }
        }
        IntPredicate reveals = call -> table.type(call) == CallType.READ
                && table.ok(call)
                && table.start(call) <= firstReadEnds.getOrDefault(table.key(call), Long.MIN_VALUE);
        CheckerResult result = TableSearch.check(
                table, banks, _ -> model, call -> meaning(table, values, call, reveals.test(call)), budget);
        if (!(result instanceof CheckerResult.Broken(Violation violation))) {
            return result;
        }
        // Each proof rests on the reads that reveal the initial balances.
        int key = table.key(violation.calls().getLast());
        IntStream first = IntStream.range(0, table.size()).filter(reveals.and(call -> table.key(call) == key));
        return new CheckerResult.Broken(new Violation(
                violation.type(),
                Stream.concat(first.boxed(), violation.calls().stream()).toList()));
    }

    private static @Nullable Violation scan(
            CallTable table,
            ValueTable values,
            int[] calls,
            OptionalLong given,
            BankAccounts accounts,
            boolean negativeAllowed) {
        int first = ABSENT;
        OptionalLong expected = given;
        for (int call : calls) {
            if (table.type(call) != CallType.READ || !table.ok(call)) {
                continue;
            }
            if (table.value(call) == ValueTable.NIL
                    || account(values, table.value(call), OptionalLong::isEmpty) != ABSENT) {
                return Violation.of(Violation.Type.NIL_BALANCE, call);
            }
            if (accounts.stranger(call) != ABSENT) {
                return Violation.of(Violation.Type.UNKNOWN_ACCOUNT, accounts.firstRead(call), call);
            }
            Map<String, Long> balances = balances(values, table.value(call));
            long total = balances.values().stream().mapToLong(Long::longValue).sum();
            if (expected.isEmpty()) {
                expected = OptionalLong.of(total);
                first = call;
            }
            if (total != expected.getAsLong()) {
                return Violation.of(Violation.Type.WRONG_TOTAL, first, call);
            }
            // A bank without money can only work with overdrafts.
            if (!negativeAllowed && total > 0 && balances.values().stream().anyMatch(balance -> balance < 0)) {
                return Violation.of(Violation.Type.NEGATIVE_BALANCE, call);
            }
        }
        return null;
    }

    /** The first account of a map whose balance meets a condition, where nil is empty; absent if there is none. */
    static int account(ValueTable values, int map, Predicate<OptionalLong> condition) {
        for (int i = 0; i < values.size(map); i += 2) {
            if (condition.test(values.integer(values.element(map, i + 1)))) {
                return values.element(map, i);
            }
        }
        return ABSENT;
    }

    /** The sum of a map of balances. */
    static long total(ValueTable values, int map) {
        return balances(values, map).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private static Map<String, Long> balances(ValueTable values, int map) {
        Map<String, Long> balances = new HashMap<>();
        for (int i = 0; map != ValueTable.NIL && i < values.size(map); i += 2) {
            add(
                    balances,
                    values.name(values.element(map, i)),
                    values.integer(values.element(map, i + 1)).orElse(0));
        }
        return Map.copyOf(balances);
    }

    private static void add(Map<String, Long> balances, String account, long amount) {
        if (amount != 0) {
            balances.merge(account, amount, (old, more) -> old + more == 0 ? null : old + more);
        }
    }

    private static BankCall meaning(CallTable table, ValueTable values, int call, boolean early) {
        int value = table.value(call);
        if (table.type(call) == CallType.READ) {
            return new BankCall(true, early, balances(values, value));
        }
        long amount = values.integer(values.element(value, 2)).orElseThrow();
        Map<String, Long> changes = new HashMap<>();
        add(changes, values.name(values.element(value, 0)), -amount);
        add(changes, values.name(values.element(value, 1)), amount);
        return new BankCall(false, false, Map.copyOf(changes));
    }

    @Override
    public BankState initial() {
        return initial;
    }

    @Override
    public @Nullable BankState step(BankState state, BankCall call) {
        if (call.reads()) {
            boolean legal = state.known() ? state.balances().equals(call.amounts()) : call.reveals();
            return legal ? new BankState(true, call.amounts()) : null;
        }
        if (!state.known()) {
            return state;
        }
        Map<String, Long> balances = new HashMap<>(state.balances());
        call.amounts().forEach((account, amount) -> add(balances, account, amount));
        return new BankState(true, Map.copyOf(balances));
    }

    @Override
    public boolean readOnly(BankCall call) {
        return call.reads() && !call.reveals();
    }

    @Override
    public boolean commutes(BankCall call) {
        return !call.reads();
    }
}
