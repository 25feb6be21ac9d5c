package muster.nodes.reference;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * A grow-only set that spreads by gossip, for the workloads broadcast, g-set and pn-counter. Each node sends a peer what that peer has not
 * acknowledged, again and again. The counter is the same set, with one element for each addition.
 */
public class GossipNode extends ProtocolNode {
    private static final int ROUND_MILLIS = 300;

    private final boolean counter;
    private final Set<Object> elements = new LinkedHashSet<>();
    private final Map<String, Set<Object>> knownTo = new HashMap<>();
    private final String process = UUID.randomUUID().toString().substring(0, 8);
    private long roundDue;

    /** @param counter true to answer a read with the sum of the additions */
    public GossipNode(boolean counter) {
        this.counter = counter;
    }

    @Override
    protected void receive(Envelope message) {
        switch (message.type()) {
            case "topology" -> reply(message);
            case "broadcast" -> add(message, message.number("message"));
            case "add" ->
                add(
                        message,
                        counter
                                ? List.of(process + elements.size(), message.number("delta"))
                                : message.number("element"));
            case "read" -> reply(message, "value", counter ? sum() : elements, "messages", counter ? null : elements);
            case "gossip" -> {
                elements.addAll(message.list("elements"));
                known(message.src()).addAll(message.list("elements"));
                reply(message, "elements", message.list("elements"));
            }
            case "gossip_ok" -> known(message.src()).addAll(message.list("elements"));
            default -> refuse(message, 10, "unknown request");
        }
    }

    private void add(Envelope request, Object element) {
        elements.add(element);
        reply(request);
    }

    private long sum() {
        return elements.stream()
                .mapToLong(addition -> (Long) ((List<?>) addition).getLast())
                .sum();
    }

    @Override
    protected void tick() {
        if (now() < roundDue) {
            return;
        }
        roundDue = now() + ROUND_MILLIS;
        partners().distinct().filter(peer -> !peer.equals(id)).forEach(this::gossip);
    }

    /** The next node in the ring keeps all connected; a random one makes it fast, and finds a way round a cut. */
    protected Stream<String> partners() {
        return Stream.of(
                nodes.get((nodes.indexOf(id) + 1) % nodes.size()),
                nodes.get(ThreadLocalRandom.current().nextInt(nodes.size())));
    }

    protected void gossip(String peer) {
        List<Object> news = elements.stream()
                .filter(element -> !known(peer).contains(element))
                .toList();
        if (!news.isEmpty()) {
            send(peer, "gossip", "elements", news);
        }
    }

    protected final Set<Object> known(String peer) {
        return knownTo.computeIfAbsent(peer, _ -> new HashSet<>());
    }
}
