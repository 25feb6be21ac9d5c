package muster.sites;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import muster.engine.drill.Drill;
import muster.engine.drill.HostPostgresDrill;
import muster.lab.LabSite;
import muster.sites.registry.PlainHosts;
import muster.sites.registry.SiteEntry;

/** Selects the drills that a site can run, based only on its kind and its allowed faults. The plan of a drill checks the rest. */
public final class SiteDrills {

    private static final Set<String> NEED_CLUSTER =
            Set.of("reboot", "power-cut", "node-loss", "node-partition", "lose-disk", "switchover");
    private static final Set<String> NOT_ON_HOSTS = Set.of("quota-full", "disk-full", "lose-data");
    private static final Set<String> NOT_IN_PODS = Set.of("disk-full", "clock-jump");

    private SiteDrills() {}

    /**
     * Returns the filter for the lab or a registered site.
     *
     * @throws muster.engine.history.UserException if the site does not exist
     */
    public static Predicate<Drill> of(SiteContext context, String site) {
        if (site.equals("lab")) {
            return SiteDrills::runsInLab;
        }
        SiteEntry entry = context.registry().find(site);
        PlainHosts hosts = entry.hosts();
        Predicate<Drill> able = hosts == null ? SiteDrills::runsOnK3s : drill -> runsOnHosts(drill, hosts);
        SiteEntry.Allowance allowance = entry.allowance();
        return allowance == null || allowance.faults().isEmpty()
                ? able
                : able.and(drill -> allowance.faults().containsAll(faults(drill)));
    }

    /** True if a lab can run the drill. Labs have no Kubernetes, and their nodes are network namespaces. */
    public static boolean runsInLab(Drill drill) {
        return LabSite.STORES.contains(drill.store())
                && drill.secondaryStores().isEmpty()
                && hasNone(drill, NEED_CLUSTER);
    }

    private static boolean runsOnK3s(Drill drill) {
        return DrillGroup.of(drill) != DrillGroup.postgres || hasNone(drill, NOT_IN_PODS);
    }

    private static boolean runsOnHosts(Drill drill, PlainHosts hosts) {
        return switch (DrillGroup.of(drill)) {
            case etcd -> !hosts.etcd().isEmpty() && hasNone(drill, NOT_ON_HOSTS);
            case postgres ->
                !hosts.postgres().isEmpty() && HostPostgresDrill.obstacle(drill).isEmpty();
            case k3s -> false;
        };
    }

    private static boolean hasNone(Drill drill, Set<String> faults) {
        return Collections.disjoint(faults(drill), faults);
    }

    private static List<String> faults(Drill drill) {
        return drill.injects().stream().map(inject -> inject.fault().id()).toList();
    }
}
