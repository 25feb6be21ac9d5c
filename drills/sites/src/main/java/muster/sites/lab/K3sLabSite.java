package muster.sites.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.status.SiteSnapshot;
import muster.lab.Lab;
import muster.lab.LabFolder;
import muster.lab.k3s.K3sLab;
import muster.lab.k3s.K3sLabSpec;
import muster.sites.K3sCluster;
import muster.sites.SiteContext;
import muster.sites.error.SiteError;
import muster.sites.recovery.OpenRecovery;
import muster.sites.registry.SiteEntry;
import muster.sites.registry.SiteRegistry;
import muster.sites.status.SiteStatusCollector;

/** Starts and stops the K3s lab. While it is up, it is registered as a site on which all faults are allowed. */
public final class K3sLabSite {

    private static final String SITE = SiteContext.K3S_LAB;
    private static final String CONTEXT = "default";

    private final SiteContext context;

    public K3sLabSite(SiteContext context) {
        this.context = context;
    }

    /**
     * Starts the lab unless it is up, and registers its site.
     *
     * @param progress receives the current phase, possibly several times
     * @throws UserException if another lab is up, another cluster has the site's name, or the servers do not start
     * @throws InterruptedException if this thread is interrupted; {@link #down} removes what has started
     */
    public K3sLab.Started up(K3sLabSpec spec, Consumer<String> progress) throws InterruptedException {
        context.lab().ifPresent(K3sLabSite::refuseSecondLab);
        requireName();
        K3sLab.Started started = K3sLab.up(context.state().clusterLab(), spec, progress);
        register(started.lab());
        return started;
    }

    /**
     * Requires that no K3s lab is up.
     *
     * @throws UserException if the running lab is a K3s cluster
     */
    public void requireDown() {
        context.k3sLab().ifPresent(lab -> {
            throw new UserException(
                    SiteError.K3S_LAB_ALREADY_UP.with(lab.facts().describe(), SITE),
                    "use --site " + SITE + ", or: muster lab down");
        });
    }

    /** Stops the lab and removes its site. Returns false if it was not up. */
    public boolean down(Consumer<String> output) throws InterruptedException {

        boolean was = K3sLab.down(context.state().clusterLab(), text -> output.accept("lab: " + text));
        SiteRegistry sites = context.registry();
        if (sites.has(SITE) && belongsToLab(sites.find(SITE))) {
            sites.remove(SITE);
        }
        OpenRecovery.dismiss(context, SITE);
        return was;
    }

    private void register(K3sLab lab) throws InterruptedException {
        SiteRegistry sites = context.registry();
        if (!sites.has(SITE)) {
            sites.put(new SiteEntry(
                    SITE,
                    lab.kubeconfig().toString(),
                    CONTEXT,
                    lab.ssh().toString(),
                    false,
                    new SiteEntry.Allowance(List.of(), List.of(), null, null),
                    null));
        }
        try (SiteStatusCollector collector = new SiteStatusCollector(context, K3sCluster.of(sites.find(SITE)))) {
            SiteSnapshot snapshot = collector.survey();
            if (snapshot.api() == null) {
                throw new UserException(
                        SiteError.LAB_API_UNREACHABLE.with(snapshot.apiDescription()),
                        Suggestion.of(
                                "check this machine's firewall rules for %s: nft list ruleset",
                                lab.facts().link()));
            }
        }
    }

    /** Requires that no other cluster uses the site name. */
    private void requireName() {
        SiteRegistry sites = context.registry();
        if (sites.has(SITE) && !belongsToLab(sites.find(SITE))) {
            throw UserException.usage(SiteError.SITE_NAME_TAKEN.with(SITE), "muster site remove " + SITE);
        }
    }

    private boolean belongsToLab(SiteEntry entry) {
        Path folder = new LabFolder(context.state().clusterLab()).path();
        return entry.kubeconfig() != null && Path.of(entry.kubeconfig()).startsWith(folder);
    }

    private static void refuseSecondLab(Lab lab) {
        throw new UserException(
                SiteError.LAB_ALREADY_UP.with(lab.facts().spec().describe()),
                "muster lab down, then run this command again");
    }
}
