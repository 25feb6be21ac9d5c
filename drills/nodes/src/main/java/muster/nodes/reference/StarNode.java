package muster.nodes.reference;

import java.util.stream.Stream;

/** Gossips only through the first node. That takes two hops and few messages, and stops while that node is cut off. */
final class StarNode extends GossipNode {
    StarNode() {
        super(false);
    }

    @Override
    protected Stream<String> partners() {
        return id.equals(nodes.getFirst()) ? nodes.stream() : Stream.of(nodes.getFirst());
    }
}
