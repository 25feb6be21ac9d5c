package muster.sites.cleanup;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.error.ClusterException;
import muster.engine.error.CodedException;
import muster.engine.fault.Ledger;
import muster.engine.fault.NodeGuard;
import muster.engine.run.HaltFlag;
import muster.engine.run.StateLock;
import muster.sites.SiteContext;

/** Stops the running drill, reverts the open faults on all sites, and blocks new drills until {@code muster resume}. */
public final class DrillHalt {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final SiteContext context;
    private final String why;
    private final Consumer<String> output;

    private record SiteNode(Site site, String node) {}

    /**
     * @param why the reason, which everybody sees who tries to start a drill
     * @param output receives the results, without a final line break
     */
    public DrillHalt(SiteContext context, String why, Consumer<String> output) {
        this.context = context;
        this.why = why;
        this.output = output;
    }

    /**
     * Halts all nodes, and waits up to a minute for their recovery. New drills are blocked also if that fails.
     *
     * @param command the command line, for the lock
     * @return true if every node is halted, no drill runs, and no fault is open
     * @throws InterruptedException if this thread is interrupted
     */
    public boolean perform(String command) throws InterruptedException {
        new HaltFlag(context.state()).set(why);
        long giveUp = System.nanoTime() + LIMIT.toNanos();
        boolean clean = haltNodes(giveUp);
        Optional<String> runs = awaitDrill(giveUp);
        if (runs.isPresent()) {
            output.accept("NOT HALTED: %s is still running".formatted(runs.get()));
            return false;
        }
        if (!Ledger.openIn(context.state().ledger()).isEmpty()) {
            try (StateLock _ = StateLock.take(context.state(), command)) {
                clean &= new FaultRecoveryRunner(context, output).replay();
            }
        }
        output.accept("Halted: %s. To allow drills again: muster resume".formatted(why));
        return clean;
    }

    private boolean haltNodes(long giveUp) throws InterruptedException {
        try (HaltableSites sites = new HaltableSites(context)) {
            List<SiteNode> targets = new ArrayList<>();
            for (Site site : sites.all()) {
                site.nodes().forEach(node -> targets.add(new SiteNode(site, node)));
            }
            List<SiteNode> halted = haltAll(targets);
            sites.failures().forEach(failure -> output.accept("NOT HALTED: " + failure));
            boolean clean = sites.failures().isEmpty() && halted.size() == targets.size();
            for (SiteNode target : halted) {
                clean &= recovered(target.site(), target.node(), giveUp);
            }
            return clean;
        }
    }

    /**
     * Halts all nodes in parallel, so that an unreachable node does not delay the others. Reports the nodes that could not be halted, and
     * returns the others.
     */
    private List<SiteNode> haltAll(List<SiteNode> targets) throws InterruptedException {
        Map<SiteNode, Future<Optional<String>>> asked = new LinkedHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            targets.forEach(target -> asked.put(target, threads.submit(() -> halt(target))));
        }
        List<SiteNode> halted = new ArrayList<>();
        for (Map.Entry<SiteNode, Future<Optional<String>>> each : asked.entrySet()) {
            Optional<String> error = answer(each.getValue());
            if (error.isPresent()) {
                reportNotHalted(each.getKey(), error.get());
            } else {
                halted.add(each.getKey());
            }
        }
        return halted;
    }

    private static Optional<String> answer(Future<Optional<String>> asked) throws InterruptedException {
        try {
            return asked.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("halting a node must not fail", e.getCause());
        }
    }

    /** Halts a node. Returns the reason if this fails; empty on success. */
    private Optional<String> halt(SiteNode target) throws InterruptedException {
        try {
            target.site().prepare(target.node());
            Shell.Result result = new NodeGuard(target.site(), target.node()).halt(why);
            return result.ok() ? Optional.empty() : Optional.of(result.errorText());
        } catch (CodedException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void reportNotHalted(SiteNode target, String error) {

        output.accept("NOT HALTED: %s of %s: %s"
                .formatted(target.node(), target.site().name(), error));
        for (Ledger.Intent intent : openFaults(target.site(), target.node())) {
            output.accept("  open fault: %s of %s; %s. To revert it by hand, run as root on %s:\n  %s"
                    .formatted(
                            intent.fault(),
                            intent.member(),
                            FaultRecoveryRunner.describeDeadline(intent),
                            target.node(),
                            intent.recover()));
        }
    }

    private List<Ledger.Intent> openFaults(Site site, String node) {
        return Ledger.openIn(context.state().ledger()).stream()
                .filter(intent ->
                        intent.site().equals(site.name()) && intent.node().equals(node))
                .toList();
    }

    /** Waits until a node has no open faults. The node starts to revert them as soon as it is halted. */
    private boolean recovered(Site site, String node, long giveUp) throws InterruptedException {
        String open = "";
        do {
            try {
                Shell.Result result = new NodeGuard(site, node).open();
                if (result.ok()) {
                    result.out().lines().forEach(line -> output.accept("recovered: " + line));
                    return true;
                }
                open = result.describe();
            } catch (ClusterException e) {
                open = String.valueOf(e.getMessage());
            }
            Thread.sleep(PAUSE);
        } while (System.nanoTime() < giveUp);
        output.accept("NOT RECOVERED: %s: %s".formatted(node, open));
        return false;
    }

    private Optional<String> awaitDrill(long giveUp) throws InterruptedException {
        Optional<String> holder = StateLock.heldBy(context.state());
        while (holder.isPresent() && System.nanoTime() < giveUp) {
            Thread.sleep(PAUSE);
            holder = StateLock.heldBy(context.state());
        }
        return holder;
    }
}
