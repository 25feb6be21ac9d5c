package muster.sites.applications;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import muster.applications.drill.ApplicationTargets;
import muster.applications.drill.ClusterApplications;
import muster.applications.drill.ProbeSet;
import muster.applications.probe.ProbeNetwork;
import muster.engine.application.ProbeSettings;
import muster.engine.check.Check;
import muster.engine.check.ProbeGap;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;
import muster.engine.run.RunContext;
import muster.engine.run.load.RunApplications;
import muster.lab.MachineNetwork;
import muster.sites.K3sCluster;
import muster.sites.OpenCluster;
import muster.sites.SiteContext;
import muster.sites.error.SiteError;
import org.jspecify.annotations.Nullable;

/**
 * A drill whose targets are located, with its probes.
 *
 * @param api null if the drill reads no objects of a cluster
 */
public record ProbedDrill(
        Drill drill, RunApplications applications, @Nullable SiteApi api) implements AutoCloseable {

    /**
     * Prepares a drill. Changes nothing, and calls no application.
     *
     * @param cluster returns the site's Kubernetes cluster; empty for the lab and for plain hosts
     * @param probes those of the command line, the drill and the site; of several with one name, the first counts
     */
    public static ProbedDrill of(
            SiteContext context,
            Supplier<Optional<K3sCluster>> cluster,
            Drill drill,
            List<ProbeSettings> probes,
            ApplicationTargets targets)
            throws InterruptedException {
        ProbeSet set = new ProbeSet(
                probes,
                context.environment(),
                context.insideLab() ? new ProbeNetwork(MachineNetwork.proxy()) : ProbeNetwork.DIRECT);
        for (Check check : drill.expect()) {
            if (check instanceof ProbeGap gap
                    && !gap.probe().isEmpty()
                    && probes.stream().noneMatch(probe -> probe.name().equals(gap.probe()))) {
                throw UserException.usage(
                        SiteError.PROBE_MISSING.with(drill.name(), gap.probe()),
                        Suggestion.of("add --probe %s=URL", gap.probe()));
            }
        }
        Optional<K3sCluster> read = ClusterApplications.neededBy(drill) ? cluster.get() : Optional.empty();
        if (read.isEmpty()) {
            return new ProbedDrill(drill, set, null);
        }
        SiteApi api = new SiteApi(context, read.get());
        try {
            ClusterApplications applications = new ClusterApplications(api, set, drill, targets);
            return new ProbedDrill(applications.drill(), applications, api);
        } catch (RuntimeException | InterruptedException e) {
            api.close();
            throw e;
        }
    }

    /** Returns the same open cluster with these applications. Only one of the two must be closed. */
    public OpenCluster on(OpenCluster cluster) {
        RunContext plain = cluster.runContext();
        return new OpenCluster(new RunContext(
                plain.site(), plain.store(), plain.secondaryStores(), plain.stateSource(), applications));
    }

    @Override
    public void close() {
        if (api != null) {
            api.close();
        }
    }
}
