package muster.checker.model;

import static muster.checker.search.Violation.ABSENT;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import muster.checker.history.CallTable;
import muster.checker.history.CallType;
import muster.checker.history.ValueTable;

/** The accounts that a bank has: those that the user listed; or else those that its first read or any transfer names. Not thread-safe. */
final class BankAccounts {
    private final CallTable table;
    private final ValueTable values;
    private final Map<Integer, Integer> firstReads = new HashMap<>();
    private final Map<Integer, Set<String>> namesByKey = new HashMap<>();
    private final Map<Integer, String> names = new HashMap<>();
    private final Set<String> listed = new HashSet<>();

    /**
     * @param given the balances that the user listed; nil if there are none
     */
    BankAccounts(CallTable table, ValueTable values, int given) {
        this.table = table;
        this.values = values;
        addAll(listed, given);
        for (int call = 0; listed.isEmpty() && call < table.size(); call++) {
            if (table.type(call) == CallType.TRANSFER) {
                of(call).add(name(values.element(table.value(call), 0)));
                of(call).add(name(values.element(table.value(call), 1)));
            } else if (table.ok(call)) {
                firstReads.merge(
                        table.key(call), call, (one, other) -> table.end(other) < table.end(one) ? other : one);
            }
        }
        firstReads.values().forEach(read -> addAll(of(read), table.value(read)));
    }

    private void addAll(Set<String> accounts, int balances) {
        for (int i = 0; balances != ValueTable.NIL && i < values.size(balances); i += 2) {
            accounts.add(name(values.element(balances, i)));
        }
    }

    private String name(int account) {
        return names.computeIfAbsent(account, values::name);
    }

    private Set<String> of(int call) {
        return listed.isEmpty() ? namesByKey.computeIfAbsent(table.key(call), _ -> new HashSet<>()) : listed;
    }

    /** The read of a call's bank that ended first; absent if there is none, or if the accounts were listed. */
    int firstRead(int call) {
        return firstReads.getOrDefault(table.key(call), ABSENT);
    }

    /** An account in the balances of a read that its bank does not have; absent if there is none. */
    int stranger(int read) {
        Set<String> accounts = of(read);
        int balances = table.value(read);
        for (int i = 0; i < values.size(balances); i += 2) {
            if (!accounts.contains(name(values.element(balances, i)))) {
                return values.element(balances, i);
            }
        }
        return ABSENT;
    }
}
