package muster.sites.cleanup;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import muster.engine.cluster.Site;
import muster.engine.error.UserException;
import muster.engine.fault.Ledger;
import muster.engine.fault.LedgerRecovery;
import muster.engine.fault.LockRecord;
import muster.sites.RegisteredSite;
import muster.sites.SiteContext;
import muster.sites.recovery.OpenRecovery;

/** Reverts the open faults in the ledger. The caller must hold the lock of the state directory. */
public final class FaultRecoveryRunner {

    private final SiteContext context;
    private final Consumer<String> output;

    /** @param output receives the progress and the results, without a final line break */
    public FaultRecoveryRunner(SiteContext context, Consumer<String> output) {
        this.context = context;
        this.output = output;
    }

    /** Releases the lock that a terminated drill left on a site, without waiting for its lease to expire. */
    public void releaseLock() throws InterruptedException {
        LockRecord held = new LockRecord(context.state().heldLock());
        Optional<Site> there;
        try {
            there = held.site().flatMap(this::lockedSite);
        } catch (UserException e) {
            // The recovery of the faults must follow in any case, because it prints the commands to revert them by
            // hand.
            output.accept("lock not released, it expires by itself: " + e.getMessage());
            return;
        }
        if (there.isEmpty()) {
            held.forget();
            return;
        }
        try (Site site = there.get()) {
            held.release(site)
                    .ifPresent(who -> output.accept("lock released: its holder %s no longer runs".formatted(who)));
        }
    }

    /** Returns the site, or the servers of an incomplete recovery; empty if there is neither, so that the lock expires. */
    private Optional<Site> lockedSite(String name) {
        return name.equals("lab") || context.registry().has(name) ? site(name) : OpenRecovery.servers(context, name);
    }

    /** Returns the site with this name; empty if it is a lab that is not up. */
    private Optional<Site> site(String name) {
        if (name.equals("lab")) {
            return context.lab().map(lab -> context.labSite());
        }
        if (context.isRemovedK3sLab(name)) {
            return Optional.empty();
        }
        return Optional.of(RegisteredSite.of(context, name).nodes());
    }

    /**
     * Reverts every open fault, the newest first. Reports the remaining ones last, with the commands to revert them. Returns true if none
     * remain.
     */
    public boolean replay() {
        List<Ledger.Intent> left = Ledger.openIn(context.state().ledger());
        StringBuilder failures = new StringBuilder();
        try (Ledger ledger = Ledger.open(context.state().ledger())) {
            for (Ledger.Intent intent : left.reversed()) {
                failures.append(replay(intent, ledger));
            }
        }
        if (!failures.isEmpty()) {
            output.accept(failures.toString().stripTrailing());
        }
        return failures.isEmpty();
    }

    private String replay(Ledger.Intent intent, Ledger ledger) {

        LedgerRecovery recovery = new LedgerRecovery(ledger);
        String what = "%s of %s".formatted(intent.fault(), intent.member());
        Optional<Site> there;
        try {
            there = site(intent.site());
        } catch (UserException e) {
            // The site was removed, or its kubeconfig is missing. The fault is still open.
            return "NOT RECOVERED: %s on %s of %s: %s\n".formatted(what, intent.node(), intent.site(), e.getMessage())
                    + manualRecovery(intent)
                    + ifGone(intent);
        }
        if (there.isEmpty()) {
            recovery.markGoneRecovered(intent);
            output.accept("closed: %s; its lab no longer exists".formatted(what));
            return "";
        }
        try (Site site = there.get()) {
            if (!site.instanceId().equals(intent.instanceId())) {
                return other(intent, recovery, what);
            }
            LedgerRecovery.Outcome outcome = recovery.replay(site, intent);
            if (outcome.clean()) {
                output.accept("recovered: %s: %s".formatted(what, outcome.evidence()));
                return "";
            }
            return "NOT RECOVERED: %s: %s\n".formatted(what, outcome.evidence()) + manualRecovery(intent);
        }
    }

    /**
     * Handles a fault whose site name now belongs to a different instance. The faults of a removed lab disappeared with it and are closed.
     * For any other site, the fault may still be open on the original cluster.
     */
    private String other(Ledger.Intent intent, LedgerRecovery recovery, String what) {
        if (intent.site().equals("lab") || SiteContext.K3S_LAB.equals(intent.site())) {
            recovery.markGoneRecovered(intent);
            output.accept("closed: %s; its lab no longer exists".formatted(what));
            return "";
        }
        return "NOT RECOVERED: %s: site %s now points to a different cluster\n".formatted(what, intent.site())
                + manualRecovery(intent)
                + ifGone(intent);
    }

    private static String ifGone(Ledger.Intent intent) {
        return "If its servers no longer exist: muster site remove %s --gone\n".formatted(intent.site());
    }

    /** Describes when the node reverts the fault without Muster. */
    static String describeDeadline(Ledger.Intent intent) {
        Instant by = intent.by();
        if (by == null) {
            return "%s reverts it on its own at its deadline".formatted(intent.node());
        }
        String moment = DateTimeFormatter.ofPattern("HH:mm:ss").format(by.atZone(ZoneId.systemDefault()));
        return by.isAfter(Instant.now())
                ? "%s reverts it on its own by %s".formatted(intent.node(), moment)
                : "%s should have reverted it on its own by %s".formatted(intent.node(), moment);
    }

    private static String manualRecovery(Ledger.Intent intent) {
        return "%s. To revert it by hand, run %s:\n%s\n"
                .formatted(
                        describeDeadline(intent),
                        intent.site().equals("lab")
                                ? "in muster lab shell " + intent.member()
                                : "as root on node %s of %s".formatted(intent.node(), intent.site()),
                        intent.recover());
    }
}
