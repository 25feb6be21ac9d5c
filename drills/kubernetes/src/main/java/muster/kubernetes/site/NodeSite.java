package muster.kubernetes.site;

import java.util.List;
import java.util.Optional;
import muster.engine.cluster.GuardConfig;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.kubernetes.NodeAccess;

/**
 * The part of a site that is the same for all kinds of members: the cluster's identity, and the access to its nodes
 * and their preparation.
 */
abstract class NodeSite implements Site {

    private final ServerSite.Identity identity;
    private final NodeAccess access;
    private final NodeScripts nodeScripts = new NodeScripts();

    /**
     * Creates the site.
     *
     * @param access the access to the nodes; closed with this object
     */
    NodeSite(ServerSite.Identity identity, NodeAccess access) {
        this.identity = identity;
        this.access = access;
    }

    final NodeAccess nodeAccess() {
        return access;
    }

    final NodeScripts nodeScripts() {
        return nodeScripts;
    }

    @Override
    public final String name() {
        return identity.name();
    }

    @Override
    public final String instanceId() {
        return identity.cluster();
    }

    @Override
    public final List<String> nodes() {
        return identity.nodes();
    }

    @Override
    public final Shell shell(String node) {
        requireNode(node);
        return access.shell(node);
    }

    @Override
    public final Optional<String> machineId(String node) throws InterruptedException {
        requireNode(node);
        return Optional.ofNullable(access.machine(node).machineId());
    }

    @Override
    public void prepare(String node) throws InterruptedException {
        nodeScripts.install(node, shell(node));
    }

    @Override
    public GuardConfig guardConfig(String node) {
        requireNode(node);
        return nodeScripts.guardConfig();
    }

    private void requireNode(String node) {
        if (!nodes().contains(node)) {
            throw new IllegalArgumentException("%s has no node %s".formatted(name(), node));
        }
    }

    /** Closes the access to the nodes. */
    @Override
    public void close() {
        access.close();
    }
}
