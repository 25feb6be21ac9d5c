package muster.sites.recovery;

import java.util.List;
import muster.engine.cluster.ManualStep;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.recover.RecoverableServer;
import muster.kubernetes.recover.RecoveryEntry;
import muster.kubernetes.recover.ServerDiscovery;
import muster.kubernetes.site.FaultPolicy;
import muster.kubernetes.site.ServerSite;
import muster.kubernetes.site.ServerUnit;
import muster.sites.SiteContext;
import org.jspecify.annotations.Nullable;

/** A K3s cluster that may have lost its API, for the recovery of its etcd. */
public abstract sealed class RecoverableCluster permits RecoverableSite, UnregisteredCluster {

    private final SiteContext context;
    private final String name;

    RecoverableCluster(SiteContext context, String name) {
        this.context = context;
        this.name = name;
    }

    final SiteContext context() {
        return context;
    }

    /** Returns the name that confirms the recovery, and by which its journal is found again. */
    public final String name() {
        return name;
    }

    /** Returns whether the operator has typed the name of this cluster. */
    public boolean isNamed(String typed) {
        return name.equals(typed);
    }

    /** Returns the command that starts or continues the recovery. */
    public abstract ShellCommand command();

    /**
     * Opens the access to the nodes.
     *
     * @throws UserException if there is none, or only through the API
     */
    public abstract NodeAccess nodeAccess();

    /**
     * Returns the servers with etcd.
     *
     * @throws UserException if there are none
     */
    public abstract ServerDiscovery.DiscoveredCluster servers(NodeAccess access) throws InterruptedException;

    /** Returns what the journal records about the access to a cluster that is not a site; null for a site. */
    public abstract RecoveryEntry.@Nullable SshCluster ssh(ServerDiscovery.DiscoveredCluster discovered);

    /**
     * Requires that an unfinished recovery is one of this cluster.
     *
     * @throws UserException if the servers' names belong to other machines now
     */
    public abstract void requireSame(RecoveryEntry.Started startEntry, NodeAccess access) throws InterruptedException;

    /** Returns an id that is the same in every process that recovers this cluster. */
    abstract String id();

    /** Returns the site whose nodes are locked during the recovery. Closing it also closes {@code access}. */
    public final ServerSite lockable(List<RecoverableServer> servers, NodeAccess access) {
        return new ServerSite(
                new ServerSite.Identity(
                        name,
                        id(),
                        servers.stream().map(RecoverableServer::node).toList()),
                ServerUnit.K3S,
                List.of(),
                null,
                access,
                FaultPolicy.inspecting(),
                ManualStep.unattended(),
                context.state().recoveries());
    }
}
