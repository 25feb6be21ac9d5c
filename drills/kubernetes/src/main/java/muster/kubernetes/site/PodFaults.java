package muster.kubernetes.site;

import java.util.List;
import java.util.stream.Collectors;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.RetainedData;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import muster.engine.fault.PacketFilters;
import muster.engine.member.Member;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.pods.ServerPod;

/**
 * Builds the scripts for each fault on a PostgreSQL server in a pod. Every recovery ends with {@code rejoin}:
 * another server may have been promoted in the meantime, and then this one must return as a standby.
 */
final class PodFaults {

    static final String SCRIPT = "pod.sh";

    private static final int PORT = 5432;

    private final NodeScripts nodeScripts;
    private final List<PodServer> servers;
    private final PacketFilters filters;
    private final NodeLossFault node;

    PodFaults(NodeScripts nodeScripts, List<PodServer> servers, NodeAccess access, NodeLossFault node) {
        this.nodeScripts = nodeScripts;
        this.servers = servers;
        this.node = node;
        String who = servers.stream()
                .map(PodServer::pod)
                .map(pod -> pod.name() + "=" + pod.uid())
                .collect(Collectors.joining(","));
        this.filters = new PacketFilters(
                new PacketFilters.FilterPlace(
                        servers.getFirst().pod().node(),
                        nodeScripts.command(SCRIPT).with("filter", who),
                        PORT,
                        PORT,
                        member -> pod(member).address()),
                () -> access.shell(servers.getFirst().pod().node()));
    }

    /** Returns the scripts for a fault. */
    FaultScripts scripts(ResolvedFault fault) {
        Member member = fault.member();
        return switch (fault) {
            case ResolvedFault.Kill _ -> scripts(member, "kill", "is-down", "rejoin", "is-healthy");
            case ResolvedFault.Terminate _ -> scripts(member, "terminate", "is-down", "rejoin", "is-healthy");
            case ResolvedFault.Pause _ -> scripts(member, "pause", "is-paused", "resume", "is-healthy");
            case ResolvedFault.ByHand _ ->
                new FaultScripts(
                        ShellCommand.of("true"),
                        ShellCommand.of("true"),
                        nodeScripts.command(SCRIPT).with("restore", pod(member).uid(), member.name()),
                        recovering(member, "answers"));
            case ResolvedFault.LoseData _ -> scripts(member, "lose", "lost", "rejoin-and-clean", "restored");
            case ResolvedFault.Impair impair -> thenRejoin(member, filters.impair(impair, others(member)));
            case ResolvedFault.Cut cut -> thenRejoin(member, filters.cut(cut));
            case ResolvedFault.LoseNode _ -> node.lose(member, others(member));
            case ResolvedFault.PartNode _ -> thenRejoin(member, node.part(member, others(member)));
            case ResolvedFault.Configure configure -> configure(configure);
            case ResolvedFault.Reboot _,
                    ResolvedFault.KillPod _,
                    ResolvedFault.Drain _,
                    ResolvedFault.PowerCut _,
                    ResolvedFault.FillDisk _,
                    ResolvedFault.LoseDisk _,
                    ResolvedFault.Switchover _,
                    ResolvedFault.FillQuota _,
                    ResolvedFault.SecondPrimary _,
                    ResolvedFault.Archive _,
                    ResolvedFault.ClockJump _ -> throw ServerSupport.POD.refusal(fault);
        };
    }

    /** Returns the command for an action on a server. */
    ShellCommand script(ResolvedAction action) {
        Member member = action.member();
        return switch (action) {
            case ResolvedAction.Promote _ -> injecting(member, "promote");
            case ResolvedAction.Rejoin _ -> injecting(member, "rejoin");
            case ResolvedAction.Rebuild _ -> injecting(member, "rebuild");
            case ResolvedAction.CancelWaiting _ -> injecting(member, "cancel-waiting");
            case ResolvedAction.Replace _ ->
                throw new UserException(
                        KubernetesError.POSTGRES_HAS_NO_MEMBERS.with(member.name()),
                        "use the action rebuild in the drill");
            case ResolvedAction.Snapshot _,
                    ResolvedAction.Mark _,
                    ResolvedAction.DeleteRows _,
                    ResolvedAction.RestoreToMark _,
                    ResolvedAction.Recover _,
                    ResolvedAction.Restore _ -> throw ServerSite.noDisk(member);
        };
    }

    /** Returns the command that runs any verb of {@code server.sh} in the pod. */
    ShellCommand verb(Member member, String verb, String... arguments) {
        return injecting(member, verb).with(arguments);
    }

    RetainedData retainedData(Member member) {
        return new RetainedData(
                new Member(member.name(), member.node(), server(member).retainedServer()),
                since -> verb(member, "copies-since", since),
                copy -> verb(member, "serve-copy", copy),
                verb(member, "stop-serving-copy"));
    }

    private FaultScripts configure(ResolvedFault.Configure configure) {
        Member member = configure.member();
        String[] lines = configure.lines().toArray(String[]::new);
        return new FaultScripts(
                verb(member, "configure", lines),
                verb(member, "configured", lines),
                recovering(member, "unconfigure"),
                recovering(member, "is-unconfigured"));
    }

    private FaultScripts scripts(Member member, String inject, String verifyInjected, String recover, String clean) {
        return new FaultScripts(
                injecting(member, inject),
                injecting(member, verifyInjected),
                recovering(member, recover),
                recovering(member, clean));
    }

    private FaultScripts thenRejoin(Member member, FaultScripts filter) {
        return new FaultScripts(
                filter.inject(),
                filter.verifyInjected(),
                filter.recover().and(recovering(member, "rejoin")),
                filter.verifyRecovered().and(recovering(member, "is-healthy")));
    }

    private ShellCommand injecting(Member member, String verb) {
        return command("do", member, verb);
    }

    private ShellCommand recovering(Member member, String verb) {
        return command("undo", member, verb);
    }

    private ShellCommand command(String word, Member member, String verb) {
        return nodeScripts.command(SCRIPT).with(word, pod(member).uid(), member.name(), verb);
    }

    private List<Member> others(Member member) {
        return servers.stream()
                .map(PodServer::member)
                .filter(other -> !other.equals(member))
                .toList();
    }

    private ServerPod pod(Member member) {
        return server(member).pod();
    }

    private PodServer server(Member member) {
        return servers.stream()
                .filter(server -> server.pod().name().equals(member.name()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no pod " + member.name()));
    }
}
