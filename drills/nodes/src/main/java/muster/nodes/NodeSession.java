package muster.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.cluster.Call;
import muster.engine.cluster.Client;
import muster.engine.cluster.Request;
import muster.nodes.program.NodeMessage;

/**
 * One client of one node. A request's text is the type of a message, and its parameters are the names and the JSON values of the other
 * fields, in turn. A second word of the text names the field of the reply whose JSON is the acknowledged value; without one, that
 * is {@code value} or {@code messages}.
 */
final class NodeSession implements Client {
    /** The errors after which a request did not, and never will, take effect. */
    private static final Map<Long, RefusalCode> DEFINITE = Map.of(
            1L,
            RefusalCode.OTHER,
            10L,
            RefusalCode.OTHER,
            11L,
            RefusalCode.OTHER,
            12L,
            RefusalCode.OTHER,
            14L,
            RefusalCode.OTHER,
            20L,
            RefusalCode.NOT_FOUND,
            21L,
            RefusalCode.CONFLICT,
            22L,
            RefusalCode.PRECONDITION_FAILED,
            30L,
            RefusalCode.CONFLICT);

    private static final int TEXT_LENGTH = 200;

    private final NodeHub hub;
    private final String node;
    private final String name;
    private final BlockingQueue<NodeMessage> replies = new LinkedBlockingQueue<>(1_000);
    private long lastId;

    NodeSession(NodeHub hub, String node) {
        this.hub = hub;
        this.node = node;
        this.name = hub.addClient(replies::offer);
    }

    @Override
    public CompletableFuture<Outcome> send(Call call, Duration deadline) {
        Request request = call.request();
        try {
            return CompletableFuture.completedFuture(
                    request == null ? Outcome.Refused.notSent(NodeStore.ONLY_ITS_REQUESTS) : ask(request, deadline));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CompletableFuture.completedFuture(new Outcome.Unknown("its client was stopped"));
        }
    }

    private Outcome ask(Request request, Duration deadline) throws InterruptedException {
        ObjectNode body = NodeMessage.body(request.text().split(" ", 2)[0]).put("msg_id", ++lastId);
        for (int i = 0; i < request.parameters().size(); i += 2) {
            body.set(
                    request.parameters().get(i),
                    NodeMessage.value(request.parameters().get(i + 1)).orElseThrow());
        }
        if (request.text().equals("topology")) {
            hub.repeatAtRestart(node, body);
        }
        Optional<RelayLink> link = hub.link(node);
        if (link.isEmpty()) {
            return new Outcome.Refused(RefusalCode.NOT_SENT, "the node is down");
        }
        replies.clear();
        link.get().deliver(new NodeMessage(name, node, body));
        long giveUp = System.nanoTime() + deadline.toNanos();
        String missing = "no answer within %d ms".formatted(deadline.toMillis());
        while (true) {
            NodeMessage reply = replies.poll(giveUp - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (reply == null) {
                return new Outcome.Unknown(missing);
            }
            if (reply.answers(lastId)) {
                return outcome(request.text(), reply, node);
            }
            missing = reply.body().has("in_reply_to") ? missing : "the reply has no in_reply_to";
        }
    }

    static Outcome outcome(String text, NodeMessage reply, String node) {
        String[] words = text.split(" ", 2);
        String request = words[0];
        if (reply.type().equals(request + "_ok")) {
            JsonNode value =
                    reply.body().get(words.length > 1 ? words[1] : reply.body().has("value") ? "value" : "messages");
            return new Outcome.Acked(
                    value == null || value.isNull() ? null : value.toString(), new LogPosition(node, 0, 0));
        }
        if (!reply.type().equals("error")) {
            return new Outcome.Unknown(
                    brief("the reply has the type \"%s\", not %s_ok".formatted(reply.type(), request)));
        }
        // Go leaves out a code of 0.
        long code = Objects.requireNonNullElse(reply.number("code"), 0L);
        String why =
                brief("error %d: %s".formatted(code, reply.body().path("text").asText("no text")));
        RefusalCode refusal = DEFINITE.get(code);
        return refusal == null ? new Outcome.Unknown(why) : new Outcome.Refused(refusal, why);
    }

    private static String brief(String text) {
        return text.substring(0, Math.min(TEXT_LENGTH, text.length()));
    }

    /** The protocol has no connections. */
    @Override
    public void close() {}
}
