package muster.nodes.reference;

import java.util.UUID;

/** Serves the requests that need no other node: echo, and unique ids. */
public class LocalNode extends ProtocolNode {
    /** Tells this process from those that had the node's name before a restart. */
    private final UUID process = UUID.randomUUID();

    private long ids;

    @Override
    protected void receive(Envelope message) {
        switch (message.type()) {
            case "echo" -> reply(message, "echo", message.body().get("echo"));
            case "generate" -> reply(message, "id", prefix() + "-" + ++ids);
            default -> refuse(message, 10, "unknown request");
        }
    }

    protected String prefix() {
        return id + "-" + process;
    }
}
