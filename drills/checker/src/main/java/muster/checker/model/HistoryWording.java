package muster.checker.model;

import static muster.checker.search.Violation.ABSENT;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import muster.checker.history.CallStatus;
import muster.checker.history.CallTable;
import muster.checker.history.CallType;
import muster.checker.history.RecordedHistory;
import muster.checker.history.ValueTable;
import muster.checker.search.Violation;

/** Puts the operations of a history, and its violations, into words. An operation is named by the place of its invocation. */
public final class HistoryWording {
    private static final int MOST_STEPS = 12;

    private final ModelledHistory history;
    private final RecordedHistory recorded;
    private final CallTable calls;
    private final ValueTable values;

    public HistoryWording(ModelledHistory history) {
        this.history = history;
        recorded = history.recorded();
        calls = history.calls();
        values = recorded.values();
    }

    /** Describes an operation without its key: "read 3", "cas 1 to 4". */
    public String operation(int call) {
        int value = calls.value(call);
        CallType type = recorded.type(call);
        return switch (type) {
            case READ, DEQUEUE, DRAIN ->
                type.id() + (recorded.status(call) == CallStatus.OK ? " " + values.text(value) : "");
            case DELETE, ACQUIRE, RELEASE -> type.id();
            case MULTI_KEY -> history.model().transactional() ? steps(value) : "txn " + values.text(value);
            case WRITE, APPEND, ADD, ENQUEUE -> type.id() + " " + values.text(value);
            case COMPARE_AND_SET -> "cas %s to %s".formatted(values.text(calls.expected(call)), values.text(value));
            case TRANSFER ->
                "transfer %s from %s to %s"
                        .formatted(
                                values.text(values.element(value, 2)),
                                values.text(values.element(value, 0)),
                                values.text(values.element(value, 1)));
        };
    }

    private String steps(int transaction) {
        int more = values.size(transaction) - MOST_STEPS;
        return values.elements(transaction)
                .limit(MOST_STEPS)
                .mapToObj(step -> "%s %s %s"
                        .formatted(
                                values.name(values.element(step, 0)),
                                values.text(values.element(step, 1)),
                                values.text(values.element(step, 2))))
                .collect(Collectors.joining(", ", "", more > 0 ? ", and %d more".formatted(more) : ""));
    }

    /** Names the outcome of an operation: ok, failed, unknown, mismatch or ignored. */
    public String outcome(int call) {
        return calls.status(call).name().toLowerCase(Locale.ROOT);
    }

    /** Names an operation in a sentence: "the read of 3 (line 17)". */
    public String named(int call) {
        String[] words = operation(call).split(" ", 2);
        String status = switch (calls.status(call)) {
            case MISMATCH, FAILED -> "failed ";
            case UNKNOWN -> "unanswered ";
            case OK, IGNORED -> "";
        };
        return "the %s%s%s (%s)"
                .formatted(status, words[0], words.length == 1 ? "" : " of " + words[1], recorded.place(call));
    }

    /** Says what happened, in one sentence. */
    public String sentence(Violation violation) {
        String text = clause(violation);
        if (history.keyed()) {
            return "On key %s, %s."
                    .formatted(values.text(calls.key(violation.calls().getLast())), text);
        }
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }

    private String clause(Violation violation) {
        List<Integer> roles = violation.calls();
        int first = roles.getFirst();
        int last = roles.getLast();
        return switch (violation.type()) {
            case NO_ORDER ->
                noOrder(
                        violation.witness().stream()
                                .filter(call -> call != last)
                                .toList(),
                        last);
            case NO_ORDER_NEARBY ->
                "%s fits no order of the operations up to %s".formatted(named(last), recorded.endPlace(last));
            case NEVER_WRITTEN ->
                "%s saw %s, which nobody had %s by then".formatted(reader(last), unwritten(last), written());
            case REFUSED_WRITE ->
                "%s saw %s, which only %s had tried to %s"
                        .formatted(
                                reader(last),
                                values.text(calls.value(first)),
                                named(first),
                                set() || queue() ? calls.type(first).id() : "write");
            case REPLACED_TWICE ->
                "%s and %s both replaced a value that the register had only once: one update is lost"
                        .formatted(named(first), named(last));
            case CYCLE ->
                "%s expected a value that could only come from its own: the updates form a cycle"
                        .formatted(named(first));
            case REVERSED ->
                calls.type(last) == CallType.READ
                        ? "%s is stale: %s shows that its value had been replaced, and ended before %s"
                                .formatted(named(last), named(first), recorded.place(last))
                        : "%s ended before %s began, but needs its effect".formatted(named(first), named(last));
            case STALE -> stale(first, roles.get(1), roles.get(2), last);
            case MISSING_ELEMENT ->
                "%s lacks %s, although %s"
                        .formatted(
                                reader(last),
                                values.text(first == ABSENT ? lacking(history.initial(), last) : shown(first, last)),
                                first == ABSENT
                                        ? "the set started with it"
                                        : reader(first) + " had "
                                                + (calls.type(first) == CallType.ADD ? "ended" : "seen it")
                                                + " before that read began");
            case SKIPPED_ELEMENT ->
                "%s has %s but lacks %s, although %s ended before %s began"
                        .formatted(
                                reader(last),
                                values.text(calls.value(roles.get(1))),
                                values.text(calls.value(first)),
                                named(first),
                                named(roles.get(1)));
            case DUPLICATE_ELEMENT -> "%s has %s twice".formatted(reader(last), values.text(duplicate(last)));
            case DIVERGED ->
                "%s has %s but lacks %s, and %s the reverse, although the set only grows"
                        .formatted(
                                reader(first),
                                values.text(lacking(calls.value(first), last)),
                                values.text(lacking(calls.value(last), first)),
                                reader(last));
            case DEQUEUED_TWICE ->
                "the element %s was enqueued once (%s), but came out twice: in %s"
                        .formatted(
                                values.text(calls.value(first)),
                                recorded.place(first),
                                roles.stream()
                                        .skip(1)
                                        .distinct()
                                        .map(this::reader)
                                        .collect(Collectors.joining(" and ")));
            case OVERTAKEN ->
                "%s returned %s ahead of %s, although %s ended before %s began"
                        .formatted(
                                reader(last),
                                values.text(calls.value(roles.get(1))),
                                values.text(calls.value(first)),
                                named(first),
                                named(roles.get(1)));
            case NOT_EMPTY ->
                "%s found the queue empty, although it still had the element of %s"
                        .formatted(
                                reader(last),
                                roles.stream()
                                        .limit(roles.size() - 1L)
                                        .map(this::named)
                                        .collect(Collectors.joining(" or of ")));
            case OUT_OF_BOUNDS -> outOfBounds(last);
            case DECREASED ->
                "%s began after %s had ended, although up to then the counter only grows"
                        .formatted(named(last), named(first));
            case WRONG_TOTAL -> wrongTotal(first, last);
            case NEGATIVE_BALANCE ->
                "%s has a negative balance for account %s"
                        .formatted(named(last), account(last, balance -> balance.orElse(0) < 0));
            case NIL_BALANCE ->
                calls.value(last) == ValueTable.NIL
                        ? "%s succeeded, but returned nil instead of the balances".formatted(reader(last))
                        : "%s has nil as the balance of account %s"
                                .formatted(reader(last), account(last, OptionalLong::isEmpty));
            case UNKNOWN_ACCOUNT ->
                "%s has the account %s, which %s"
                        .formatted(
                                reader(last),
                                values.text(history.accounts().stranger(last)),
                                first == ABSENT
                                        ? "--initial does not list"
                                        : "neither the first read (%s) nor any transfer names"
                                                .formatted(recorded.place(first)));
        };
    }

    private String account(int read, Predicate<OptionalLong> condition) {
        return values.text(BankModel.account(values, calls.value(read), condition));
    }

    private String noOrder(List<Integer> earlier, int last) {
        if (history.model() == ModelKind.MUTEX
                && earlier.size() == 1
                && calls.type(earlier.getFirst()) == calls.type(last)) {
            return "%s and %s both succeeded, but no %s can have come between them"
                    .formatted(
                            named(earlier.getFirst()),
                            named(last),
                            calls.type(last) == CallType.ACQUIRE ? "release" : "acquire");
        }
        if (earlier.isEmpty()) {
            return "%s is impossible, whichever of the other operations took effect".formatted(named(last));
        }
        List<String> names = earlier.stream().map(this::named).toList();
        String list = names.size() == 1
                ? names.getFirst()
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
        return "%s contradicts %s, whichever of the other operations took effect".formatted(named(last), list);
    }

    private String stale(int old, int newerStart, int newerEnd, int last) {
        String order;
        if (old == ABSENT) {
            order = "%s shows that the initial value was gone, and".formatted(named(newerEnd));
        } else if (newerStart == newerEnd) {
            order = "%s came after %s, and".formatted(named(newerEnd), named(old));
        } else {
            order = "%s came after %s, and %s".formatted(named(newerStart), named(old), named(newerEnd));
        }
        boolean chained = old != ABSENT
                && calls.value(old) != RegisterCheck.seen(calls, last)
                && calls.value(old) != calls.value(last);
        return "%s is stale: %s ended before %s%s"
                .formatted(
                        named(last),
                        order,
                        recorded.place(last),
                        chained
                                ? "; only compare-and-sets lead from %s to the stale value"
                                        .formatted(values.text(calls.value(old)))
                                : "");
    }

    private String outOfBounds(int read) {
        CounterModel.CounterBounds bounds = CounterModel.bounds(
                calls,
                values,
                values.integer(history.initial()).orElseThrow(),
                read,
                IntStream.range(0, calls.size()).toArray());
        return "%s is impossible: the additions up to then give %s"
                .formatted(
                        named(read),
                        bounds.low() == bounds.high()
                                ? Long.toString(bounds.low())
                                : "at least %d and at most %d".formatted(bounds.low(), bounds.high()));
    }

    private String wrongTotal(int right, int wrong) {
        int expected = right == ABSENT ? history.initial() : calls.value(right);
        return "%s has a total of %d, but %s %d"
                .formatted(
                        reader(wrong),
                        BankModel.total(values, calls.value(wrong)),
                        right == ABSENT ? "the bank started with" : reader(right) + " has",
                        values.integer(expected).orElseGet(() -> BankModel.total(values, expected)));
    }

    /** Names a read without its value, which the sentence gives in its own way. */
    private String reader(int call) {
        return calls.type(call).returnsValue() && calls.type(call) != CallType.MULTI_KEY
                ? "the %s in %s".formatted(calls.type(call).id(), recorded.place(call))
                : named(call);
    }

    private boolean queue() {
        return history.model() == ModelKind.QUEUE;
    }

    private boolean set() {
        return history.model() == ModelKind.SET;
    }

    private String written() {
        return set() ? "added" : queue() ? "enqueued" : "written";
    }

    private String unwritten(int call) {
        if (!set() && calls.type(call) != CallType.DRAIN) {
            return values.text(RegisterCheck.seen(calls, call));
        }
        Set<Integer> added = elements(history.initial());
        IntStream.range(0, calls.size())
                .filter(add -> calls.type(add) == (set() ? CallType.ADD : CallType.ENQUEUE)
                        && calls.possible(add)
                        && calls.key(add) == calls.key(call)
                        && calls.start(add) <= calls.end(call))
                .forEach(add -> added.add(calls.value(add)));
        return values.text(firstNotIn(calls.value(call), added));
    }

    private int shown(int call, int read) {
        return calls.type(call) == CallType.ADD ? calls.value(call) : lacking(calls.value(call), read);
    }

    private int lacking(int collection, int read) {
        return firstNotIn(collection, elements(calls.value(read)));
    }

    private int firstNotIn(int collection, Set<Integer> others) {
        return values.elements(collection)
                .filter(element -> !others.contains(element))
                .findFirst()
                .orElseThrow();
    }

    private int duplicate(int read) {
        Set<Integer> seen = new HashSet<>();
        return values.elements(calls.value(read))
                .filter(element -> !seen.add(element))
                .findFirst()
                .orElseThrow();
    }

    private Set<Integer> elements(int collection) {
        return values.elements(collection).collect(HashSet::new, Set::add, Set::addAll);
    }
}
