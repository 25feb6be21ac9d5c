package muster.sites;

import muster.engine.cluster.Site;
import muster.engine.drill.Drill;
import muster.kubernetes.pods.PodSet;
import muster.kubernetes.site.FaultPolicy;
import muster.sites.registry.SiteEntry;

/** A site that the operator has added, for commands that inject or revert faults. */
public interface RegisteredSite {

    /**
     * Returns the site with this name.
     *
     * @throws muster.engine.error.UserException if it does not exist, or if its files cannot be read
     */
    static RegisteredSite of(SiteContext context, String name) {
        return of(context, name, PodSet.USUAL);
    }

    /**
     * Returns the site with this name.
     *
     * @param context the state folder, terminal, environment and arguments
     * @param name the site's name
     * @param set the PostgreSQL cluster to use, if it runs in pods
     * @throws muster.engine.error.UserException if the site does not exist, or if its files cannot be read
     */
    static RegisteredSite of(SiteContext context, String name, PodSet set) {
        SiteEntry entry = context.registry().find(name);
        return entry.hosts() == null
                ? new SiteCluster(context, K3sCluster.of(entry), set)
                : new HostCluster(context, entry);
    }

    /**
     * Opens the site and its store for a drill.
     *
     * @param drill the drill
     * @param policy the faults that are allowed
     * @throws muster.engine.error.UserException if the site cannot run the drill or cannot be reached
     * @throws muster.engine.error.ClusterException if no server answers
     */
    OpenCluster open(Drill drill, FaultPolicy policy) throws InterruptedException;

    /**
     * Opens the site and one of its stores for commands that only read.
     *
     * @param store the store's ID
     * @throws muster.engine.error.UserException if the site does not have this store or cannot be reached
     * @throws muster.engine.error.ClusterException if no server answers
     */
    OpenCluster open(String store) throws InterruptedException;

    /** Returns the recorded nodes for a recovery. This contacts no server, so that it works while the cluster is down. */
    Site nodes();
}
