package muster.nodes;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import muster.nodes.reference.Envelope;
import muster.nodes.reference.ProtocolNode;

/** A counter that keeps its total in {@code seq-kv}. */
final class ServiceCounter extends ProtocolNode {
    private final Map<Long, Consumer<Envelope>> waiting = new HashMap<>();
    private final boolean swaps;
    private final boolean catchesUp;
    private long lastId;

    /**
     * @param swaps false to add by a plain write, which loses additions
     * @param catchesUp false to trust a plain read, which may be stale
     */
    ServiceCounter(boolean swaps, boolean catchesUp) {
        this.swaps = swaps;
        this.catchesUp = catchesUp;
    }

    @Override
    protected void receive(Envelope message) {
        if (message.src().equals("seq-kv")) {
            Objects.requireNonNull(waiting.remove(message.number("in_reply_to")))
                    .accept(message);
        } else if (message.type().equals("add")) {
            add(message);
        } else if (catchesUp) {
            ask(
                    _ -> total(total -> reply(message, "value", total)),
                    "write",
                    "key",
                    "marker",
                    "value",
                    id + "-" + lastId);
        } else {
            total(total -> reply(message, "value", total));
        }
    }

    private void add(Envelope request) {
        total(total -> {
            long sum = total + request.number("delta");
            if (swaps) {
                ask(
                        answer -> added(request, answer),
                        "cas",
                        "key",
                        "total",
                        "from",
                        total,
                        "to",
                        sum,
                        "create_if_not_exists",
                        true);
            } else {
                ask(answer -> added(request, answer), "write", "key", "total", "value", sum);
            }
        });
    }

    private void added(Envelope request, Envelope answer) {
        if (answer.type().equals("error")) {
            add(request);
        } else {
            reply(request);
        }
    }

    private void total(LongConsumer then) {
        ask(answer -> then.accept(answer.number("value")), "read", "key", "total");
    }

    private void ask(Consumer<Envelope> then, String type, Object... fields) {
        waiting.put(++lastId, then);
        send(
                "seq-kv",
                type,
                Stream.concat(Stream.of("msg_id", lastId), Stream.of(fields)).toArray());
    }
}
