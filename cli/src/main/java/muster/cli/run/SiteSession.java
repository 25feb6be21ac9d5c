package muster.cli.run;

import java.time.ZonedDateTime;
import muster.cli.context.CliContext;
import muster.cli.context.ManualStepPrompt;
import muster.engine.drill.Drill;
import muster.kubernetes.pods.PodSet;
import muster.sites.OpenCluster;
import muster.sites.RegisteredSite;
import muster.sites.recovery.OpenRecovery;
import muster.sites.recovery.Preflight;
import muster.sites.registry.SiteFaultPolicy;

/** Runs an action on a site that allows drills. */
public final class SiteSession {

    private final CliContext context;
    private final String site;
    private final PodSet set;

    public SiteSession(CliContext context, String site) {
        this(context, site, PodSet.USUAL);
    }

    /**
     * @param context the state folder, terminal, environment and arguments
     * @param site the site's name
     * @param set the PostgreSQL cluster to use, for drills on PostgreSQL in pods
     */
    public SiteSession(CliContext context, String site, PodSet set) {
        this.context = context;
        this.site = site;
        this.set = set;
    }

    public int inside(Drill drill, LabSession.SessionAction<OpenCluster> inside) throws InterruptedException {
        SiteFaultPolicy allowed = new SiteFaultPolicy(context.sites().registry().find(site), ZonedDateTime::now);
        allowed.requireAnything();
        new ManualStepPrompt(context.terminal()).requireFor(drill);
        Preflight.require(context.sites());
        OpenRecovery.refuse(context.sites(), site);
        try (OpenCluster cluster = RegisteredSite.of(context.sites(), site, set).open(drill, allowed)) {
            return inside.run(cluster);
        }
    }
}
