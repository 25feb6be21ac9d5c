package muster.kubernetes.site;

import java.time.Duration;
import java.util.Optional;
import muster.engine.member.Timers;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.pods.PodSet;
import org.jspecify.annotations.Nullable;

/** PostgreSQL in pods, with or without a manager. It has no election timers, and clients connect through tunnels. */
abstract class AbstractPodSite extends NodeSite {

    private final PodSet pods;
    private final Duration queryLimit;

    AbstractPodSite(PodSite.PodPlace location, NodeAccess access, Duration queryLimit) {
        super(location.identity(), access);
        this.pods = location.pods();
        this.queryLimit = queryLimit;
    }

    final PodSet pods() {
        return pods;
    }

    @Override
    public final Optional<String> group() {
        return Optional.of(pods.toString());
    }

    @Override
    public final @Nullable Timers timers() {
        return null;
    }

    @Override
    public final Optional<String> latencyCaveat() {
        return Optional.of(
                "each server is reached through an SSH tunnel to its node, where a query takes %.1f ms; the tunnel reports a refused connection as a closed one"
                        .formatted(queryLimit.toNanos() / 1e6));
    }
}
