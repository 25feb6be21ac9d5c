package muster.sites.recovery;

import muster.engine.cluster.Shell;
import muster.kubernetes.MachineIdentity;
import muster.kubernetes.NodeAccess;

/**
 * Access to hosts of which one may have several servers. Each of these is a node of its own, called {@code host:port}.
 *
 * @param hosts the access by the names of hosts
 */
record SharedHostAccess(NodeAccess hosts) implements NodeAccess {

    /** Returns the host of a node. */
    static String host(String node) {
        return node.replaceFirst(":\\d+$", "");
    }

    @Override
    public Shell shell(String node) {
        return hosts.shell(host(node));
    }

    @Override
    public int forward(String node, String target, int port) throws InterruptedException {
        return hosts.forward(host(node), target, port);
    }

    @Override
    public MachineIdentity machine(String node) throws InterruptedException {
        return hosts.machine(host(node));
    }

    @Override
    public boolean throughApi() {
        return hosts.throughApi();
    }

    @Override
    public String id() {
        return hosts.id();
    }

    @Override
    public void close() {
        hosts.close();
    }
}
