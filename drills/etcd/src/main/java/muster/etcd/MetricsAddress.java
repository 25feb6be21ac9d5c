package muster.etcd;

import java.net.URI;
import java.util.Optional;
import muster.engine.member.Member;

/** Finds the address of a member's {@code listen-metrics-urls}, in plain text. */
@FunctionalInterface
public interface MetricsAddress {

    /**
     * Returns the address; empty if the member's metrics are not to be read.
     *
     * @throws muster.engine.error.ClusterException if the member cannot be reached
     * @throws InterruptedException if this thread is interrupted
     */
    Optional<URI> of(Member member) throws InterruptedException;
}
