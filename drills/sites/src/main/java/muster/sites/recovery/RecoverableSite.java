package muster.sites.recovery;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.recover.RecoverableServer;
import muster.kubernetes.recover.RecoveryEntry;
import muster.kubernetes.recover.ServerDiscovery;
import muster.kubernetes.status.KnownNode;
import muster.kubernetes.status.NodeSurvey;
import muster.kubernetes.status.SiteInspector;
import muster.kubernetes.status.SiteSnapshot;
import muster.sites.K3sCluster;
import muster.sites.NodeAccessFactory;
import muster.sites.SiteContext;
import muster.sites.error.SiteError;
import org.jspecify.annotations.Nullable;

/** A registered K3s cluster. Its nodes are known from the API, or from the last time that it responded. */
public final class RecoverableSite extends RecoverableCluster {

    private final K3sCluster cluster;
    private final Set<String> lost;

    /** @param lost the names of the nodes that are permanently lost */
    public RecoverableSite(SiteContext context, K3sCluster cluster, Set<String> lost) {
        super(context, cluster.name());
        this.cluster = cluster;
        this.lost = Set.copyOf(lost);
    }

    @Override
    public ShellCommand command() {
        return ShellCommand.of("muster", "recover", "etcd", "--site", cluster.name());
    }

    @Override
    public NodeAccess nodeAccess() {
        NodeAccess access = NodeAccessFactory.of(context(), cluster);
        if (access == null || access.throughApi()) {
            throw new UserException(
                    SiteError.AGENT_NEEDS_QUORUM.with(cluster.name()),
                    UnregisteredCluster.suggestion(context().registry().nodes(cluster.name()).stream()
                            .filter(KnownNode::server)
                            .map(KnownNode::name)
                            .toList()));
        }
        return access;
    }

    @Override
    public ServerDiscovery.DiscoveredCluster servers(NodeAccess access) throws InterruptedException {
        List<KnownNode> known = context().registry().nodes(cluster.name());
        try (SiteInspector inspector = new SiteInspector(cluster.name(), cluster.kubeconfig(), access, known)) {
            SiteSnapshot snapshot = inspector.inspect();
            snapshot.requireWellFormed();
            List<RecoverableServer> servers = nodes(snapshot, known)
                    .filter(node -> node.server() && snapshot.member(node) != null)
                    .map(node -> server(node, snapshot.surveys().get(node.name())))
                    .toList();
            if (servers.isEmpty()) {
                throw new UserException(
                        SiteError.NO_SERVER_WITH_ETCD.with(cluster.name()), UnregisteredCluster.suggestion(List.of()));
            }
            // Refuses servers that do not belong together. If no member lists the voters, the site's nodes are all that
            // is known.
            List<String> missing = new ServerDiscovery(access)
                    .find(servers.stream().map(RecoverableServer::node).toList(), lost)
                    .missing();
            return new ServerDiscovery.DiscoveredCluster(servers, "", missing, List.of());
        }
    }

    /** Adds the nodes that the API no longer has: a server that lost its data and started a new cluster knows only itself. */
    private static Stream<KnownNode> nodes(SiteSnapshot snapshot, List<KnownNode> known) {
        return Stream.concat(
                snapshot.nodes().stream(),
                known.stream()
                        .filter(node -> snapshot.nodes().stream()
                                .noneMatch(current -> current.name().equals(node.name()))));
    }

    @Override
    public RecoveryEntry.@Nullable SshCluster ssh(ServerDiscovery.DiscoveredCluster discovered) {
        return null;
    }

    /** The access to a site's nodes checks their identity itself. */
    @Override
    public void requireSame(RecoveryEntry.Started startEntry, NodeAccess access) {}

    @Override
    String id() {
        return cluster.kubeconfig().cluster();
    }

    private static RecoverableServer server(KnownNode node, @Nullable NodeSurvey survey) {
        return RecoverableServer.of(
                node.name(),
                Objects.requireNonNullElse(
                        node.memberAddress(), Objects.requireNonNullElse(node.address(), node.name())),
                survey);
    }
}
