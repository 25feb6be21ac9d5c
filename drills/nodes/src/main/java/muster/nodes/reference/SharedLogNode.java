package muster.nodes.reference;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Serves transactions and Kafka's logs as a replicated state machine. The service {@code lin-kv} holds one batch of requests under each
 * number. A node executes the batches of the others until it finds a free number, and claims that for its own with a compare-and-set.
 */
public class SharedLogNode extends ProtocolNode {
    private static final String SERVICE = "lin-kv";
    private static final int NO_SUCH_KEY = 20;
    private static final int POLL_LIMIT = 20;

    private final List<Envelope> waiting = new ArrayList<>();
    private final Map<Object, Object> registers = new HashMap<>();
    private final Map<Object, List<Object>> lists = new HashMap<>();
    private final Map<String, Long> committed = new HashMap<>();
    private long nextBatch;
    /** How many of the waiting requests the last compare-and-set has. */
    private int proposed;

    @Override
    protected void receive(Envelope message) {
        if (!message.src().equals(SERVICE)) {
            waiting.add(message);
            if (waiting.size() > 1) {
                return;
            }
        } else if (message.type().equals("read_ok")) {
            message.list("value").forEach(request -> execute(Envelope.of(request)));
            nextBatch++;
        } else if (message.type().equals("cas_ok")) {
            List<Envelope> batch = waiting.subList(0, proposed);
            batch.forEach(this::serve);
            batch.clear();
            nextBatch++;
        } else if (message.number("code") == NO_SUCH_KEY) {
            proposed = waiting.size();
            send(
                    SERVICE,
                    "cas",
                    "msg_id",
                    1,
                    "key",
                    nextBatch,
                    "from",
                    "free",
                    "to",
                    waiting.stream().map(Envelope::body).toList(),
                    "create_if_not_exists",
                    true);
            return;
        }
        if (!waiting.isEmpty()) {
            send(SERVICE, "read", "msg_id", 1, "key", nextBatch);
        }
    }

    /** Executes a request on this node's state, and answers it. */
    protected final void serve(Envelope request) {
        reply(request, execute(request).toArray());
    }

    /** Returns the name and the value of the reply's field, if it has one. */
    private List<Object> execute(Envelope request) {
        return switch (request.type()) {
            case "txn" ->
                List.of(
                        "txn",
                        request.list("txn").stream()
                                .map(step -> executeStep((List<?>) step))
                                .toList());
            case "send" -> {
                List<Object> log = list(request.text("key"));
                log.add(List.of(log.size(), request.number("msg")));
                yield List.of("offset", log.size() - 1);
            }
            case "poll" -> {
                Map<String, Object> messages = new HashMap<>();
                request.numbers("offsets")
                        .forEach((key, from) -> messages.put(
                                key,
                                list(key).stream().skip(from).limit(POLL_LIMIT).toList()));
                yield List.of("msgs", messages);
            }
            case "commit_offsets" -> {
                request.numbers("offsets").forEach((key, offset) -> committed.merge(key, offset, Math::max));
                yield List.of();
            }
            case "list_committed_offsets" -> List.of("offsets", committed);
            default -> throw new IllegalArgumentException("unknown request " + request.type());
        };
    }

    private List<?> executeStep(List<?> step) {
        Object key = step.get(1);
        switch (step.getFirst().toString()) {
            case "w" -> registers.put(key, step.getLast());
            case "append" -> list(key).add(step.getLast());
            default -> {
                return Arrays.asList("r", key, lists.containsKey(key) ? List.copyOf(list(key)) : registers.get(key));
            }
        }
        return step;
    }

    private List<Object> list(Object key) {
        return lists.computeIfAbsent(key, _ -> new ArrayList<>());
    }
}
