package muster.sites.lab;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import muster.engine.fault.LockRecord;
import muster.engine.run.StateLock;
import muster.lab.Lab;
import muster.sites.SiteContext;

/** Stops the lab of this state directory, unless a drill or a recovery uses it. */
public final class LabRemoval {

    private static final Set<String> LABS = Set.of("lab", SiteContext.K3S_LAB);

    private final SiteContext context;
    private final Consumer<String> output;

    /** @param output receives the progress and the results, without a final line break */
    public LabRemoval(SiteContext context, Consumer<String> output) {
        this.context = context;
        this.output = output;
    }

    /**
     * Stops the lab, regardless of whether it runs etcd and PostgreSQL servers or K3s.
     *
     * @param command the command line, for the lock
     * @return false if no lab was up
     * @throws UserException if another command uses the lab; the message names it
     */
    public boolean end(String command) throws InterruptedException {
        if (worksElsewhere()) {
            return endNow();
        }
        try (StateLock _ = StateLock.take(context.state(), command)) {
            return endNow();
        }
    }

    /** True if the command that holds the state directory's lock works on a site that is not a lab. */
    private boolean worksElsewhere() {
        Optional<String> site = new LockRecord(context.state().heldLock()).site();
        return site.isPresent()
                && !LABS.contains(site.get())
                && StateLock.heldBy(context.state()).isPresent();
    }

    private boolean endNow() throws InterruptedException {
        boolean servers = Lab.down(context.state().lab(), text -> output.accept("lab: " + text));
        return new K3sLabSite(context).down(output) || servers;
    }
}
