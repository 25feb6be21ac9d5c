package muster.kubernetes.recover;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.status.NodeSurvey;
import muster.kubernetes.status.ServerFitness;

/**
 * Finds out which cluster the servers belong to that an operator named, for a cluster without API server and quorum.
 * Read-only.
 */
public final class ServerDiscovery {

    private final NodeAccess access;

    /**
     * Creates the discovery.
     *
     * @param access the access to the servers, by the names that the operator gave
     */
    public ServerDiscovery(NodeAccess access) {
        this.access = access;
    }

    /**
     * The servers of one cluster.
     *
     * @param servers the named servers, in their order, including those that could not be reached
     * @param authority a digest of the cluster's CA certificate; empty if no server has one
     * @param missing the voters that are none of the named servers, each with its name and address
     * @param unknown the servers with data of which none named the voters; empty if the voters are known
     */
    public record DiscoveredCluster(
            List<RecoverableServer> servers, String authority, List<String> missing, List<String> unknown) {
        public DiscoveredCluster {
            servers = List.copyOf(servers);
            missing = List.copyOf(missing);
            unknown = List.copyOf(unknown);
        }

        /**
         * Requires that no voter was left out: it could go on as a second cluster next to the recovered one.
         *
         * @throws UserException if a voter is none of the named servers, or if the voters are not known
         */
        public void requireEveryVoter() {
            if (!missing.isEmpty()) {
                throw UserException.usage(
                        KubernetesError.VOTER_UNKNOWN.with(String.join(", ", missing)),
                        "add its server to --servers, which replaces --site; if that server is permanently lost, also: --lost SERVER");
            }
            if (!unknown.isEmpty()) {
                throw new UserException(
                        KubernetesError.VOTERS_UNKNOWN.with(String.join(", ", unknown)),
                        Suggestion.of(
                                "ssh %s systemctl start --no-block k3s, wait a minute, and repeat this command",
                                unknown.getFirst()));
            }
        }
    }

    /**
     * Queries the servers.
     *
     * @param names the names of the servers
     * @param lost the names of those that are permanently lost, which are not queried
     * @throws UserException if a server has no embedded etcd, or if they are not servers of one cluster
     * @throws InterruptedException if this thread is interrupted
     */
    public DiscoveredCluster find(List<String> names, Set<String> lost) throws InterruptedException {
        List<DiscoveredServer> reached = new ArrayList<>();
        for (String name : names) {
            if (!lost.contains(name)) {
                try {
                    reached.add(DiscoveredServer.of(name, access.shell(name)));
                } catch (ClusterException _) {
                    // Its report before the recovery contains the reason, and the recovery is refused.
                }
            }
        }
        boolean etcd = reached.stream().anyMatch(server -> server.survey().wal());
        reached.forEach(server -> requireEtcd(server, etcd));
        requireDistinct(reached);
        requireOneAuthority(reached);
        List<DiscoveredServer.Voter> voters = reached.stream()
                .map(DiscoveredServer::voters)
                .max(Comparator.comparingInt(Collection::size))
                .orElse(List.of());
        requireOneEtcd(reached, voters);
        return new DiscoveredCluster(
                names.stream().map(name -> server(name, reached, voters)).toList(),
                authority(reached),
                missing(voters, reached, names.size() - reached.size()),
                voters.isEmpty()
                        ? reached.stream()
                                .filter(server -> server.survey().wal())
                                .map(DiscoveredServer::host)
                                .toList()
                        : List.of());
    }

    /**
     * Requires that the servers of an unfinished recovery still belong to its cluster. Servers that cannot be reached
     * are not checked.
     *
     * @param authority the digest of the cluster's CA certificate from when the recovery began
     * @throws UserException if a server belongs to another cluster
     * @throws InterruptedException if this thread is interrupted
     */
    public void requireSame(List<RecoverableServer> servers, String authority) throws InterruptedException {
        for (RecoverableServer server : servers) {
            String found;
            try {
                found = DiscoveredServer.of(server.node(), access.shell(server.node()))
                        .authority();
            } catch (ClusterException _) {
                continue;
            }
            if (!found.isEmpty() && !authority.isEmpty() && !found.equals(authority)) {
                throw UserException.usage(
                        KubernetesError.RECOVERY_OF_ANOTHER_CLUSTER.with(server.node()),
                        Suggestion.of("muster recover etcd"));
            }
        }
    }

    private static void requireEtcd(DiscoveredServer server, boolean othersHaveEtcd) {
        String host = server.host();
        new ServerFitness(host, server.survey()).requireSupported();
        if (!server.unit().equals("k3s")) {
            throw new UserException(
                    server.unit().isEmpty()
                            ? KubernetesError.NO_K3S_SERVER.with(host)
                            : KubernetesError.NODE_IS_K3S_AGENT.with(host),
                    server.unit().isEmpty()
                            ? Suggestion.of(
                                    "install K3s on %s with the token of the cluster, or if that server is lost: --lost %s",
                                    host, host)
                            : Suggestion.of("leave %s out of --servers", host));
        }
        if (!server.survey().settings().runsEtcd()) {
            throw new UserException(
                    KubernetesError.SERVER_WITHOUT_ETCD.with(host), Suggestion.of("leave %s out of --servers", host));
        }
        String endpoint = server.survey().endpoint();
        if (endpoint != null && !othersHaveEtcd) {
            throw new UserException(
                    KubernetesError.DATASTORE_IS_EXTERNAL.with(host, endpoint),
                    "recover that database with its own tools");
        }
        if (server.survey().sqlite() && !server.survey().wal()) {
            throw new UserException(
                    KubernetesError.DATASTORE_IS_SQLITE.with(host),
                    othersHaveEtcd
                            ? reinitialized(server, "/server/db")
                            : Suggestion.of("ssh %s journalctl -u k3s -n 50", host));
        }
    }

    private static void requireDistinct(List<DiscoveredServer> reached) {
        for (DiscoveredServer one : reached) {
            for (DiscoveredServer other : reached) {
                if (!one.host().equals(other.host())
                        && !one.addresses().isEmpty()
                        && one.addresses().equals(other.addresses())) {
                    throw UserException.usage(
                            KubernetesError.SAME_SERVER_TWICE.with(one.host(), other.host()),
                            Suggestion.of("leave %s out of --servers", other.host()));
                }
            }
        }
    }

    private static void requireOneAuthority(List<DiscoveredServer> reached) {
        String authority = authority(reached);
        for (DiscoveredServer server : reached) {
            if (!server.authority().isEmpty() && !server.authority().equals(authority)) {
                throw UserException.usage(
                        KubernetesError.ANOTHER_CERTIFICATE_AUTHORITY.with(server.host()),
                        reinitialized(server, "/server"));
            }
        }
    }

    /**
     * A K3s server that has lost its data, and has no server to join, starts a new cluster with one member. Its cluster
     * id may be the old one, because etcd derives it from the address of the first member. The member's name is new.
     */
    private static void requireOneEtcd(List<DiscoveredServer> reached, List<DiscoveredServer.Voter> voters) {
        for (DiscoveredServer server : reached) {
            if (!server.voters().isEmpty() && Collections.disjoint(server.voters(), voters)) {
                throw new UserException(
                        KubernetesError.SEPARATE_ETCD_CLUSTER.with(server.host()),
                        reinitialized(server, "/server/db/etcd"));
            }
        }
    }

    private static Suggestion reinitialized(DiscoveredServer server, String folder) {
        String path = server.survey().data() + folder;
        return Suggestion.of(
                "if it started a new cluster after it had lost its data: ssh %s 'systemctl stop k3s && mv %s %s'; otherwise leave %s out of --servers",
                server.host(), path, path + "-new", server.host());
    }

    /**
     * Returns the digest of the server that knows the most voters. A server that started a new cluster knows only
     * itself.
     */
    private static String authority(List<DiscoveredServer> reached) {
        return reached.stream()
                .filter(server -> !server.authority().isEmpty())
                .sorted(Comparator.comparingInt(
                                (DiscoveredServer server) -> server.voters().size())
                        .reversed())
                .map(DiscoveredServer::authority)
                .findFirst()
                .orElse("");
    }

    private static List<String> missing(
            List<DiscoveredServer.Voter> voters, List<DiscoveredServer> reached, int notReached) {
        List<String> others = voters.stream()
                .filter(voter -> reached.stream().noneMatch(server -> server.is(voter)))
                .map(DiscoveredServer.Voter::describe)
                .toList();
        return others.size() > notReached ? others : List.of();
    }

    private static RecoverableServer server(
            String name, List<DiscoveredServer> reached, List<DiscoveredServer.Voter> voters) {
        return reached.stream()
                .filter(server -> server.host().equals(name))
                .findFirst()
                .map(server -> RecoverableServer.of(
                        name,
                        voters.stream()
                                .filter(server::is)
                                .map(DiscoveredServer.Voter::address)
                                .findFirst()
                                .orElseGet(() ->
                                        server.addresses().stream().findFirst().orElse(name)),
                        server.survey()))
                .orElseGet(() -> new RecoverableServer(name, name, NodeSurvey.USUAL_DATA));
    }
}
