package muster.nodes.reference;

import java.util.List;
import muster.engine.cluster.HashRing;

/** Answers which node owns a key. */
final class RingNode extends ProtocolNode {
    private HashRing ring = new HashRing(List.of());

    @Override
    protected void start() {
        ring = new HashRing(nodes);
    }

    @Override
    protected void receive(Envelope message) {
        if (message.type().equals("owner")) {
            reply(message, "node", ring.preference(message.text("key"), 1).getFirst());
        } else {
            refuse(message, 10, "unknown request");
        }
    }
}
