package muster.kubernetes.site;

import muster.engine.command.ShellCommand;

/**
 * The systemd unit that runs on each node of a site, and that faults are injected into. It has the same name and
 * ports on every node.
 *
 * @param kind the program that it runs
 * @param name the unit's name without {@code .service}
 * @param clients the port for clients
 * @param peers the port for the other members
 */
public record ServerUnit(Kind kind, String name, int clients, int peers) {

    /** The unit and the ports of K3s (docs.k3s.io: installation requirements). */
    public static final ServerUnit K3S = new ServerUnit(Kind.K3S, "k3s", 2379, 2380);

    /** The program that a unit runs. */
    public enum Kind {
        /** A K3s server with embedded etcd. */
        K3S,
        /** A K3s agent, or the only server of a cluster with SQLite or an external datastore. */
        K3S_WITHOUT_ETCD,
        /** A standalone etcd. */
        ETCD
    }

    /**
     * Validates the name, because it becomes part of scripts.
     *
     * @throws IllegalArgumentException if the name is not a valid unit name
     */
    public ServerUnit {
        if (!validName(name)) {
            throw new IllegalArgumentException("\"%s\" is not a valid unit name".formatted(name));
        }
    }

    /** Returns the unit of a K3s server that has no embedded etcd. */
    public static ServerUnit withoutEtcd(int apiPort) {
        return new ServerUnit(Kind.K3S_WITHOUT_ETCD, K3S.name, apiPort, apiPort);
    }

    /** Returns whether a unit name is valid. systemd also permits backslashes, which this method rejects. */
    public static boolean validName(String name) {
        return name.matches("[A-Za-z0-9:_.@-]{1,200}");
    }

    /**
     * Returns the command that runs a verb of {@code k3s-server.sh} on a server. The head of that script lists the
     * verbs.
     */
    ShellCommand command(NodeScripts nodeScripts, String verb, SiteServer server) {
        return nodeScripts
                .command("k3s-server.sh")
                .with(verb, server.node(), server.inner(), name, String.valueOf(clients), health(server.inner()));
    }

    /**
     * Returns {@code host/port} of the endpoint that shows whether etcd is up. K3s serves plain HTTP on a loopback
     * port (k3s-io/k3s, {@code pkg/etcd}). An etcd with TLS closes a plain HTTP connection, which also shows that
     * it is up.
     */
    String health(String address) {
        return switch (kind) {
            case K3S -> "127.0.0.1/2381";
            case K3S_WITHOUT_ETCD, ETCD -> "%s/%d".formatted(address, clients);
        };
    }
}
