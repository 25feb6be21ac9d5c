package muster.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import muster.engine.evidence.NodeEvent;
import muster.nodes.program.NodeMessage;
import org.jspecify.annotations.Nullable;

/** The services that a program may call: {@code lin-kv}, {@code seq-kv}, {@code lww-kv} and {@code lin-tso}. They never fail. Thread-safe. */
final class NodeServices {
    static final Set<String> NAMES = Set.of("lin-kv", "seq-kv", "lww-kv", "lin-tso");

    /** Longer than a node under load is silent, and shorter than the quiet before the last reads. */
    private static final long IDLE_NANOS = 5_000_000_000L;

    /** So many requests of a caller that was idle get the oldest state that it may see, so that luck hides no stale last read. */
    private static final int REQUESTS_BEHIND = 3;

    private static final int KEY_LENGTH = 40;

    private final Table linearizable = new Table(0, true);
    private final Table sequential = new Table(31, true);
    /** As in Maelstrom, these never exchange their values. */
    private final List<Table> replicas = List.of(new Table(0, false), new Table(0, false));

    private final RandomGenerator random;
    private final Consumer<NodeEvent.Served> hazards;
    private long timestamp;

    /** @param hazards receives each answer that a program may not expect */
    NodeServices(RandomGenerator random, Consumer<NodeEvent.Served> hazards) {
        this.random = random;
        this.hazards = hazards;
    }

    /** Returns the reply to a request whose destination is one of {@link #NAMES}. */
    synchronized NodeMessage answer(String caller, long atNanos, NodeMessage request) {
        ObjectNode reply = switch (request.destination()) {
            case "lin-kv" -> linearizable.answer(caller, atNanos, request);
            case "seq-kv" -> sequential.answer(caller, atNanos, request);
            case "lww-kv" -> replicas.get(random.nextInt(replicas.size())).answer(caller, atNanos, request);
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

    /** What a request does to a key: its reply, and the value that the key has afterwards. */
    private record Effect(ObjectNode reply, @Nullable JsonNode value) {}

    /** What a table knows of one caller. */
    private static final class CallerState {
        long version;
        long lastNanos;
        int requestsBehind;

        /** The value that its last read of each key gave it, until it writes that key. */
        final Map<JsonNode, Optional<JsonNode>> read = new HashMap<>();

        CallerState(long atNanos) {
            lastNanos = atNanos;
        }
    }

    /**
     * Registers that may serve a request which changes nothing from one of their last states, but from none before the one that the caller
     * saw last. So neither a compare-and-set to the same value nor the write of a constant brings a caller up to date.
     */
    private final class Table {
        private final int staleStates;
        private final boolean createsOnRequest;
        private final Map<JsonNode, JsonNode> values = new HashMap<>();
        private final Map<JsonNode, String> writers = new HashMap<>();
        private final Deque<Change> newestFirst = new ArrayDeque<>();
        private final Map<String, CallerState> callers = new HashMap<>();
        private long version;

        Table(int staleStates, boolean createsOnRequest) {
            this.staleStates = staleStates;
            this.createsOnRequest = createsOnRequest;
        }

        ObjectNode answer(String caller, long atNanos, NodeMessage request) {
            JsonNode key = request.body().path("key");
            CallerState state = callers.computeIfAbsent(caller, _ -> new CallerState(atNanos));
            long back = statesBack(state, atNanos);
            JsonNode newest = values.get(key);
            JsonNode old = newest;
            for (Change change : newestFirst.stream().limit(back).toList()) {
                old = change.key().equals(key) ? change.before() : old;
            }
            Effect onOld = apply(request, old);
            if (Objects.equals(onOld.value(), old)) {
                state.version = version - back;
                if (request.type().equals("read")) {
                    state.read.put(key, Optional.ofNullable(old));
                    if (!Objects.equals(old, newest)) {
                        report(caller, atNanos, request, NodeEvent.Hazard.STALE_ANSWER);
                    }
                }
                return onOld.reply();
            }
            Effect effect = apply(request, newest);
            if (effect.value() != null && !effect.value().equals(newest)) {
                Optional<JsonNode> known =
                        Objects.requireNonNullElse(state.read.remove(key), Optional.ofNullable(newest));
                if (request.type().equals("write")
                        && !known.equals(Optional.ofNullable(newest))
                        && !caller.equals(writers.get(key))) {
                    report(caller, atNanos, request, NodeEvent.Hazard.OVERWRITE);
                }
                change(caller, key, effect.value());
            }
            state.version = version;
            return effect.reply();
        }

        private long statesBack(CallerState state, long atNanos) {
            if (atNanos - state.lastNanos >= IDLE_NANOS) {
                state.requestsBehind = REQUESTS_BEHIND;
            }
            state.lastNanos = atNanos;
            long most = Math.min(newestFirst.size(), version - state.version);
            if (state.requestsBehind == 0) {
                return random.nextLong(most + 1);
            }
            state.requestsBehind--;
            return most;
        }

        private Effect apply(NodeMessage request, @Nullable JsonNode now) {
            ObjectNode body = request.body();
            return switch (request.type()) {
                case "read" ->
                    new Effect(
                            now == null ? absent() : NodeMessage.body("read_ok").set("value", now), now);
                case "write" -> new Effect(NodeMessage.body("write_ok"), orNull(body.path("value")));
                case "cas" -> {
                    if (now == null
                            ? createsOnRequest
                                    && body.path("create_if_not_exists").booleanValue()
                            : now.equals(body.path("from"))) {
                        yield new Effect(NodeMessage.body("cas_ok"), orNull(body.path("to")));
                    }
                    yield new Effect(
                            now == null
                                    ? absent()
                                    : error(22, "current value %s is not %s".formatted(now, body.path("from"))),
                            now);
                }
                default -> new Effect(unsupported(request), now);
            };
        }

        private void change(String caller, JsonNode key, JsonNode value) {
            newestFirst.addFirst(new Change(key, values.put(key, value)));
            if (newestFirst.size() > staleStates) {
                newestFirst.removeLast();
            }
            writers.put(key, caller);
            version++;
        }

        private void report(String caller, long atNanos, NodeMessage request, NodeEvent.Hazard hazard) {
            String key = request.body().path("key").toString();
            hazards.accept(new NodeEvent.Served(
                    caller,
                    atNanos,
                    request.destination(),
                    key.substring(0, Math.min(KEY_LENGTH, key.length())),
                    hazard));
        }

        private static JsonNode orNull(JsonNode value) {
            return value.isMissingNode() ? NullNode.getInstance() : value;
        }

        private static ObjectNode absent() {
            return error(20, "key does not exist");
        }
    }
}
