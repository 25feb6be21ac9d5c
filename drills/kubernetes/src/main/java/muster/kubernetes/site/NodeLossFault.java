package muster.kubernetes.site;

import java.util.List;
import java.util.stream.Stream;
import muster.engine.cluster.FaultScripts;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.fault.PacketFilters;
import muster.engine.history.Member;
import muster.engine.history.Quorum;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;

/**
 * Builds the scripts that stop or isolate the whole K3s server on which a PostgreSQL pod runs. The node is isolated
 * before its processes are killed, so that its peers see no closed connections. The fault is rejected if the
 * remaining servers would not be an etcd quorum: the whole cluster would stop, and the failover of PostgreSQL could
 * not be observed.
 */
final class NodeLossFault {

    private static final ServerUnit UNIT = ServerUnit.K3S;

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
        SiteServer server = servers.stream()
                .filter(each -> each.node().equals(pod.node()))
                .findFirst()
                .orElseThrow(() -> ServerSite.unsupported(
                        "%s: %s has no etcd member, so no member fails with it: %s is for a K3s server"
                                .formatted(pod.name(), pod.node(), fault)));
        Quorum left = new Quorum(servers.size(), servers.size() - 1);
        if (!left.held()) {
            throw ServerSite.unsupported(
                    servers.size() == 1
                            ? "%s: %s is the only server: its loss stops the whole cluster"
                                    .formatted(pod.name(), pod.node())
                            : "%s: without %s only %d of %d etcd members are left, which is not a quorum"
                                    .formatted(pod.name(), pod.node(), servers.size() - 1, servers.size()));
        }
        if (others.stream().allMatch(other -> other.node().equals(pod.node()))) {
            throw new UserException(
                    KubernetesError.ALL_PODS_ON_ONE_NODE.with(pod.name(), pod.node()),
                    Suggestion.of(
                            "spread them over the nodes: delete the standby's pod while %s is cordoned", pod.node()));
        }
        return server;
    }

    private FaultScripts isolateNode(SiteServer server) {
        List<Member> peers =
                members().filter(member -> !member.equals(server.member())).toList();
        PacketFilters filters = new PacketFilters(
                new PacketFilters.FilterPlace(
                        server.node(), nodeScripts.command("filter.sh"), UNIT.peers(), UNIT.clients(), this::address),
                () -> access.shell(server.node()));
        return filters.isolateNode(server.member(), peers);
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
        return UNIT.command(nodeScripts, verb, server);
    }
}
