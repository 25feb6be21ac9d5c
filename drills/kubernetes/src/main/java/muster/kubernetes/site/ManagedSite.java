package muster.kubernetes.site;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ManagerRequest;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.postgres.PostgresManager;

/**
 * PostgreSQL under the control of a manager, such as Patroni or CloudNativePG. The only supported fault is a
 * switchover, which the manager itself performs. Every other fault would conflict with the manager and is rejected
 * with an error that names it.
 */
public final class ManagedSite extends AbstractPodSite {

    private final ManagedInstance instance;
    private final FaultPolicy policy;

    /**
     * The servers and their manager.
     *
     * @param manager the manager; one that supports a switchover
     * @param switchover how to request a switchover from it
     * @param servers the servers, in a stable order; at least one
     */
    public record ManagedInstance(PostgresManager manager, ManagerSwitchover switchover, List<ManagedServer> servers) {

        public ManagedInstance {
            servers = List.copyOf(servers);
        }
    }

    /**
     * Creates the site. It connects at the first request.
     *
     * @param location the cluster on which the pods run; a drill locks the nodes that its identity lists
     * @param instance the servers and their manager
     * @param access the access to the nodes; closed with this object
     * @param policy the permitted faults
     * @param queryLimit how long one status request takes on the path that the clients use
     */
    public ManagedSite(
            PodSite.PodPlace location,
            ManagedInstance instance,
            NodeAccess access,
            FaultPolicy policy,
            Duration queryLimit) {
        super(location, access, queryLimit);
        this.instance = instance;
        this.policy = policy;
    }

    @Override
    public List<Member> members() {
        return instance.servers().stream().map(ManagedServer::member).toList();
    }

    @Override
    public FaultScripts scripts(ResolvedFault fault) {
        policy.require(fault.member().node(), fault.id());
        if (!(fault instanceof ResolvedFault.Switchover switchover)) {
            throw refused(fault.member(), fault.id());
        }
        if (switchover.others().isEmpty()) {
            throw new UserException(
                    KubernetesError.NO_OTHER_SERVER.with(switchover.member().name()),
                    "set target: primary in the drill");
        }
        return instance.switchover()
                .scripts(
                        nodeScripts().command(instance.switchover().script()),
                        server(switchover.member()),
                        successor(switchover.others()));
    }

    @Override
    public Optional<ManagerRequest> order(ResolvedFault fault) {
        return fault instanceof ResolvedFault.Switchover switchover
                ? instance.switchover().order(server(switchover.member()), successor(switchover.others()))
                : Optional.empty();
    }

    @Override
    public Optional<String> blastRadius(ResolvedFault fault) {
        return fault instanceof ResolvedFault.Switchover
                ? Optional.of(instance.switchover().describe(fault.member().name()))
                : Optional.empty();
    }

    @Override
    public ShellCommand script(ResolvedAction action) {
        throw refused(action.member(), "what this drill does by hand");
    }

    /** Prefers a synchronous standby: in synchronous mode, Patroni rejects any other candidate. */
    private ManagedServer successor(List<Member> others) {
        return others.stream()
                .map(this::server)
                .filter(server -> server.pod().synchronous())
                .findFirst()
                .orElseGet(() -> server(others.getFirst()));
    }

    private UserException refused(Member member, String what) {
        return new UserException(
                KubernetesError.FAULT_CONFLICTS_WITH_OPERATOR.with(
                        member.name(), instance.manager().title(), what),
                Suggestion.of(
                        "muster run %s --site %s --statefulset %s",
                        instance.manager().drill().orElseThrow(), name(), pods()));
    }

    private ManagedServer server(Member member) {
        return instance.servers().stream()
                .filter(server -> server.pod().name().equals(member.name()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no pod " + member.name()));
    }
}
