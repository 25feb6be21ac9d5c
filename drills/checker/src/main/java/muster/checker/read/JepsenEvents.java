package muster.checker.read;

import static muster.checker.read.EventFields.FINAL;
import static muster.checker.read.EventFields.FUNCTION;
import static muster.checker.read.EventFields.KEY;
import static muster.checker.read.EventFields.PROCESS;
import static muster.checker.read.EventFields.TYPE;
import static muster.checker.read.EventFields.VALUE;
import static muster.checker.read.EventFields.name;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import muster.checker.history.CallStatus;
import muster.checker.history.CallType;
import muster.checker.history.EventCounts;
import muster.checker.history.HistoryException;
import muster.checker.history.HistoryFormat;
import muster.checker.history.HistoryProblem;
import muster.checker.history.RecordedHistory;
import muster.checker.history.ValueTable;
import org.jspecify.annotations.Nullable;

/**
 * Joins Jepsen's invocations with their completions, in the order of the file. Each event is part of an operation, or belongs to the
 * nemesis, or is refused. Reading goes on after a refused event, so that the error can count them all. Not thread-safe.
 */
final class JepsenEvents {
    private static final Set<String> ELLE_FUNCTIONS = Set.of("r", "w", "append");

    /** An error with the number of its event. */
    private record RefusedEvent(HistoryException error, int event) {}

    private final RecordedHistory history;
    private final ValueTable values;
    private final EventFields fields;
    private final Map<Integer, Integer> open = new HashMap<>();
    private final Map<String, Optional<CallType>> functions = new HashMap<>();
    private final Map<String, String> types = new HashMap<>();
    /** Invocations without the value that they write. Each is refused, unless its completion has the value. */
    private final Map<Integer, RefusedEvent> awaitingValue = new LinkedHashMap<>();

    private @Nullable RefusedEvent firstRefused;
    private int refused;
    private int events;
    private int lastLine;
    /** True from the first transaction in Elle's notation on. Elle reads only the value, so the function may be any, or absent. */
    private boolean transactional;

    private JepsenEvents(HistoryFormat format) {
        history = new RecordedHistory(format);
        values = history.values();
        fields = new EventFields(format == HistoryFormat.JEPSEN_JSON);
    }

    /**
     * Reads a history.
     *
     * @param reader adds all events, and returns the number of lines that are none
     * @throws HistoryException for the first event that is refused
     */
    static RecordedHistory read(HistoryFormat format, ToIntFunction<JepsenEvents> reader) {
        JepsenEvents all = new JepsenEvents(format);
        try {
            all.history.skipLines(reader.applyAsInt(all));
        } catch (HistoryException e) {

            // The rest of the file cannot be told apart, so there are no counts.
            throw all.placed(all.firstRefused == null ? new RefusedEvent(e, all.events + 1) : all.firstRefused);
        }
        return all.finish();
    }

    /** The fields of the next event, to be filled before {@link #add}. */
    EventFields fields() {
        return fields;
    }

    /** Adds the event whose fields were filled. */
    void add(int line) {
        add(line, false);
    }

    /**
     * @param mismatch true if the failure of a compare-and-set means that it saw another value
     */
    void add(int line, boolean mismatch) {
        events++;
        if (line == lastLine) {
            history.shareLines();
        }
        lastLine = line;
        if (isNemesis()) {
            history.skipNemesis();
        } else {
            try {
                addClientEvent(line, mismatch);
            } catch (HistoryException e) {
                if (e.problem() == HistoryProblem.TOO_MANY) {
                    throw e;
                }
                refuse(new RefusedEvent(e, events));
            }
        }
        fields.clear();
    }

    /** Refuses a line that could not be split into fields. */
    void refuse(HistoryException error) {
        refuse(new RefusedEvent(error, ++events));
        fields.clear();
    }

    private void refuse(RefusedEvent event) {
        refused++;
        firstRefused = firstRefused == null || event.event() < firstRefused.event() ? event : firstRefused;
    }

    /** A nemesis is called so; or it has another name, and only informs of what no model knows, without having invoked it. */
    boolean isNemesis() {
        Object process = fields.get(PROCESS);
        String name = name(process);
        return name.equalsIgnoreCase("nemesis")
                || (!name.isEmpty()
                        && name(fields.get(TYPE)).equalsIgnoreCase("info")
                        && !name.matches("\\d+")
                        && fields.get(FUNCTION) != null
                        && call(fields.get(FUNCTION)).isEmpty()
                        && !open.containsKey(values.code(process)));
    }

    private Optional<CallType> call(@Nullable Object function) {
        return functions.computeIfAbsent(name(function), CallType::of);
    }

    private void addClientEvent(int line, boolean mismatch) {
        fields.requireDistinct(line);
        Object type = fields.require(TYPE, line);
        transactional = transactional || isTransaction(fields.get(VALUE));
        boolean optional = transactional && !fields.hasUnread();
        int client = values.code(optional ? fields.get(PROCESS) : fields.require(PROCESS, line));
        Object function = transactional ? fields.get(FUNCTION) : fields.require(FUNCTION, line);
        CallType call = transactional ? CallType.MULTI_KEY : call(function).orElse(null);
        if (call == null) {
            throw HistoryProblem.UNKNOWN_FUNCTION.at(line, EdnParser.quote(function));
        }
        fields.noteUnread(line);
        CallStatus status = switch (types.computeIfAbsent(name(type), word -> word.toLowerCase(Locale.ROOT))) {
            case "invoke" -> null;
            case "ok" -> CallStatus.OK;
            case "fail" -> mismatch && call == CallType.COMPARE_AND_SET ? CallStatus.MISMATCH : CallStatus.FAILED;
            case "info" -> CallStatus.UNKNOWN;
            default -> throw HistoryProblem.UNKNOWN_TYPE.at(line, EdnParser.quote(type));
        };
        if (transactional && status != null && (history.size() == 0 || !history.hasInvocations())) {
            history.addCompleted(
                    client, status, values.code(fields.get(KEY)), values.code(fields.require(VALUE, line)), line);
            return;
        }
        if (!history.hasInvocations()) {
            throw HistoryProblem.NOT_INVOKED.at(history.line(0), values.text(history.process(0)));
        }
        int operation = status == null ? invoke(client, call, line) : complete(client, call, status, line);
        if (call == CallType.READ
                && (name(fields.get(FINAL)).equals("true") || name(function).equalsIgnoreCase("final-read"))) {
            history.markFinal(operation);
        }
    }

    private int invoke(int client, CallType call, int line) {
        int operation =
                history.invoke(client, call, values.code(fields.get(KEY)), values.code(fields.get(VALUE)), line);
        Integer earlier = open.put(client, operation);
        if (earlier != null) {
            throw HistoryProblem.STILL_OPEN.at(line, values.text(client), history.place(earlier));
        }
        if (!fields.has(VALUE)) {
            history.markWithoutValue(operation);
            switch (call) {
                case READ, DELETE, ACQUIRE, RELEASE, DEQUEUE, DRAIN -> {}
                case COMPARE_AND_SET, APPEND, ADD, TRANSFER, ENQUEUE -> throw fields.missing(VALUE, line);
                case WRITE, MULTI_KEY -> {
                    if (fields.hasUnread()) {
                        throw fields.missing(VALUE, line);
                    }
                    awaitingValue.put(operation, new RefusedEvent(fields.missing(VALUE, line), events));
                }
            }
        }
        return operation;
    }

    private int complete(int client, CallType call, CallStatus status, int line) {
        Integer operation = open.remove(client);
        if (operation == null) {
            throw HistoryProblem.NOT_INVOKED.at(line, values.text(client));
        }
        if (history.type(operation) != call) {
            throw HistoryProblem.OTHER_FUNCTION.at(
                    line,
                    values.text(client),
                    call.id(),
                    history.type(operation).id(),
                    history.place(operation));
        }
        Object key = fields.get(KEY);
        if (key != null && values.code(key) != history.key(operation)) {
            throw HistoryProblem.OTHER_ARGUMENT.at(
                    line,
                    "the key " + EdnParser.quote(key),
                    history.place(operation),
                    values.text(history.key(operation)));
        }
        boolean ok = status == CallStatus.OK;
        if (ok && !fields.has(VALUE) && call.returnsValue()) {
            throw fields.missing(VALUE, line);
        }
        if (ok && fields.get(VALUE) != null && !awaitingValue.isEmpty()) {
            awaitingValue.remove(operation);
        }
        history.complete(operation, status, ok ? values.code(fields.get(VALUE)) : ValueTable.NIL, line);
        return operation;
    }

    private static boolean isTransaction(@Nullable Object value) {
        return value instanceof List<?> steps
                && !steps.isEmpty()
                && steps.getFirst() instanceof List<?> step
                && step.size() == 3
                && ELLE_FUNCTIONS.contains(name(step.getFirst()));
    }

    private RecordedHistory finish() {
        if (!history.hasInvocations()) {
            history.note("The file has no invocations, so real time was not checked.");
        }
        awaitingValue.values().forEach(this::refuse);
        if (firstRefused != null) {
            EventCounts read = history.counts();
            throw placed(firstRefused)
                    .among(new EventCounts(events - read.nemesis() - refused, read.nemesis(), refused, read.other()));
        }
        if (history.counts().nemesis() > 0 && history.size() == 0) {
            history.note("The file has only events of the nemesis.");
        }
        String unread = fields.unreadNote();
        if (unread != null) {
            history.note(unread);
        }
        return history;
    }

    private HistoryException placed(RefusedEvent event) {
        return history.sharedLines() ? event.error().inEvent(event.event()) : event.error();
    }
}
