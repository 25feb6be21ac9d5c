package muster.sites;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.pods.PodSet;
import muster.kubernetes.site.PodExec;
import muster.kubernetes.ssh.SshAccess;
import muster.kubernetes.status.KnownNode;
import muster.sites.error.SiteError;
import muster.sites.registry.PlainHosts;
import muster.sites.registry.SiteEntry;

/** Enters the nodes and the PostgreSQL pods of a site with this process's terminal. */
public final class SiteShell {

    private SiteShell() {}

    /**
     * Returns the local command that runs another one on a server, with the standard streams of the caller. It uses SSH, also for a pod, and needs
     * no API server.
     *
     * @param server the name of a node or of a PostgreSQL pod
     * @param terminal true to give the command a terminal there
     * @throws UserException if the site or the server is unknown, or if the site has no SSH access
     * @throws ClusterException if the node cannot be reached
     */
    public static List<String> command(
            SiteContext context, String site, String server, boolean terminal, ShellCommand command)
            throws InterruptedException {
        SiteEntry entry = context.registry().find(site);
        PlainHosts hosts = entry.hosts();
        if (hosts != null) {
            if (!hosts.nodes().contains(server)) {
                throw unknown(entry, server, hosts.nodes());
            }
            return HostCluster.requireNodeAccess(context, entry).enter(server, terminal, command);
        }
        K3sCluster cluster = K3sCluster.of(entry);
        if (!(NodeAccessFactory.of(context, cluster) instanceof SshAccess access)) {
            throw new UserException(
                    SiteError.NO_SSH_TO_NODES.with(site),
                    Suggestion.of(
                            "muster site remove %s && muster site add %s --kubeconfig FILE --context NAME --ssh CONFIG",
                            site, site));
        }
        List<String> nodes =
                context.registry().nodes(site).stream().map(KnownNode::name).toList();
        return nodes.contains(server)
                ? access.enter(server, terminal, command)
                : enterPod(access, entry, nodes, server, terminal, command);
    }

    /** Looks for the pod on every node, because the API server may be down during an exam. */
    private static List<String> enterPod(
            SshAccess access, SiteEntry site, List<String> nodes, String pod, boolean terminal, ShellCommand command)
            throws InterruptedException {
        PodExec pods = new PodExec(access);
        ClusterException unreachable = null;
        for (String node : nodes) {
            try {
                Optional<String> uid = pods.find(node, PodSet.USUAL, pod);
                if (uid.isPresent()) {
                    return access.enter(node, terminal, PodExec.enter(uid.get(), pod, command));
                }
            } catch (ClusterException e) {
                unreachable = e;
            }
        }
        if (unreachable != null) {
            throw unreachable;
        }
        throw unknown(
                site,
                pod,
                Stream.concat(nodes.stream(), Stream.of("pods such as postgres-0"))
                        .toList());
    }

    private static UserException unknown(SiteEntry site, String server, List<String> servers) {
        return UserException.usage(
                SiteError.UNKNOWN_SERVER.with(site.name(), server, String.join(", ", servers)),
                Suggestion.of("muster status --site %s", site.name()));
    }
}
