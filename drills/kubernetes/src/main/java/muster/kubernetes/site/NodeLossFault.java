package muster.kubernetes.site;

import java.util.List;
import java.util.stream.Stream;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.fault.PacketFilters;
import muster.engine.member.Member;
import muster.engine.member.Quorum;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.status.ServerFitness;

/**
 * Builds the scripts that stop or isolate the whole K3s server or agent on which a pod runs. The node is isolated
 * before its processes are killed, so that its peers see no closed connections. The fault is rejected if the
 * remaining servers would not be an etcd quorum: the whole cluster would stop, and the failover of PostgreSQL could
 * not be observed.
 */
final class NodeLossFault {

    private static final int KUBELET_PORT = 10_250;

    private final NodeScripts nodeScripts;
    private final List<SiteServer> servers;
    private final NodeAccess access;

    /**
     * Creates the fault.
     *
     * @param servers the servers that have an etcd member
     */
    NodeLossFault(NodeScripts nodeScripts, List<SiteServer> servers, NodeAccess access) {
        this.nodeScripts = nodeScripts;
        this.servers = List.copyOf(servers);
        this.access = access;
    }

    /**
     * Isolates the node and kills its K3s server and its containers. After the recovery, its kubelet restarts the
     * containers, and their programs recover on their own.
     */
    FaultScripts lose(Member pod, List<Member> others) {
        SiteServer server = require(pod, others, "node-loss");
        server.fitness().ifPresent(ServerFitness::requireMainProcess);
        FaultScripts alone = isolateNode(server);
        ShellCommand containers = nodeScripts.command("containers.sh");
        return new FaultScripts(
                alone.inject().and(command("kill", server)).and(containers.with("kill", server.node())),
                command("is-down", server)
                        .and(containers.with("ended", server.node()))
                        .and(alone.verifyInjected()),
                alone.recover().and(command("start", server)),
                alone.verifyRecovered().and(command("runs", server)));
    }

    /** Isolates the node without stopping anything. After the recovery, the scripts check that K3s on it responds. */
    FaultScripts part(Member pod, List<Member> others) {
        SiteServer server = require(pod, others, "node-partition");
        FaultScripts alone = isolateNode(server);
        // K3s exits if it cannot renew its lease for too long. systemd restarts it, even without a quorum.
        return new FaultScripts(
                alone.inject(),
                alone.verifyInjected(),
                alone.recover().and(command("serve", server)),
                command("answers", server).and(alone.verifyRecovered()));
    }

    /** Describes what else is lost with the node of a pod. */
    String blastRadius(Member pod) {
        if (servers.stream().noneMatch(server -> server.node().equals(pod.node()))) {
            return "also affects the agent %s; every server remains".formatted(pod.node());
        }
        return "also affects %s: of %d etcd voters, quorum %d, %d remain"
                .formatted(
                        pod.node(),
                        servers.size(),
                        new Quorum(servers.size(), servers.size()).needed(),
                        servers.size() - 1);
    }

    private SiteServer require(Member pod, List<Member> others, String fault) {
        if (access.throughApi()) {
            throw new UserException(
                    KubernetesError.FAULT_BLOCKS_AGENT.with(pod.name(), fault, pod.node()), NodeAccess.USE_SSH);
        }
        if (servers.isEmpty()) {
            throw ServerSite.unsupported(
                    "%s: %s needs a cluster with embedded etcd, or with only one server".formatted(pod.name(), fault));
        }
        SiteServer server = servers.stream()
                .filter(each -> each.node().equals(pod.node()))
                .findFirst()
                .orElseGet(() -> new SiteServer(pod.node(), "127.0.0.1", pod.client(), ""));
        Quorum left = new Quorum(servers.size(), servers.size() - 1);
        if (!isAgent(server) && !left.held()) {
            throw ServerSite.unsupported(
                    servers.size() == 1
                            ? "%s: %s is the only server: its loss stops the whole cluster"
                                    .formatted(pod.name(), pod.node())
                            : "%s: without %s only %d of %d etcd members are left, which is not a quorum"
                                    .formatted(pod.name(), pod.node(), servers.size() - 1, servers.size()));
        }
        if (!others.isEmpty() && others.stream().allMatch(other -> other.node().equals(pod.node()))) {
            throw new UserException(
                    KubernetesError.ALL_PODS_ON_ONE_NODE.with(pod.name(), pod.node()),
                    Suggestion.of(
                            "spread them over the nodes: delete the standby's pod while %s is cordoned", pod.node()));
        }
        ShellCommand check = ShellCommand.resource(NodeScripts.class, "can-isolate.sh", server.node());
        SiteServer api = apiServer(server);
        Shell.Result result =
                NodePrecheck.ask(access, server.node(), isAgent(server) ? check.with(port(api), api.address()) : check);
        if (!result.ok()) {
            throw NodePrecheck.refusal(result);
        }
        return server;
    }

    private boolean isAgent(SiteServer node) {
        return !servers.contains(node);
    }

    /** An agent may not be allowed to reach etcd's ports, so the API's port shows whether it is isolated. */
    private ServerUnit unit(SiteServer node) {
        return isAgent(node)
                ? new ServerUnit(
                        ServerUnit.Kind.K3S_WITHOUT_ETCD,
                        "k3s-agent",
                        KUBELET_PORT,
                        apiServer(node).layout().joinPort())
                : ServerUnit.K3S;
    }

    private SiteServer apiServer(SiteServer isolated) {
        return servers.stream()
                .filter(other -> !other.equals(isolated))
                .findFirst()
                .orElseThrow();
    }

    private static String port(SiteServer server) {
        return String.valueOf(server.layout().joinPort());
    }

    private FaultScripts isolateNode(SiteServer server) {
        List<Member> peers =
                members().filter(member -> !member.equals(server.member())).toList();
        ServerUnit unit = unit(server);
        PacketFilters filters = new PacketFilters(
                new PacketFilters.FilterPlace(
                        server.node(), nodeScripts.command("filter.sh"), unit.peers(), unit.clients(), this::address),
                () -> access.shell(server.node()));
        FaultScripts alone = filters.isolateNode(server.member(), peers);
        SiteServer api = apiServer(server);
        return new FaultScripts(
                alone.inject(),
                nodeScripts
                        .command("containers.sh")
                        .with("cut-off", server.node(), port(api), api.address())
                        .and(alone.verifyInjected()),
                alone.recover(),
                alone.verifyRecovered());
    }

    private Stream<Member> members() {
        return servers.stream().map(SiteServer::member);
    }

    private String address(Member member) {
        return servers.stream()
                .filter(server -> server.node().equals(member.node()))
                .findFirst()
                .orElseThrow()
                .address();
    }

    private ShellCommand command(String verb, SiteServer server) {
        return unit(server).command(nodeScripts, verb, server);
    }
}
