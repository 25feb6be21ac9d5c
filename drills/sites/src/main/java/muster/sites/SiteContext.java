package muster.sites;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.cluster.ClusterStateSource;
import muster.engine.cluster.ManualStep;
import muster.engine.cluster.SecondaryStore;
import muster.engine.cluster.Site;
import muster.engine.cluster.StoreDriver;
import muster.engine.error.UserException;
import muster.engine.evidence.StateFolder;
import muster.engine.member.StoreKind;
import muster.engine.run.RunContext;
import muster.lab.Lab;
import muster.lab.LabSite;
import muster.lab.k3s.K3sLab;
import muster.sites.error.SiteError;
import muster.sites.registry.SiteRegistry;

/**
 * What sites need from the process that uses them. It opens the lab; {@link RegisteredSite} opens all other sites.
 *
 * @param state the folder with the runs, the ledger, the sites and the lab
 * @param environment the environment variables, with the credentials for servers that the operator named
 * @param person performs the manual steps of drills
 */
public record SiteContext(StateFolder state, Map<String, String> environment, ManualStep person) {

    /** The site name of the K3s lab. Operators cannot add a site with this name. */
    public static final String K3S_LAB = StoreKind.CLUSTER_LAB;

    /** The launcher sets this variable for processes that it starts in the lab's network. */
    private static final String INSIDE_LAB = "MUSTER_INSIDE_LAB";

    /** Returns the sites that the operator has added. */
    public SiteRegistry registry() {
        return new SiteRegistry(state.sites());
    }

    /** Returns whether the search path has a program. */
    public boolean installed(String program) {
        return Stream.of(environment.getOrDefault("PATH", "").split(":"))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    /** Returns the lab of this state directory; empty if it is not up. */
    public Optional<Lab> lab() {
        return Lab.find(state.lab());
    }

    /** Returns the K3s lab of this state directory; empty if it is not up. */
    public Optional<K3sLab> k3sLab() {
        return K3sLab.find(state.clusterLab());
    }

    /** True if a site was a K3s lab that no longer exists. Its faults disappeared with it. */
    public boolean isRemovedK3sLab(String site) {
        return site.equals(K3S_LAB) && k3sLab().isEmpty();
    }

    /** True if this process runs in the lab's network, as a client of the lab. */
    public boolean insideLab() {
        return environment.containsKey(INSIDE_LAB);
    }

    /**
     * Opens the lab's cluster.
     *
     * @param store its name in a drill file
     * @throws UserException if the lab is not up, lacks this store, or cannot be reached from this process
     */
    public OpenCluster cluster(String store) {
        Site site = reachableLab(store);
        StoreKind kind = StoreKind.of(store);
        return new OpenCluster(site, StoreDriver.of(kind).open(kind, site));
    }

    private Site reachableLab(String store) {
        Site site = labSite(store);
        if (!insideLab()) {
            throw new UserException(SiteError.MEMBERS_OUTSIDE_LAB.with(), "start Muster with ./muster");
        }
        return site;
    }

    /**
     * Opens the lab's cluster for a drill, as {@link #cluster} does.
     *
     * @throws UserException also if the store is not what the lab started
     * @throws InterruptedException if this thread is interrupted
     */
    public OpenCluster drillCluster(String store) throws InterruptedException {
        return drillCluster(store, Optional.empty());
    }

    /**
     * Opens the lab's cluster for a drill.
     *
     * @param chosen a driver with the user's settings; empty for the store's usual one
     */
    public OpenCluster drillCluster(String store, Optional<StoreDriver> chosen) throws InterruptedException {
        Site site = reachableLab(store);
        StoreKind kind = StoreKind.of(store);
        StoreDriver driver = chosen.orElseGet(() -> StoreDriver.of(kind));
        OpenCluster cluster = new OpenCluster(site, driver.open(kind, site));
        boolean whole = false;
        try {
            driver.requireReady(cluster.store(), site.members());
            whole = true;
            return cluster;
        } finally {
            if (!whole) {
                cluster.close();
            }
        }
    }

    /**
     * Opens the lab's cluster of one store for a run that also observes the other one.
     *
     * @param store the store with the run's own load
     * @param secondary the store to observe
     * @throws UserException as {@link #drillCluster}
     * @throws InterruptedException if this thread is interrupted
     */
    public OpenCluster observedCluster(String store, String secondary) throws InterruptedException {
        OpenCluster cluster = drillCluster(store);
        boolean complete = false;
        try {
            OpenCluster other = drillCluster(secondary);
            complete = true;
            SecondaryStore observed = new SecondaryStore(
                    other.store(), other.site().members(), other.site().timers());
            return new OpenCluster(
                    new RunContext(cluster.site(), cluster.store(), List.of(observed), ClusterStateSource.unknown()));
        } finally {
            if (!complete) {
                cluster.close();
            }
        }
    }

    /**
     * Returns the lab as a site, for commands that need its nodes but no specific store.
     *
     * @throws UserException if the lab is not up
     */
    public Site labSite() {
        Lab lab = Lab.require(state.lab());
        return new LabSite(lab, lab.facts().members().getFirst().service());
    }

    /**
     * Returns the lab as a site for one of its stores.
     *
     * @throws UserException if the lab is not up or lacks this store
     */
    public Site labSite(String store) {
        return new LabSite(Lab.require(state.lab()), store);
    }
}
