package muster.checker.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import muster.checker.history.CallTable;
import muster.checker.history.CallType;
import muster.checker.history.HistoryException;
import muster.checker.history.HistoryFormat;
import muster.checker.history.HistoryProblem;
import muster.checker.history.RecordedHistory;
import muster.checker.history.ValueTable;
import muster.checker.read.HistoryParser;
import muster.checker.search.CheckerResult;
import muster.checker.search.SearchBudget;
import muster.checker.search.Violation;
import muster.checker.txn.TransactionTable;
import org.jspecify.annotations.Nullable;

/** A recorded history under one of the built-in models, ready to be decided. Operations and calls have the same indexes. */
public final class ModelledHistory {
    private final RecordedHistory recorded;
    private final ValueTable values;
    private final CallTranslation translation;
    private final CallTable calls;
    private final ModelOptions options;
    private final List<String> notes;
    private final int initial;

    private final IntUnaryOperator initialByKey;
    private final @Nullable BankAccounts accounts;
    private final @Nullable TransactionTable transactions;

    /**
     * @throws HistoryException if the history is empty, or if an operation or the initial state does not fit the model
     */
    public ModelledHistory(RecordedHistory recorded, ModelOptions options) {
        if (recorded.size() == 0 && recorded.notes().isEmpty()) {
            throw HistoryProblem.NO_OPERATIONS.at(0);
        }
        this.recorded = recorded;
        values = recorded.values();
        translation = new CallTranslation(recorded, options);
        this.options = options;
        requireApplicable(options);
        CallTable all = translation.calls();
        calls = options.finalReads() ? all.withReads(FinalReads.of(recorded, all, true)::get) : all;
        notes = new ArrayList<>(recorded.notes());
        int ignored = translation.ignoredReads();
        if (ignored > 0) {
            notes.add((ignored == 1 ? "1 read of nil was" : ignored + " reads of nil were") + " not judged"
                    + switch (model()) {
                        case REGISTER, KV -> ", as in Knossos. If nil means unset: --nil unset";
                        case COUNTER -> ". If nil means 0: --nil unset";
                        default -> ".";
                    });
        }

        int stated = options.initial() == null ? usualInitial() : given(options.initial());
        boolean bank = model() == ModelKind.BANK;
        initial = bank && values.integer(stated).isPresent() ? eachOrTotal(stated) : stated;
        initialByKey = initialByKey();
        accounts = bank
                ? new BankAccounts(
                        calls, values, values.shape(stated) == ValueTable.Shape.MAP ? stated : ValueTable.NIL)
                : null;
        if (bank && initial == ValueTable.NIL) {
            noteAssumedTotal();
        }
        if (translation.has(CallType.DRAIN)) {
            QueueCheck.requireUniqueIfDrained(calls, recorded);
        }
        transactions = model().transactional()
                ? new TransactionTable(
                        recorded, model() == ModelKind.LIST_APPEND, initialByKey, translation.ignoresNil())
                : null;
    }

    private void requireApplicable(ModelOptions given) {
        if (given.consistency() != null && !model().transactional()) {
            throw HistoryProblem.OPTION_NOT_IN_MODEL.at(0, "--consistency", model().id());
        }
        if (given.finalReads()
                && !Set.of(ModelKind.SET, ModelKind.COUNTER, ModelKind.QUEUE).contains(model())) {
            throw HistoryProblem.OPTION_NOT_IN_MODEL.at(0, "--final-reads", model().id());
        }
        if (!recorded.hasInvocations() && !model().transactional()) {
            throw HistoryProblem.NOT_INVOKED.at(recorded.line(0), values.text(recorded.process(0)));
        }
    }

    private void noteAssumedTotal() {
        int first = IntStream.range(0, calls.size())
                .map(accounts()::firstRead)
                .filter(read -> read != Violation.ABSENT && calls.value(read) != ValueTable.NIL)
                .findFirst()
                .orElse(Violation.ABSENT);
        if (first != Violation.ABSENT) {
            notes.add(("The total was assumed to be %d, as in the first read (%s)%s, so money that was lost before it"
                            + " is not seen. Give the true total with --initial.")
                    .formatted(
                            BankModel.total(values, calls.value(first)),
                            recorded.place(first),
                            keyed() ? ", and likewise for each key" : ""));
        }
    }

    private int usualInitial() {
        if (model() == ModelKind.BANK && recorded.format() == HistoryFormat.MUSTER) {
            return values.code(Map.of());
        }
        if (model() == ModelKind.KV && translation.has(CallType.MULTI_KEY) && readsZeroFirst()) {
            notes.add("Keys were taken to start with 0, which is read before it is written. If not: --initial nil");
            return values.code(0L);
        }
        return switch (model()) {
            case KV -> readsEmptyText() ? values.code("") : ValueTable.NIL;
            case REGISTER, BANK, QUEUE, LIST_APPEND, RW_REGISTER -> ValueTable.NIL;
            case MUTEX -> values.code("free");
            case SET -> values.code(Set.of());
            case COUNTER -> values.code(0L);
        };
    }

    /** Porcupine's store answers "" for a key that was never written, and others answer nil. */
    private boolean readsEmptyText() {
        int empty = values.code("");
        boolean found = false;
        for (int call = 0; call < calls.size(); call++) {
            if (calls.ok(call) && calls.value(call) == ValueTable.NIL) {
                return false;
            }
            found |= calls.type(call) == CallType.READ && calls.ok(call) && calls.value(call) == empty;
        }
        return found;
    }

    /** True if the first read that ends returns 0, before any write has ended. */
    private boolean readsZeroFirst() {
        for (int call :
                calls.byEnd(IntStream.range(0, calls.size()).filter(calls::ok).toArray())) {
            int value = calls.value(call);
            if (calls.type(call) == CallType.MULTI_KEY && values.size(value) > 0) {
                int access = values.element(value, 0);
                return values.name(values.element(access, 0)).startsWith("r")
                        && values.element(access, 2) == values.code(0L);
            }
        }
        return false;
    }

    private int given(String text) {
        int value;
        try {
            value = HistoryParser.value(text, values);
        } catch (HistoryException e) {
            throw HistoryProblem.WRONG_INITIAL.at(
                    0, model().id(), "one value in EDN or JSON", values.text(values.code(text)));
        }
        ValueTable.Shape shape = values.shape(value);
        boolean number = values.integer(value).isPresent();
        String needed = switch (model()) {
            case REGISTER, KV, RW_REGISTER -> null;
            case QUEUE, LIST_APPEND -> value == ValueTable.NIL ? null : "no element";
            case MUTEX -> values.name(value).matches("free|held") ? null : "free or held";
            case SET ->
                shape == ValueTable.Shape.VECTOR || shape == ValueTable.Shape.SET
                        ? null
                        : "a collection, such as [1 2]";
            case COUNTER -> number ? null : "an integer";
            case BANK ->
                number || CallTranslation.isBalances(values, value)
                        ? null
                        : "a total, or balances such as {0 60, 1 40}";
        };
        if (needed != null) {
            throw HistoryProblem.WRONG_INITIAL.at(0, model().id(), needed, values.text(value));
        }
        return value;
    }

    /** People give the balance of each account as often as the total. The first read tells which one it is. */
    private int eachOrTotal(int number) {
        long amount = values.integer(number).orElseThrow();
        for (int call = 0; call < calls.size(); call++) {
            if (calls.type(call) == CallType.READ && calls.ok(call) && calls.value(call) != ValueTable.NIL) {
                int read = calls.value(call);
                Map<String, Long> each = new HashMap<>();
                for (int i = 0; i < values.size(read); i += 2) {
                    each.put(values.name(values.element(read, i)), amount);
                }
                return BankModel.total(values, read) == amount * each.size() ? values.code(each) : number;
            }
        }
        return number;
    }

    /** Decides a history without {@link #transactions}. A violation is the earliest one. That it holds does not mean that it has {@link HistoryEvidence}. */
    public CheckerResult decide(SearchBudget budget) {
        return options.finalReads() ? decideFinal(calls, budget) : EarliestViolation.find(calls, budget, this::decide);
    }

    private CheckerResult decide(CallTable table, SearchBudget budget) {
        return switch (model()) {
            case REGISTER, KV -> {
                if (translation.has(CallType.MULTI_KEY)) {
                    yield MultiKeyModel.check(table, values, initialByKey, translation.ignoresNil(), budget);
                }
                yield translation.has(CallType.APPEND)
                        ? AppendModel.check(table, values, initialByKey, budget)
                        : RegisterCheck.decide(table, initialByKey, budget);
            }
            case MUTEX -> MutexModel.check(table, values.name(initial).equals("held"), budget);
            case QUEUE -> QueueCheck.check(table, values, true, budget);
            case LIST_APPEND, RW_REGISTER ->
                throw new IllegalStateException("transactions are analysed, not linearized");
            case SET -> SetCheck.check(table, values, initial);
            case COUNTER ->
                CounterModel.check(table, values, values.integer(initial).orElseThrow(), budget);
            case BANK -> BankModel.check(table, values, initial, accounts(), options.negativeBalances(), budget);
        };
    }

    /** Decides the calls with only their final reads, and with little effort. For a counter the bounds suffice, as in Jepsen. */
    CheckerResult decideFinal(CallTable table, SearchBudget budget) {
        return switch (model()) {
            case SET, COUNTER -> FinalReads.check(table, values, initial);
            case QUEUE -> QueueCheck.check(table, values, false, budget);
            default -> decide(table, budget.verdictOnly().withRounds(1));
        };
    }

    /** Where operations have keys, a map gives each key its own initial value. */
    private IntUnaryOperator initialByKey() {
        if (values.shape(initial) != ValueTable.Shape.MAP || !(keyed() || translation.has(CallType.MULTI_KEY))) {
            return _ -> initial;
        }
        Map<String, Integer> byName = new HashMap<>();
        for (int i = 0; i < values.size(initial); i += 2) {
            byName.put(values.name(values.element(initial, i)), values.element(initial, i + 1));
        }
        Map<Integer, Integer> byCode = new HashMap<>();
        return key -> byCode.computeIfAbsent(key, _ -> byName.getOrDefault(values.name(key), ValueTable.NIL));
    }

    /** Names what would explain a violation, such as an option or a weaker promise, one sentence each. */
    public List<String> hints(Violation violation, SearchBudget budget) {
        int last = violation.calls().getLast();
        if (violation.type() == Violation.Type.NEGATIVE_BALANCE) {
            return List.of("If accounts may be overdrawn: --allow-negative");
        }
        if (violation.type() == Violation.Type.NIL_BALANCE && calls.value(last) == ValueTable.NIL) {
            return List.of("If nil means that the result is unknown: --nil any");
        }
        if (model() == ModelKind.QUEUE) {
            return translation.has(CallType.DRAIN) && decideFinal(calls, budget) instanceof CheckerResult.Holds
                    ? List.of("No element was lost or invented. To judge only that: --final-reads")
                    : List.of();
        }
        boolean beforeAnyWrite = violation.type() == Violation.Type.NEVER_WRITTEN
                && initial == ValueTable.NIL
                && IntStream.range(0, calls.size())
                        .noneMatch(call -> calls.key(call) == calls.key(last)
                                && calls.ok(call)
                                && calls.end(call) < calls.start(last));
        return beforeAnyWrite
                ? List.of("If the register started with that value, give it with --initial.")
                : FinalReads.describe(this, violation, budget);
    }

    public ModelKind model() {
        return translation.model();
    }

    public ModelOptions options() {
        return options;
    }

    /** The steps of the operations, if the model is transactional. */
    public TransactionTable transactions() {
        return Objects.requireNonNull(transactions);
    }

    public RecordedHistory recorded() {
        return recorded;
    }

    public CallTable calls() {
        return calls;
    }

    /** True if the operations name keys. */
    public boolean keyed() {
        return translation.keyed();
    }

    int initial() {
        return initial;
    }

    int initial(int key) {
        return initialByKey.applyAsInt(key);
    }

    boolean initialGiven() {
        return options.initial() != null;
    }

    boolean ignoresNil() {
        return translation.ignoresNil();
    }

    /** The accounts, if the model is a bank. */
    BankAccounts accounts() {
        return Objects.requireNonNull(accounts);
    }

    /** The initial state for people. */
    public String initialText() {
        if (model() == ModelKind.QUEUE || model() == ModelKind.LIST_APPEND) {
            return "[]";
        }
        if (model() == ModelKind.BANK && values.shape(initial) != ValueTable.Shape.MAP) {
            return initial == ValueTable.NIL ? "as first read" : "total " + values.text(initial);
        }
        return model() == ModelKind.MUTEX ? values.name(initial) : values.text(initial);
    }

    /** What was assumed or left out, one sentence each. */
    public List<String> notes() {
        return List.copyOf(notes);
    }
}
