package muster.checker.model;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import muster.checker.history.CallStatus;
import muster.checker.history.CallTable;
import muster.checker.history.CallType;
import muster.checker.history.HistoryException;
import muster.checker.history.HistoryFormat;
import muster.checker.history.HistoryProblem;
import muster.checker.history.RecordedHistory;
import muster.checker.history.ValueTable;

/** Recognizes the model of a recorded history, and translates its operations into that model's calls, index by index. Use once. */
final class CallTranslation {
    /** No sum of as many amounts as a history may have overflows. */
    private static final long LARGEST_AMOUNT = 100_000_000_000L;

    private final RecordedHistory history;
    private final ValueTable values;
    private final Set<CallType> types = EnumSet.noneOf(CallType.class);
    private final boolean tuples;
    private final boolean keyField;
    private final ModelKind model;
    private final boolean ignoreNil;
    private int ignoredReads;

    CallTranslation(RecordedHistory history, ModelOptions options) {
        this.history = history;
        values = history.values();
        int firstKeyed = -1;
        for (int operation = 0; operation < history.size(); operation++) {
            types.add(history.type(operation));
            firstKeyed = firstKeyed < 0 && history.key(operation) != ValueTable.NIL ? operation : firstKeyed;
        }
        keyField = firstKeyed >= 0;
        for (int operation = 0; keyField && operation < history.size(); operation++) {
            if (history.key(operation) == ValueTable.NIL && history.type(operation) != CallType.MULTI_KEY) {
                throw history.refusal(HistoryProblem.KEY_MISSING, operation, false, history.place(firstKeyed));
            }
        }
        tuples = !keyField && hasTuples();
        model = options.model() == null
                ? recognizeTransactions(options.consistency() != null).orElseGet(this::recognize)
                : options.model();
        boolean knossos = history.format() != HistoryFormat.PORCUPINE
                && history.format() != HistoryFormat.MUSTER
                && (model == ModelKind.REGISTER || (model == ModelKind.KV && types.contains(CallType.MULTI_KEY)));
        ignoreNil = options.ignoreNilReads() == null ? knossos || model == ModelKind.COUNTER : options.ignoreNilReads();
    }

    ModelKind model() {
        return model;
    }

    boolean has(CallType type) {
        return types.contains(type);
    }

    boolean keyed() {
        return tuples || keyField;
    }

    boolean ignoresNil() {
        return ignoreNil;
    }

    /** The number of reads of nil that {@link #calls} did not judge. */
    int ignoredReads() {
        return ignoredReads;
    }

    /**
     * True if each value is {@code [key value]}, as from {@code jepsen.independent}. A register may hold pairs, so that needs evidence.
     *
     * @throws HistoryException if there is evidence, but an operation lacks its key
     */
    private boolean hasTuples() {
        boolean keyAlone = false;
        boolean keyedSwap = false;
        boolean keyInResult = false;
        int firstPlain = -1;
        boolean plainValues = false;
        for (int operation = 0; operation < history.size(); operation++) {
            int argument = history.argument(operation);
            CallType type = history.type(operation);
            if (isFlatSwap(operation)) {
                keyedSwap = true;
            } else if (values.isVector(argument, 2)) {
                int second = values.element(argument, 1);
                switch (type) {
                    case READ, ACQUIRE, RELEASE, DELETE, DEQUEUE, DRAIN -> keyAlone |= second == ValueTable.NIL;
                    case COMPARE_AND_SET ->
                        keyedSwap |= values.isVector(second, 2) && !values.isVector(values.element(argument, 0), 2);
                    default -> {}
                }
            } else {
                firstPlain = firstPlain < 0 ? operation : firstPlain;
                plainValues |= !history.withoutValue(operation);
                keyInResult |= values.isVector(history.result(operation), 2);
            }
        }
        if (firstPlain >= 0 && (keyAlone || (!plainValues && (keyedSwap || keyInResult)))) {
            throw history.withoutValue(firstPlain)
                    ? history.refusal(
                            HistoryProblem.FIELD_MISSING, firstPlain, false, "value, but others have [key value]")
                    : wrong(firstPlain, false, "[key value] like the others", history.argument(firstPlain));
        }
        return firstPlain < 0 && (keyAlone || keyedSwap);
    }

    /** True for a compare-and-set of {@code [key expected new]}. */
    private boolean isFlatSwap(int operation) {
        return history.type(operation) == CallType.COMPARE_AND_SET && values.isVector(history.argument(operation), 3);
    }

    /** Elle's steps are r, w and append. Knossos's read and write are a model of their own, unless a level is asked for. */
    private Optional<ModelKind> recognizeTransactions(boolean levelGiven) {
        ModelKind byReads = null;
        for (int operation = 0; has(CallType.MULTI_KEY) && operation < history.size(); operation++) {
            int body = history.status(operation) == CallStatus.OK
                    ? history.result(operation)
                    : history.argument(operation);
            for (int i = 0; values.shape(body) == ValueTable.Shape.VECTOR && i < values.size(body); i++) {
                int step = values.element(body, i);
                String function = values.isVector(step, 3) ? values.name(values.element(step, 0)) : "";
                CallType type = CallType.ofStep(function);
                if (type == null || (!levelGiven && (function.equals("read") || function.equals("write")))) {
                    continue;
                }
                if (type != CallType.READ) {
                    return Optional.of(type == CallType.APPEND ? ModelKind.LIST_APPEND : ModelKind.RW_REGISTER);
                }
                boolean list = byReads == ModelKind.LIST_APPEND
                        || values.shape(values.element(step, 2)) == ValueTable.Shape.VECTOR;
                byReads = list ? ModelKind.LIST_APPEND : ModelKind.RW_REGISTER;
            }
        }
        return Optional.ofNullable(byReads);
    }

    /** The first function that only some models have decides; a later one that does not fit is then reported with its line. */
    private ModelKind recognize() {
        ValueTable.Shape read = null;
        CallType telling = CallType.READ;
        for (int operation = 0; operation < history.size() && (read == null || telling == CallType.READ); operation++) {
            if (history.type(operation) != CallType.READ) {
                telling = telling == CallType.READ ? history.type(operation) : telling;
            } else if (read == null
                    && history.status(operation) == CallStatus.OK
                    && result(operation) != ValueTable.NIL) {
                read = values.shape(result(operation));
            }
        }
        return switch (telling) {
            case ACQUIRE, RELEASE -> ModelKind.MUTEX;
            case TRANSFER -> ModelKind.BANK;
            case ENQUEUE, DEQUEUE, DRAIN -> ModelKind.QUEUE;
            case ADD -> {
                if (read == null) {
                    requireNoCounter();
                }
                yield read == ValueTable.Shape.SCALAR ? ModelKind.COUNTER : ModelKind.SET;
            }
            default -> {
                boolean kv = (keyField && history.format() != HistoryFormat.MUSTER)
                        || has(CallType.APPEND)
                        || has(CallType.DELETE)
                        || has(CallType.MULTI_KEY);
                yield telling == CallType.READ && read == ValueTable.Shape.MAP
                        ? ModelKind.BANK
                        : kv ? ModelKind.KV : ModelKind.REGISTER;
            }
        };
    }

    /** A read of nil is an empty set, but says nothing about a counter. Without any read, the two have the same verdict. */
    private void requireNoCounter() {
        int read = -1;
        for (int operation = history.size() - 1; operation >= 0; operation--) {
            if (history.type(operation) == CallType.READ) {
                read = history.status(operation) == CallStatus.OK ? operation : read;
            } else if (values.integer(argument(operation)).isEmpty()) {
                return;
            }
        }
        if (read >= 0) {
            throw history.refusal(HistoryProblem.SET_OR_COUNTER, read, true);
        }
    }

    private int argument(int operation) {
        return tuples ? withoutKey(history.argument(operation)) : history.argument(operation);
    }

    private int withoutKey(int tuple) {
        return values.size(tuple) == 2
                ? values.element(tuple, 1)
                : values.vector(values.element(tuple, 1), values.element(tuple, 2));
    }

    private int key(int operation) {
        return tuples ? values.element(history.argument(operation), 0) : history.key(operation);
    }

    private int result(int operation) {
        int result = history.result(operation);
        if (!tuples || result == ValueTable.NIL) {
            return result;
        }
        if (values.isVector(result, isFlatSwap(operation) ? 3 : 2) && values.element(result, 0) == key(operation)) {
            return withoutKey(result);
        }
        if (history.type(operation).returnsValue()) {
            throw wrong(operation, true, "[%s value]".formatted(values.text(key(operation))), result);
        }
        return ValueTable.NIL;
    }

    /**
     * @throws HistoryException if an operation does not fit the model
     */
    CallTable calls() {
        CallTable table = new CallTable(history.size());
        for (int operation = 0; operation < history.size(); operation++) {
            CallType type = history.type(operation);
            CallStatus status = history.status(operation);
            if (!model.has(type)) {
                throw history.refusal(HistoryProblem.FUNCTION_NOT_IN_MODEL, operation, false, model.id(), type.id());
            }
            if (has(CallType.MULTI_KEY) && (type == CallType.APPEND || type == CallType.COMPARE_AND_SET)) {
                throw history.refusal(HistoryProblem.FUNCTIONS_EXCLUDE, operation, false, type.id(), "txn");
            }
            int value = value(operation);
            int expected = ValueTable.NIL;
            if (type == CallType.COMPARE_AND_SET) {
                expected = values.element(value, 0);
                value = values.element(value, 1);
            } else if (type == CallType.READ && status == CallStatus.OK && value == ValueTable.NIL) {
                status = ignoreNil ? CallStatus.IGNORED : status;
                ignoredReads += ignoreNil ? 1 : 0;
            }
            table.add(
                    type == CallType.DELETE ? CallType.WRITE : type,
                    status,
                    key(operation),
                    value,
                    expected,
                    history.start(operation),
                    history.end(operation));
        }
        return table;
    }

    private int value(int operation) {
        boolean ok = history.status(operation) == CallStatus.OK;
        int argument = argument(operation);
        return switch (history.type(operation)) {
            case ENQUEUE -> require(argument != ValueTable.NIL, operation, false, "an element", argument);
            case DEQUEUE -> result(operation);
            case READ, DRAIN -> ok ? read(operation, result(operation)) : ValueTable.NIL;
            case DELETE, ACQUIRE, RELEASE -> ValueTable.NIL;
            // Some clients choose the value only while they write it.
            case WRITE -> argument == ValueTable.NIL ? result(operation) : argument;
            case COMPARE_AND_SET -> swap(operation, argument);
            case APPEND -> require(values.string(argument) != null, operation, false, "a string", argument);
            case ADD -> model == ModelKind.SET ? argument : amount(operation, argument);
            case TRANSFER -> transfer(operation, argument);
            case MULTI_KEY -> accesses(operation, ok, ok ? result(operation) : argument);
        };
    }

    private int read(int operation, int value) {
        ValueTable.Shape shape = values.shape(value);
        if (value == ValueTable.NIL || model == ModelKind.REGISTER || model == ModelKind.KV) {
            return value;
        }
        if (model == ModelKind.SET || model == ModelKind.QUEUE) {
            boolean collection = shape == ValueTable.Shape.VECTOR || shape == ValueTable.Shape.SET;
            return require(collection, operation, true, "a collection", value);
        }
        if (model == ModelKind.COUNTER) {
            return require(values.integer(value).isPresent(), operation, true, "an integer", value);
        }
        return require(isBalances(values, value), operation, true, "a map of integer balances", value);
    }

    static boolean isBalances(ValueTable values, int value) {
        boolean valid = values.shape(value) == ValueTable.Shape.MAP;
        for (int i = 1; valid && i < values.size(value); i += 2) {
            valid = values.element(value, i) == ValueTable.NIL
                    || values.integer(values.element(value, i)).isPresent();
        }
        return valid;
    }

    private int swap(int operation, int argument) {
        require(values.isVector(argument, 2), operation, false, "[expected new]", argument);
        int result = result(operation);
        if (values.isVector(result, 2) && result != argument) {
            throw history.refusal(
                    HistoryProblem.OTHER_ARGUMENT,
                    operation,
                    true,
                    values.text(result),
                    history.place(operation),
                    values.text(argument));
        }
        return argument;
    }

    private int amount(int operation, int value) {
        OptionalLong amount = values.integer(value);
        boolean valid =
                amount.isPresent() && amount.getAsLong() >= -LARGEST_AMOUNT && amount.getAsLong() <= LARGEST_AMOUNT;
        return require(valid, operation, false, "an integer amount of at most 10^11", value);
    }

    private int transfer(int operation, int argument) {
        Map<String, Integer> fields = new HashMap<>();
        for (int i = 0; values.shape(argument) == ValueTable.Shape.MAP && i < values.size(argument); i += 2) {
            fields.put(values.name(values.element(argument, i)), values.element(argument, i + 1));
        }
        Integer from = fields.get("from");
        Integer to = fields.get("to");
        Integer amount = fields.get("amount");
        if (from == null || to == null || amount == null) {
            throw wrong(operation, false, "{:from a, :to b, :amount n}", argument);
        }
        return values.vector(from, to, amount(operation, amount));
    }

    private int accesses(int operation, boolean completion, int value) {
        if (model.transactional()) {
            return value;
        }
        boolean valid = values.shape(value) == ValueTable.Shape.VECTOR;
        for (int i = 0; valid && i < values.size(value); i++) {
            int access = values.element(value, i);
            valid = values.isVector(access, 3)
                    && values.name(values.element(access, 0)).matches("r|read|w|write");
            if (valid && completion && ignoreNil && values.element(access, 2) == ValueTable.NIL) {
                ignoredReads += values.name(values.element(access, 0)).startsWith("r") ? 1 : 0;
            }
        }
        return require(valid, operation, completion, "a vector of [:read key value] and [:write key value]", value);
    }

    private int require(boolean valid, int operation, boolean completion, String needed, int value) {
        if (!valid) {
            throw wrong(operation, completion, needed, value);
        }
        return value;
    }

    private HistoryException wrong(int operation, boolean completion, String needed, int value) {
        return history.refusal(
                HistoryProblem.WRONG_VALUE,
                operation,
                completion,
                history.type(operation).id(),
                needed,
                values.text(value));
    }
}
