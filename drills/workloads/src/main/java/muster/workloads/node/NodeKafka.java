package muster.workloads.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.WorkloadCheck;
import muster.engine.json.Json;
import muster.engine.workload.Caller;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.WorkloadDefinition;

/**
 * Maelstrom's {@code kafka}: clients append messages to a few logs, poll them from their own offsets, and commit those. A client sends a
 * message again if it got no answer, as a producer does that promises "at least once". In the end, each node is polled for all of each log.
 */
public record NodeKafka() implements NodeWorkload {
    static final String SEND = "send";
    static final String POLL = "poll";
    static final String FINAL_POLL = "final-poll";
    static final String COMMIT = "commit_offsets";
    static final String LIST = "list_committed_offsets";

    private static final List<String> KEYS = List.of("0", "1", "2", "3");
    private static final int ATTEMPTS = 3;
    private static final Duration FINAL_LIMIT = Duration.ofSeconds(30);

    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            "kafka",
            "Requests send, poll, commit_offsets and list_committed_offsets to a program's nodes.",
            MOST_CLIENTS,
            List.of(),
            _ -> new NodeKafka());

    /** One message, and the call that showed its offset. */
    record LogEntry(String key, long offset, long message, Operation call) {}

    @Override
    public String kind() {
        return DEFINITION.kind();
    }

    @Override
    public Optional<Integer> usualNodes() {
        return Optional.of(2);
    }

    @Override
    public List<String> fields(String function) {
        return switch (function) {
            case SEND -> List.of("key", "msg");
            case LIST -> List.of("keys");
            default -> List.of("offsets");
        };
    }

    @Override
    public Map<String, String> resultFields() {
        return Map.of(SEND, "offset", POLL, "msgs", LIST, "offsets");
    }

    @Override
    public Set<String> writes() {
        return Set.of(SEND);
    }

    @Override
    public List<WorkloadCheck> ownChecks() {
        return List.of(new LogsIntact());
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        AtomicLong messages = new AtomicLong();
        Map<Caller, Map<String, Long>> positions = new ConcurrentHashMap<>();
        NodeWorkload.runClients(context, caller -> {
            Map<String, Long> next = positions.computeIfAbsent(caller, _ -> fromTheStart());
            int choice = ThreadLocalRandom.current().nextInt(10);
            if (choice < 6) {
                send(caller, KEYS.get(ThreadLocalRandom.current().nextInt(KEYS.size())), messages.incrementAndGet());
            } else if (choice == 6) {
                // A consumer that starts again goes on at the committed offsets.
                offsets(caller.call(LIST, Json.write(KEYS)).result().orElse("{}"))
                        .forEach((key, offset) -> next.replace(key, Math.max(0, offset)));
            } else {
                Map<String, Long> reached = poll(caller, POLL, next);
                if (!reached.isEmpty()) {
                    caller.call(COMMIT, Json.write(reached));
                }
            }
        });
        NodeConvergence.afterQuiet(context, caller -> {
            long giveUp = context.nowNanos() + FINAL_LIMIT.toNanos();
            Map<String, Long> next = fromTheStart();
            for (boolean more = true; more && context.nowNanos() < giveUp; ) {
                more = !poll(caller.within(ANSWER_LIMIT), FINAL_POLL, next).isEmpty();
            }
        });
    }

    private static Map<String, Long> fromTheStart() {
        return new TreeMap<>(KEYS.stream().collect(Collectors.toMap(key -> key, _ -> 0L)));
    }

    private static void send(Caller caller, String key, long message) throws InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (!(caller.call(SEND, Json.write(key), message).outcome() instanceof Outcome.Unknown)) {
                return;
            }
        }
    }

    /** Moves a client's offsets past what it gets, and returns the last new offset of each key. */
    private static Map<String, Long> poll(Caller caller, String function, Map<String, Long> next)
            throws InterruptedException {
        Map<String, Long> reached = new TreeMap<>();
        for (LogEntry entry : entries(caller.call(function, Json.write(next))).orElse(List.of())) {
            if (entry.offset() >= next.getOrDefault(entry.key(), Long.MAX_VALUE)) {
                reached.put(entry.key(), entry.offset());
                next.put(entry.key(), entry.offset() + 1);
            }
        }
        return reached;
    }

    /** Returns the integers of a JSON object. */
    static Map<String, Long> offsets(String json) {
        Map<String, Long> offsets = new TreeMap<>();
        if (Json.read(Object.class, json) instanceof Map<?, ?> fields) {
            fields.forEach((key, value) -> {
                if (value instanceof Number number) {
                    offsets.put(key.toString(), number.longValue());
                }
            });
        }
        return offsets;
    }

    /** Returns the messages that the reply to a send or a poll places; empty if it has another form. Go writes an empty list as null. */
    static Optional<List<LogEntry>> entries(Operation call) {
        Object result = Json.read(Object.class, call.result().orElse("{}"));
        if (call.name().equals(SEND)) {
            return result instanceof Number offset
                    ? Optional.of(List.of(sent(call, offset.longValue())))
                    : Optional.empty();
        }
        if (!(result instanceof Map<?, ?> logs)) {
            return Optional.empty();
        }
        List<LogEntry> entries = new ArrayList<>();
        for (Map.Entry<?, ?> log : logs.entrySet()) {
            for (Object each : log.getValue() instanceof List<?> list
                    ? list
                    : Stream.ofNullable(log.getValue()).toList()) {
                if (!(each instanceof List<?> pair
                        && pair.size() == 2
                        && pair.getFirst() instanceof Number offset
                        && pair.getLast() instanceof Number message)) {
                    return Optional.empty();
                }
                entries.add(new LogEntry(log.getKey().toString(), offset.longValue(), message.longValue(), call));
            }
        }
        return Optional.of(entries);
    }

    private static LogEntry sent(Operation send, long offset) {
        String[] values = Objects.requireNonNull(send.argument()).split(" ", 2);
        return new LogEntry(Json.read(String.class, values[0]), offset, Long.parseLong(values[1]), send);
    }
}
