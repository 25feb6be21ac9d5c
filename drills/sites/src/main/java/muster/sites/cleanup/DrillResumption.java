package muster.sites.cleanup;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.error.CodedException;
import muster.engine.fault.NodeGuard;
import muster.engine.run.HaltFlag;
import muster.sites.SiteContext;

/** Undoes a {@link DrillHalt}. A node that cannot be reached stays halted, and does not block the others. */
public final class DrillResumption {

    private final SiteContext context;
    private final Consumer<String> output;

    /** @param output receives the results, without a final line break */
    public DrillResumption(SiteContext context, Consumer<String> output) {
        this.context = context;
        this.output = output;
    }

    /**
     * Allows drills on this machine, and on every node that answers.
     *
     * @return true if no node is halted any more
     * @throws InterruptedException if this thread is interrupted
     */
    public boolean perform() throws InterruptedException {
        List<String> halted = new ArrayList<>();
        try (HaltableSites sites = new HaltableSites(context)) {
            halted.addAll(sites.failures());
            for (Site site : sites.all()) {
                for (String node : site.nodes()) {
                    resume(site, node).ifPresent(why -> halted.add("%s of %s: %s".formatted(node, site.name(), why)));
                }
            }
        }
        boolean wasHalted = new HaltFlag(context.state()).lower();
        if (halted.isEmpty()) {
            output.accept(wasHalted ? "Drills may run again." : "Drills were not halted.");
            return true;
        }
        halted.forEach(why -> output.accept("NOT RESUMED: " + why));
        output.accept("Drills may run on the other sites. When these answer again: muster resume");
        return false;
    }

    /** Returns the reason if this fails; empty on success. */
    private static Optional<String> resume(Site site, String node) throws InterruptedException {
        try {
            site.prepare(node);
            Shell.Result result = new NodeGuard(site, node).resume();
            return result.ok() ? Optional.empty() : Optional.of(result.describe());
        } catch (CodedException e) {
            return Optional.of(e.getMessage());
        }
    }
}
