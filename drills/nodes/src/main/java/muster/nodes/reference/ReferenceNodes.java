package muster.nodes.reference;

import java.io.IOException;
import java.util.Optional;

/** Starts one of the reference nodes by its name. */
public final class ReferenceNodes {
    private ReferenceNodes() {}

    /** Returns the name of the node that serves a workload; empty if none does. */
    public static Optional<String> forWorkload(String workload) {
        return Optional.ofNullable(
                switch (workload) {
                    case "election", "durable-election", "lin-kv" -> "raft";
                    case "broadcast", "g-set" -> "gossip";
                    case "g-counter", "pn-counter" -> "counter";
                    case "echo", "unique-ids" -> "local";
                    case "broadcast-cost" -> "star";
                    case "kafka", "txn-rw-register", "txn-list-append" -> "shared-log";
                    case "clock", "ring" -> workload;
                    case "skewed-clocks", "quorum-reads", "concurrent-writes", "shopping-cart", "failure-detector" ->
                        "dynamo";
                    default -> null;
                });
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        ProtocolNode node = switch (arguments[0]) {
            case "raft" -> new RaftNode();
            case "gossip" -> new GossipNode(false);
            case "counter" -> new GossipNode(true);
            case "local" -> new LocalNode();
            case "star" -> new StarNode();
            case "shared-log" -> new SharedLogNode();
            case "clock" -> new ClockNode();
            case "ring" -> new RingNode();
            case "dynamo" -> new DynamoNode();
            default -> throw new IllegalArgumentException("no reference node " + arguments[0]);
        };
        node.run();
    }
}
