package muster.engine.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.error.ClusterException;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.member.Quorum;

/**
 * The lock that a drill holds on a site. It is stored on the site's nodes, never in the system under test.
 *
 * <p>The nodes are locked in a fixed order. A drill that finds a node locked by another drill gives up, so the drill that locked the node
 * first keeps it. The lock needs a majority of the nodes: two drills that locked only their own targets could together cause a quorum loss.
 *
 * <p>The lock is a lease, renewed after a third of its length. The nodes measure it by the time since their boot. They refuse a holder that
 * slept past the end of its lease.
 */
public final class SiteLock implements AutoCloseable {

    /** How long a node stays locked after the holder's last renewal. */
    public static final Duration LEASE = Duration.ofSeconds(15);

    private final Site site;
    private final String token = UUID.randomUUID().toString();
    private final LockRecord held;
    private final List<String> nodes = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();
    private final Map<String, Future<Shell.Result>> renewals = new HashMap<>();

    private SiteLock(Site site, LockRecord held) {
        this.site = site;
        this.held = held;
    }

    /**
     * Locks a site. First releases a lock left by an ended process of the same state directory. The caller must hold the state directory's
     * own lock.
     *
     * @param who the description of the holder that other users see
     * @param held the file that records the lock
     * @throws UserException if another drill holds the lock, drills are halted, or fewer than a majority of the nodes can be locked;
     *     nothing stays locked then
     */
    public static SiteLock take(Site site, String who, LockRecord held) throws InterruptedException {
        return take(site, who, held, false);
    }

    /** Like {@link #take}, but several nodes may be one machine. A drill cannot allow that: a fault on one node would hit the others too. */
    public static SiteLock takeForRecovery(Site site, String who, LockRecord held) throws InterruptedException {
        return take(site, who, held, true);
    }

    private static SiteLock take(Site site, String who, LockRecord held, boolean shared) throws InterruptedException {
        var _ = held.release(site);
        SiteLock lock = new SiteLock(site, held);
        held.note(new LockRecord.Holder(site.name(), site.instanceId(), lock.token, who));
        boolean taken = false;
        try {
            lock.acquire(who, shared);
            taken = true;
            return lock;
        } finally {
            if (!taken) {
                lock.close();
            }
        }
    }

    /** The token that the nodes compare. */
    public String token() {
        return token;
    }

    /** Describes which nodes are locked, and for how long. */
    public String describe() {
        return "%s locked with a lease of %d s".formatted(String.join(", ", nodes), LEASE.toSeconds());
    }

    /**
     * Renews the lease on every node in parallel. Waits at most a third of the lease, so that one node without an answer does not cost the
     * leases of the others. To be called from one thread, well before the lease expires, such as after a third of it.
     *
     * @param threads runs the renewals, which may block; one thread per node
     * @return why the lock is lost, in which case the drill must recover its faults and end; empty if the lock still holds
     */
    public Optional<String> renew(Executor threads) throws InterruptedException {
        long until = System.nanoTime() + LEASE.toNanos() / 3;
        for (String node : nodes) {
            var _ = renewals.computeIfAbsent(node, missing -> renewal(missing, threads));
        }
        int held = nodes.size();
        String why = "";
        for (String node : nodes) {
            Optional<Shell.Result> result = renewed(node, until);
            if (result.isEmpty() || result.get().ok()) {
                continue;
            }
            if (result.get().exit() == NodeGuard.HALTED) {
                return Optional.of(result.get().describe());
            }
            held--;
            why = "%s: %s".formatted(node, result.get().describe());
        }
        return held < majority() ? Optional.of(why) : Optional.empty();
    }

    private Future<Shell.Result> renewal(String node, Executor threads) {
        FutureTask<Shell.Result> renewal = new FutureTask<>(() -> guard(node).renew(token, LEASE));
        threads.execute(renewal);
        return renewal;
    }

    /** Returns empty if the result is not known yet. Then the next renewal shows it, or the node refuses the next injection. */
    private Optional<Shell.Result> renewed(String node, long until) throws InterruptedException {
        Future<Shell.Result> renewal = Objects.requireNonNull(renewals.get(node));
        try {
            Shell.Result result = renewal.get(Math.max(0, until - System.nanoTime()), TimeUnit.NANOSECONDS);
            renewals.remove(node);
            return Optional.of(result);
        } catch (TimeoutException _) {
            return Optional.empty();
        } catch (ExecutionException e) {
            renewals.remove(node);
            if (e.getCause() instanceof ClusterException || e.getCause() instanceof UserException) {
                return Optional.empty();
            }
            throw new IllegalStateException("the lock of %s could not be renewed".formatted(node), e);
        }
    }

    /** Releases the lock on all nodes. Idempotent. On an unreachable node the lease expires. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        try {
            for (String node : asked) {
                release(node);
            }
            held.forget();
        } catch (InterruptedException e) {
            interrupted = true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void acquire(String who, boolean shared) throws InterruptedException {
        List<String> timedOut = new ArrayList<>();
        for (String node : site.nodes()) {
            // Recorded before the request, because a node that does not answer may be locked all the same.
            asked.add(node);
            try {
                site.prepare(node);
                Shell.Result result = guard(node).acquire(token, LEASE, oneLine(who));
                // Only the holder can renew a lease, so this machine was locked under the name of an earlier node.
                if (!result.ok() && !(shared && guard(node).renew(token, LEASE).ok())) {
                    throw refusal(node, result);
                }
                nodes.add(node);
            } catch (ClusterException e) {
                timedOut.add(String.valueOf(e.getMessage()));
            }
        }
        if (nodes.size() < majority()) {
            throw new UserException(
                    EngineError.TOO_FEW_NODES_LOCKED.with(
                            nodes.size(), site.nodes().size(), site.name(), majority(), String.join("; ", timedOut)),
                    "muster status");
        }
    }

    private static UserException refusal(String node, Shell.Result result) {
        return switch (result.exit()) {
            case NodeGuard.HALTED ->
                new UserException(EngineError.SITE_LOCKED.with(node, result.describe()), "muster resume");
            case NodeGuard.REFUSED ->
                new UserException(
                        EngineError.SITE_LOCKED.with(node, result.describe()),
                        "wait until it ends, or stop it: muster halt \"why\"");
            default -> throw new ClusterException(EngineError.SITE_NOT_LOCKED.with(node, result.describe()));
        };
    }

    private void release(String node) throws InterruptedException {
        try {
            var _ = guard(node).release(token);
        } catch (ClusterException _) {
            // The lease expires.
        }
    }

    private NodeGuard guard(String node) {
        return new NodeGuard(site, node);
    }

    private int majority() {
        int voters = site.nodes().size();
        return new Quorum(voters, voters).needed();
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ");
    }
}
