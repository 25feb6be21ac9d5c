package muster.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import muster.nodes.program.NodeMessage;
import org.jspecify.annotations.Nullable;

/** The services that a program may call: {@code lin-kv}, {@code seq-kv}, {@code lww-kv} and {@code lin-tso}. They never fail. Thread-safe. */
final class NodeServices {
    static final Set<String> NAMES = Set.of("lin-kv", "seq-kv", "lww-kv", "lin-tso");

    private final Table linearizable = new Table(0);
    private final Table sequential = new Table(31);
    /** As in Maelstrom, these never exchange their values. */
    private final List<Table> replicas = List.of(new Table(0), new Table(0));

    private final RandomGenerator random;
    private long timestamp;

    NodeServices(RandomGenerator random) {
        this.random = random;
    }

    /** Returns the reply to a request whose destination is one of {@link #NAMES}. */
    synchronized NodeMessage answer(String caller, NodeMessage request) {
        ObjectNode reply = switch (request.destination()) {
            case "lin-kv" -> linearizable.answer(caller, request);
            case "seq-kv" -> sequential.answer(caller, request);
            case "lww-kv" -> replicas.get(random.nextInt(replicas.size())).answer(caller, request);
            default ->
                request.type().equals("ts") ? NodeMessage.body("ts_ok").put("ts", timestamp++) : unsupported(request);
        };
        if (request.body().has("msg_id")) {
            reply.set("in_reply_to", request.body().get("msg_id"));
        }
        return new NodeMessage(request.destination(), caller, reply);
    }

    private static ObjectNode unsupported(NodeMessage request) {
        return error(10, "%s has no request %s".formatted(request.destination(), request.type()));
    }

    private static ObjectNode error(int code, String text) {
        return NodeMessage.body("error").put("code", code).put("text", text);
    }

    private record Change(JsonNode key, @Nullable JsonNode before) {}

    /** Registers that may answer a read from one of their last states, but from none before the one that the caller saw last. */
    private final class Table {
        private final int staleStates;
        private final Map<JsonNode, JsonNode> values = new HashMap<>();
        private final Deque<Change> newestFirst = new ArrayDeque<>();
        private final Map<String, Long> seen = new HashMap<>();
        private long version;

        Table(int staleStates) {
            this.staleStates = staleStates;
        }

        ObjectNode answer(String caller, NodeMessage request) {
            ObjectNode body = request.body();
            JsonNode key = body.path("key");
            return switch (request.type()) {
                case "read" -> read(caller, key);
                case "write" -> write(caller, key, body.path("value"), "write_ok");
                case "cas" -> {
                    seen.put(caller, version);
                    JsonNode now = values.get(key);
                    if (now == null
                            ? body.path("create_if_not_exists").booleanValue()
                            : now.equals(body.path("from"))) {
                        yield write(caller, key, body.path("to"), "cas_ok");
                    }
                    yield now == null
                            ? absent()
                            : error(22, "current value %s is not %s".formatted(now, body.path("from")));
                }
                default -> unsupported(request);
            };
        }

        private ObjectNode read(String caller, JsonNode key) {
            long back = random.nextLong(Math.min(newestFirst.size(), version - seen.getOrDefault(caller, 0L)) + 1);
            seen.put(caller, version - back);
            JsonNode value = values.get(key);
            for (Change change : newestFirst.stream().limit(back).toList()) {
                value = change.key().equals(key) ? change.before() : value;
            }
            return value == null ? absent() : NodeMessage.body("read_ok").set("value", value);
        }

        private ObjectNode write(String caller, JsonNode key, JsonNode value, String reply) {
            newestFirst.addFirst(
                    new Change(key, values.put(key, value.isMissingNode() ? NullNode.getInstance() : value)));
            if (newestFirst.size() > staleStates) {
                newestFirst.removeLast();
            }
            seen.put(caller, ++version);
            return NodeMessage.body(reply);
        }

        private static ObjectNode absent() {
            return error(20, "key does not exist");
        }
    }
}
