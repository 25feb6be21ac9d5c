package muster.sites;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.drill.HostFailoverDrill;
import muster.engine.error.UserException;
import muster.engine.fault.FaultSupport;
import muster.engine.member.StoreKind;
import muster.kubernetes.site.ServerSupport;
import muster.lab.LabService;
import muster.sites.error.SiteError;
import muster.sites.registry.PlainHosts;
import muster.sites.registry.SiteEntry;

/** Selects the drills that a site can run, based only on its kind and its allowed faults. The plan of a drill checks the rest. */
public final class SiteDrills {

    private SiteDrills() {}

    /**
     * Returns the filter for the lab or a registered site.
     *
     * @throws muster.engine.error.UserException if the site does not exist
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

    /**
     * Rejects a drill that no lab can run, before a lab is started for it.
     *
     * @param command the subcommand for the suggestion, such as {@code run}
     * @throws UserException if the drill needs a K3s cluster, or has a fault that its store does not support
     */
    public static void requireLab(String command, Drill drill) {
        if (runsInLab(drill)) {
            return;
        }
        Optional<String> why = drill.injects().stream()
                .flatMap(inject -> lab(drill).whyNot(inject.fault()).stream())
                .findFirst();
        if (why.isPresent() && !runsOnK3s(drill)) {
            throw new UserException(
                    SiteError.FAULT_NOT_POSSIBLE.with(drill.name(), why.get()), "muster drills --site lab");
        }
        throw new UserException(
                SiteError.DRILL_NEEDS_K3S.with(drill.name()),
                Suggestion.of("muster %s %s --site NAME", command, drill.name()));
    }

    /**
     * Rejects a drill that only the lab can run, before a site is opened for it.
     *
     * @param command the subcommand for the suggestion, such as {@code run}
     * @throws UserException if no cluster has the drill's store
     */
    public static void requireServers(String command, Drill drill) {
        if (drill.kind().labOnly()) {
            throw UserException.usage(
                    SiteError.DRILL_NEEDS_LAB.with(drill.name()), Suggestion.of("muster %s %s", command, drill.name()));
        }
    }

    /**
     * Checks the faults that an operator wants to allow.
     *
     * @throws UserException if no server of the site supports one of them
     */
    public static void requireFaults(SiteEntry site, List<String> faults) {
        List<String> supported = serverKinds(site)
                .flatMap(kind -> kind.faults().stream())
                .distinct()
                .toList();
        for (String fault : faults) {
            if (!supported.contains(fault)) {
                throw UserException.usage(
                        SiteError.UNKNOWN_FAULT.with(site.name(), fault, String.join(", ", supported)),
                        Suggestion.of("muster drills --site %s", site.name()));
            }
        }
    }

    private static Stream<FaultSupport> serverKinds(SiteEntry site) {
        PlainHosts hosts = site.hosts();
        if (hosts == null) {
            return Stream.of(ServerSupport.K3S_SERVER, ServerSupport.POD, ServerSupport.MANAGED_POD);
        }
        return Stream.concat(
                hosts.etcd().stream().map(_ -> ServerSupport.HOST_ETCD),
                hosts.postgres().stream().map(_ -> ServerSupport.HOST_POSTGRES));
    }

    private static boolean runsInLab(Drill drill) {
        return LabService.of(drill.store()).isPresent()
                && drill.needs() != StoreKind.Needs.K3S
                && drill.secondaryStores().isEmpty()
                && runsOn(drill, lab(drill));
    }

    private static FaultSupport lab(Drill drill) {
        return LabService.of(drill.store()).orElse(LabService.ETCD).faults();
    }

    private static boolean runsOnK3s(Drill drill) {
        if (drill.kind().labOnly()) {
            return false;
        }
        return drill.kind() == StoreKind.POSTGRES
                ? runsOn(drill, ServerSupport.POD) || runsOn(drill, ServerSupport.MANAGED_POD)
                : runsOn(drill, ServerSupport.K3S_SERVER);
    }

    private static boolean runsOnHosts(Drill drill, PlainHosts hosts) {
        return switch (DrillGroup.of(drill)) {
            case etcd -> !hosts.etcd().isEmpty() && runsOn(drill, ServerSupport.HOST_ETCD);
            case postgres ->
                !hosts.postgres().isEmpty() && HostFailoverDrill.obstacle(drill).isEmpty();
            case k3s, nodes -> false;
        };
    }

    private static boolean runsOn(Drill drill, FaultSupport servers) {
        return drill.injects().stream().allMatch(inject -> servers.supports(inject.fault()));
    }

    private static List<String> faults(Drill drill) {
        return drill.injects().stream().map(inject -> inject.fault().id()).toList();
    }
}
