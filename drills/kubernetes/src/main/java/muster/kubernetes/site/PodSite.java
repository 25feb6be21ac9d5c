package muster.kubernetes.site;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.RetainedData;
import muster.engine.command.ShellCommand;
import muster.engine.member.Member;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.pods.PodSet;

/**
 * The PostgreSQL servers of one StatefulSet on a K3s cluster. Its members are the pods. All faults and actions run
 * through the nodes of the pods. A recreated pod counts as a different member, which an existing object does not
 * know. After its creation, this object needs no API server.
 */
public final class PodSite extends AbstractPodSite {

    private final NodeLossFault node;
    private final List<PodServer> servers;
    private final FaultPolicy policy;
    private final PodFaults faults;

    /**
     * Creates the site. It connects at the first request.
     *
     * @param location the cluster on which the pods run
     * @param servers the servers, in a stable order; at least one
     * @param access the access to the nodes; closed with this object
     * @param policy the permitted faults
     * @param queryLimit how long one status request takes on the path that the clients use
     */
    public PodSite(
            PodPlace location, List<PodServer> servers, NodeAccess access, FaultPolicy policy, Duration queryLimit) {
        super(location, access, queryLimit);
        this.servers = List.copyOf(servers);
        this.policy = policy;
        this.node = new NodeLossFault(nodeScripts(), location.voters(), access);
        this.faults = new PodFaults(nodeScripts(), this.servers, access, node);
    }

    /**
     * The cluster on which the pods run.
     *
     * @param identity the cluster; its nodes are those with an etcd member and those with a PostgreSQL server
     * @param voters the K3s servers with an etcd member
     * @param pods the set of pods that contain the PostgreSQL servers
     */
    public record PodPlace(ServerSite.Identity identity, List<SiteServer> voters, PodSet pods) {
        public PodPlace {
            voters = List.copyOf(voters);
        }

        /** Returns a copy that also contains these nodes. */
        public PodPlace with(Stream<String> more) {
            List<String> nodes = Stream.concat(identity.nodes().stream(), more)
                    .distinct()
                    .sorted()
                    .toList();
            return new PodPlace(new ServerSite.Identity(identity.name(), identity.cluster(), nodes), voters, pods);
        }
    }

    @Override
    public List<Member> members() {
        return servers.stream().map(PodServer::member).toList();
    }

    @Override
    public FaultScripts scripts(ResolvedFault fault) {
        policy.require(fault.member().node(), fault.id());
        return faults.scripts(fault);
    }

    @Override
    public Optional<String> blastRadius(ResolvedFault fault) {
        return fault instanceof ResolvedFault.LoseNode || fault instanceof ResolvedFault.PartNode
                ? Optional.of(node.blastRadius(fault.member()))
                : Optional.empty();
    }

    @Override
    public ShellCommand script(ResolvedAction action) {
        return faults.script(action);
    }

    @Override
    public Optional<RetainedData> retainedData(Member member) {
        return Optional.of(faults.retainedData(member));
    }

    /**
     * Returns the command that runs a verb of {@code server.sh} on a server, for use with {@link #shell}. The head
     * of {@code server.sh} lists the verbs. The node must be {@linkplain #prepare prepared}.
     *
     * @param arguments the arguments that follow the server's name
     */
    public ShellCommand serverCommand(String verb, Member server, String... arguments) {
        return faults.verb(server, verb, arguments);
    }
}
