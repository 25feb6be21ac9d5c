package muster.kubernetes.site;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ManualStep;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.command.ShellCommand;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.engine.member.Timers;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;
import org.jspecify.annotations.Nullable;

/**
 * Servers that each run one systemd unit: a K3s cluster with embedded etcd, or plain hosts. Each member has the
 * name of its node. A fault or action on a member affects the server process that contains it. After its creation,
 * this object needs no API server.
 */
public final class ServerSite extends NodeSite {

    private static final Duration LEFT_ALONE = Duration.ofMinutes(2);

    /**
     * Prints etcd's messages, except statistics about single requests, and those of systemd about the unit. An exam takes up to an hour, and
     * then the nodes recover.
     */
    private static final ShellCommand LOG = ShellCommand.script("""
            journalctl "--unit=$1" --lines=1 >/dev/null || exit
            journalctl "--unit=$1" "--since=-${2}s" --output=short-iso-precise --no-pager |
                grep -e '{"level":"' -e ' systemd\\[1\\]: ' | grep -v '"msg":"request stats"' | tail -n 20000
            """);

    /** The node counts back from when the command reaches it. */
    private static final Duration CONNECTING = Duration.ofMinutes(1);

    private final List<SiteServer> servers;
    private final @Nullable Timers timers;
    private final FaultPolicy policy;
    private final ManualStep manualStep;
    private final ServerFaults faults;

    /**
     * Creates the site. It connects at the first request.
     *
     * @param identity the cluster's name and id
     * @param unit the systemd unit that runs on every server
     * @param servers the servers that have a member, in a stable order
     * @param timers the timers of its etcd; null if unknown
     * @param access the access to its nodes; closed with this object
     * @param policy the permitted faults
     * @param manualStep asks a person to do what no script can do
     * @param recoveries the local folder with the records of all etcd recoveries
     */
    public ServerSite(
            Identity identity,
            ServerUnit unit,
            List<SiteServer> servers,
            @Nullable Timers timers,
            NodeAccess access,
            FaultPolicy policy,
            ManualStep manualStep,
            Path recoveries) {
        super(identity, access);
        this.servers = List.copyOf(servers);
        this.timers = timers;
        this.policy = policy;
        this.manualStep = manualStep;
        this.faults = new ServerFaults(identity.name(), unit, nodeScripts(), this.servers, access, recoveries);
    }

    /**
     * Identifies a cluster.
     *
     * @param name the name that the operator gave it
     * @param cluster a unique id, which is the same in every process that accesses the cluster
     * @param nodes all nodes that a drill locks before it injects a fault, whatever store they run; in a stable
     *     order
     */
    public record Identity(String name, String cluster, List<String> nodes) {
        public Identity {
            nodes = List.copyOf(nodes);
        }

        /** Returns a copy with the agents that a drill hits; null stands for no drill. */
        public Identity including(@Nullable Drill drill) {
            return new Identity(
                    name,
                    cluster,
                    Stream.concat(nodes.stream(), Stream.ofNullable(drill).flatMap(Drill::applicationNodes))
                            .distinct()
                            .toList());
        }
    }

    @Override
    public Optional<ShellCommand> serverLog(Member member, Duration past) {
        return Optional.of(
                LOG.with(faults.unit(), Long.toString(past.plus(CONNECTING).toSeconds())));
    }

    @Override
    public List<Member> members() {
        return servers.stream().map(SiteServer::member).toList();
    }

    @Override
    public @Nullable Timers timers() {
        return timers;
    }

    @Override
    public FaultScripts scripts(ResolvedFault fault) {
        policy.require(fault.member().node(), fault.id());
        requireNodeAccessSurvives(fault);
        return faults.scripts(fault);
    }

    @Override
    public ShellCommand script(ResolvedAction action) {
        return switch (action) {
            case ResolvedAction.Replace replace -> faults.replace(replace.member());
            case ResolvedAction.Promote _ -> throw unknown(action, "promote");
            case ResolvedAction.Rejoin _ -> throw unknown(action, "rejoin");
            case ResolvedAction.Rebuild _ -> throw unknown(action, "rebuild");
            case ResolvedAction.CancelWaiting _ -> throw unknown(action, "cancel-waiting");
            case ResolvedAction.Mark _ -> throw unknown(action, "mark");
            case ResolvedAction.DeleteRows _ -> throw unknown(action, "delete-rows");
            case ResolvedAction.RestoreToMark _ -> throw unknown(action, "restore to a mark");
            case ResolvedAction.Snapshot snapshot -> faults.snapshot(snapshot.member());
            case ResolvedAction.Recover _, ResolvedAction.Restore _ ->
                throw new IllegalArgumentException("it takes more than one node: see procedure");
        };
    }

    /** A recovery stops every server. Therefore the policy must permit it on all of them before it starts on any. */
    @Override
    public Optional<Procedure> procedure(ResolvedAction action) {
        Optional<Procedure> procedure = faults.procedure(action);
        if (procedure.isPresent()) {
            servers.forEach(server -> policy.require(server.node(), "lose-disk"));
        }
        return procedure;
    }

    private static UserException unknown(ResolvedAction action, String word) {
        return unsupported(
                "%s: %s is supported only in the lab".formatted(action.member().name(), word));
    }

    @Override
    public ManualStep manualStep() {
        return manualStep;
    }

    @Override
    public Optional<Duration> maxUnattended() {
        return nodeAccess().throughApi() ? Optional.of(LEFT_ALONE) : Optional.empty();
    }

    @Override
    public Optional<String> latencyCaveat() {
        List<String> through = servers.stream()
                .filter(SiteServer::tunnelled)
                .map(SiteServer::node)
                .toList();
        return through.isEmpty()
                ? Optional.empty()
                : Optional.of("%s %s reached through a tunnel, which adds latency and hides refused connections"
                        .formatted(
                                through.stream().collect(Collectors.joining(", ")),
                                through.size() == 1 ? "is" : "are"));
    }

    static UserException noDisk(Member member) {
        return unsupported("%s: the permanent loss of a disk and its recovery are supported only on K3s servers"
                .formatted(member.name()));
    }

    /** The node agent is accessed through the node's kubelet, which is part of the K3s server process. */
    private void requireNodeAccessSurvives(ResolvedFault fault) {
        boolean endsKubelet = switch (fault) {
            case ResolvedFault.Kill _,
                    ResolvedFault.Terminate _,
                    ResolvedFault.Pause _,
                    ResolvedFault.ByHand _,
                    ResolvedFault.Reboot _,
                    ResolvedFault.PowerCut _,
                    ResolvedFault.LoseData _,
                    ResolvedFault.LoseDisk _,
                    ResolvedFault.FillDisk _ -> true;
            // These faults cut the network path by which the node is accessed.
            case ResolvedFault.LoseNode _, ResolvedFault.PartNode _ -> true;
            case ResolvedFault.Impair _,
                    ResolvedFault.Cut _,
                    ResolvedFault.FillQuota _,
                    ResolvedFault.KillPod _,
                    ResolvedFault.Drain _,
                    ResolvedFault.Configure _,
                    ResolvedFault.SecondPrimary _,
                    ResolvedFault.Archive _,
                    ResolvedFault.ClockJump _,
                    ResolvedFault.Switchover _ -> false;
        };
        if (endsKubelet && nodeAccess().throughApi()) {
            throw new UserException(
                    KubernetesError.FAULT_STOPS_KUBELET.with(fault.member().name(), fault.id()), NodeAccess.USE_SSH);
        }
    }

    static UserException unsupported(String why) {
        return new UserException(KubernetesError.FAULT_NOT_POSSIBLE.with(why), "choose another drill: muster drills");
    }
}
