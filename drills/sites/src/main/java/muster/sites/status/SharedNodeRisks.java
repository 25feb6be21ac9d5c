package muster.sites.status;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import muster.engine.run.monitor.ClusterStatus;
import muster.postgres.status.PostgresStatus;
import org.jspecify.annotations.Nullable;

/** Lists the etcd members and PostgreSQL servers that fail together because they share a node. */
final class SharedNodeRisks {

    private static final String PRIMARY = "primary";

    private SharedNodeRisks() {}

    /**
     * A PostgreSQL server and its node.
     *
     * @param cluster the server's cluster; empty if there is only one
     * @param name the server's name
     * @param node the node on which it runs
     * @param role {@code primary}, {@code standby}, or {@code server} if unknown
     */
    record Server(String cluster, String name, String node, String role) {}

    /** Returns the role on each node, {@code leader} or {@code member}, for an etcd cluster whose members have their nodes' names. */
    static Map<String, String> members(@Nullable ClusterStatus etcd) {
        Map<String, String> parts = new LinkedHashMap<>();
        if (etcd != null) {
            etcd.members()
                    .forEach(row -> parts.put(row.member(), row.member().equals(etcd.leader()) ? "leader" : "member"));
        }
        return parts;
    }

    /** Returns the servers of a PostgreSQL cluster whose servers have their nodes' names. */
    static List<Server> servers(@Nullable PostgresStatus postgres) {
        return postgres == null
                ? List.of()
                : postgres.servers().stream()
                        .map(row -> new Server("", row.server(), row.server(), row.answers() ? row.state() : "server"))
                        .toList();
    }

    /**
     * Describes each risk on one line. Nodes with both the etcd leader and a primary come first, and so do nodes with several servers of
     * one cluster.
     *
     * @param members the role of the etcd member on each node
     * @param servers the servers of all PostgreSQL clusters
     */
    static List<String> of(Map<String, String> members, List<Server> servers) {
        Map<String, List<Server>> byNode =
                servers.stream().collect(Collectors.groupingBy(Server::node, LinkedHashMap::new, Collectors.toList()));
        List<String> worst = new ArrayList<>();
        List<String> others = new ArrayList<>();
        byNode.forEach((node, there) -> {
            String part = members.get(node);
            for (Server server : there) {
                boolean both = "leader".equals(part) && server.role().equals(PRIMARY);
                if (part != null) {
                    (both ? worst : others).add("%s and etcd %s both on %s".formatted(describe(server), part, node));
                }
            }
            copies(node, there).forEach(worst::add);
        });
        worst.addAll(others);
        return worst;
    }

    /** Describes the servers of one cluster that run on the same node. */
    private static List<String> copies(String node, List<Server> there) {
        Map<String, List<Server>> byCluster =
                there.stream().collect(Collectors.groupingBy(Server::cluster, LinkedHashMap::new, Collectors.toList()));
        return byCluster.values().stream()
                .filter(together -> together.size() > 1)
                .map(together -> "%s all on %s: the loss of that node affects them all"
                        .formatted(
                                together.stream().map(SharedNodeRisks::describe).collect(Collectors.joining(", ")),
                                node))
                .toList();
    }

    private static String describe(Server server) {
        return "%s %s".formatted(server.role(), server.name());
    }
}
