package muster.kubernetes;

import java.time.Duration;

/** Checks that Muster has connected to the intended node, before it runs anything there. Thread-safe. */
@FunctionalInterface
public interface MachineCheck {

    /** Accepts every machine. Only for tests, and for finding out which machine a name resolves to. */
    MachineCheck ANY = (node, reached, up) -> {};

    /**
     * Returns normally if the machine is the node.
     *
     * @param node the node's name
     * @param reached the identity that the machine reports
     * @param up the machine's uptime
     * @throws muster.engine.error.UserException if the machine is not the node, or if the identities do not
     *     suffice to decide; names both identities
     * @throws InterruptedException if this thread is interrupted
     */
    void require(String node, MachineIdentity reached, Duration up) throws InterruptedException;
}
