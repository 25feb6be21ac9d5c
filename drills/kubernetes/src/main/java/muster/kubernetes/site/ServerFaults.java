package muster.kubernetes.site;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.fault.FaultSupport;
import muster.engine.fault.PacketFilters;
import muster.engine.member.Member;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.settings.ServerLayout;
import muster.kubernetes.status.ServerFitness;

/** Builds the scripts for each fault on a server of a site. */
final class ServerFaults {

    private static final List<String> WITHOUT_ETCD = List.of("kill", "stop", "pause", "reboot", "power-cut");
    private static final List<String> ON_ANY_NODE = List.of("node-loss", "pod-kill", "drain");
    private static final List<String> SIGNALS = List.of("kill", "pause", "lose-data", "lose-disk", "disk-full");
    private static final List<String> ON_DATA = List.of("lose-data", "lose-disk", "disk-full");

    private final ServerUnit unit;
    private final NodeScripts nodeScripts;
    private final List<SiteServer> servers;
    private final PacketFilters filters;
    private final NoSpaceFaults noSpace;
    private final DataLossFault member;
    private final QuorumLossFault recovery;
    private final NodeLossFault nodeLoss;
    private final NodeAccess access;

    ServerFaults(
            String site,
            ServerUnit unit,
            NodeScripts nodeScripts,
            List<SiteServer> servers,
            NodeAccess access,
            Path recoveries) {
        this.unit = unit;
        this.access = access;
        this.nodeLoss = new NodeLossFault(nodeScripts, servers, access);
        this.nodeScripts = nodeScripts;
        this.servers = servers;
        this.filters = new PacketFilters(
                new PacketFilters.FilterPlace(
                        site, nodeScripts.command("filter.sh"), unit.peers(), unit.clients(), this::address),
                () -> access.shell(servers.getFirst().node()));
        this.noSpace = new NoSpaceFaults(nodeScripts, servers, access);
        this.member = new DataLossFault(nodeScripts, servers, access);
        this.recovery = new QuorumLossFault(site, nodeScripts, servers, access, recoveries);
    }

    /** Returns the name of the servers' systemd unit. */
    String unit() {
        return unit.name();
    }

    FaultScripts scripts(ResolvedFault fault) {
        Member member = fault.member();
        FaultSupport support = switch (unit.kind()) {
            case K3S, K3S_WITHOUT_ETCD -> ServerSupport.K3S_SERVER;
            case ETCD -> ServerSupport.HOST_ETCD;
        };
        if (!support.faults().contains(fault.id())) {
            throw support.refusal(fault);
        }
        if (!ON_ANY_NODE.contains(fault.id())) {
            requirePossible(fault);
        }
        return switch (fault) {
            case ResolvedFault.Kill _ -> scripts(member, "kill", "is-down", "start", "runs");
            case ResolvedFault.Terminate _ -> scripts(member, "terminate", "is-down", "start", "runs");
            case ResolvedFault.Pause _ -> scripts(member, "pause", "is-paused", "resume", "answers");
            case ResolvedFault.ByHand _ ->
                new FaultScripts(
                        ShellCommand.of("true"),
                        ShellCommand.of("true"),
                        command("restore", member),
                        command("answers", member));
            case ResolvedFault.Reboot _ -> newBoot(member, "reboot", "rebooted");
            case ResolvedFault.Impair impair -> {
                requireClientsComeIn(impair);
                yield answering(member, filters.impair(impair, others(member)));
            }
            case ResolvedFault.Cut cut -> answering(member, filters.cut(cut));
            case ResolvedFault.FillQuota _ -> noSpace.fillQuota(server(member));
            case ResolvedFault.FillDisk _ -> noSpace.fillDisk(server(member));
            case ResolvedFault.LoseData _ -> this.member.lose(server(member));
            case ResolvedFault.LoseDisk _ -> recovery.lose(member);
            case ResolvedFault.PowerCut _ -> newBoot(member, "unplug", "unplugged");
            case ResolvedFault.LoseNode _ -> nodeLoss.lose(member, List.of());
            case ResolvedFault.Drain _ -> cordon(member);
            // The API deletes the pod. Its node only admits the fault, so that a halt or another drill prevents it.
            case ResolvedFault.KillPod _ ->
                new FaultScripts(
                        ShellCommand.of("echo", "the API deletes the pod " + member.name()),
                        ShellCommand.of("echo", "on " + member.node()),
                        ShellCommand.of("true"),
                        ShellCommand.of("echo", "nothing to revert"));
            case ResolvedFault.PartNode _,
                    ResolvedFault.Switchover _,
                    ResolvedFault.Configure _,
                    ResolvedFault.SecondPrimary _,
                    ResolvedFault.Archive _,
                    ResolvedFault.ClockJump _ -> throw support.refusal(fault);
        };
    }

    /** A node that has booted again heals itself and deletes its record, so the verification gets the earlier boot id from here. */
    private FaultScripts newBoot(Member member, String inject, String verify) {
        Shell.Result boot =
                NodePrecheck.ask(access, member.node(), ShellCommand.of("cat", "/proc/sys/kernel/random/boot_id"));
        if (!boot.ok()) {
            throw NodePrecheck.refusal(boot);
        }
        return new FaultScripts(
                command(inject, member),
                command(verify, member).with(boot.out().strip()),
                command("return", member),
                command("returned", member));
    }

    private FaultScripts cordon(Member member) {
        ServerLayout layout = servers.stream()
                .filter(server -> server.node().equals(member.node()))
                .findFirst()
                .map(SiteServer::layout)
                .orElse(ServerLayout.USUAL);
        List<String> node = List.of(member.node(), layout.program(), layout.data());
        Shell.Result able = NodePrecheck.ask(
                access,
                member.node(),
                ShellCommand.resource(NodeScripts.class, "cordon.sh").with(node).with("check"));
        if (!able.ok()) {
            throw NodePrecheck.refusal(able);
        }
        ShellCommand script = nodeScripts.command("cordon.sh").with(node);
        return new FaultScripts(
                script.with("cordon"), script.with("cordoned"), script.with("uncordon"), script.with("uncordoned"));
    }

    private void requirePossible(ResolvedFault fault) {
        SiteServer server = server(fault.member());
        if (unit.kind() == ServerUnit.Kind.K3S_WITHOUT_ETCD && !WITHOUT_ETCD.contains(fault.id())) {
            throw ServerSite.unsupported("%s has no embedded etcd, and supports only %s"
                    .formatted(server.node(), String.join(", ", WITHOUT_ETCD)));
        }
        boolean needsPeers = fault instanceof ResolvedFault.Cut
                || (fault instanceof ResolvedFault.Impair impair && impair.from() != CutScope.CLIENTS);
        if (needsPeers && servers.size() == 1) {
            throw ServerSite.unsupported(
                    "%s is the only server: it has no peers for %s".formatted(server.node(), fault.id()));
        }
        if (SIGNALS.contains(fault.id())) {
            server.fitness().ifPresent(ServerFitness::requireMainProcess);
        }
        if (ON_DATA.contains(fault.id())) {
            server.fitness().ifPresent(ServerFitness::requireKnownSettings);
        }
    }

    /** Returns the command that replaces a member with lost data by an empty one. */
    ShellCommand replace(Member lost) {
        return member.replace(server(lost));
    }

    /** Returns the command that saves an etcd snapshot on a server. */
    ShellCommand snapshot(Member member) {
        requireK3s(member);
        return recovery.snapshot(server(member));
    }

    /** Returns the procedure for an action that involves several nodes; empty if the action involves only one. */
    Optional<Procedure> procedure(ResolvedAction action) {
        Optional<Procedure> procedure = recovery.procedure(action);
        procedure.ifPresent(_ -> requireK3s(action.member()));
        return procedure;
    }

    private void requireClientsComeIn(ResolvedFault.Impair impair) {
        if (impair.from() != CutScope.PEERS && server(impair.member()).tunnelled()) {
            throw ServerSite.unsupported(
                    "%s: its clients connect through a tunnel on its own host, which a packet filter cannot block: choose its peers"
                            .formatted(impair.member().name()));
        }
    }

    private void requireK3s(Member member) {
        if (unit.kind() == ServerUnit.Kind.K3S_WITHOUT_ETCD) {
            throw ServerSite.unsupported("%s has no embedded etcd to save or restore".formatted(member.name()));
        }
        if (unit.kind() != ServerUnit.Kind.K3S) {
            throw ServerSite.noDisk(member);
        }
    }

    private FaultScripts answering(Member member, FaultScripts filter) {
        return new FaultScripts(
                filter.inject()
                        .and(ShellCommand.of(
                                "echo",
                                "loopback traffic is not filtered: processes on this node still reach its etcd")),
                filter.verifyInjected(),
                filter.recover(),
                command("answers", member).and(filter.verifyRecovered()));
    }

    private FaultScripts scripts(Member member, String inject, String verifyInjected, String recover, String clean) {
        return new FaultScripts(
                command(inject, member),
                command(verifyInjected, member),
                command(recover, member),
                command(clean, member));
    }

    private ShellCommand command(String verb, Member member) {
        return unit.command(nodeScripts, verb, server(member));
    }

    private List<Member> others(Member member) {
        return servers.stream()
                .map(SiteServer::member)
                .filter(other -> !other.equals(member))
                .toList();
    }

    private String address(Member member) {
        return server(member).address();
    }

    private SiteServer server(Member member) {
        return servers.stream()
                .filter(server -> server.node().equals(member.node()))
                .findFirst()
                .orElseThrow(() -> ServerSite.unsupported("%s is no server, and supports only %s"
                        .formatted(member.node(), String.join(", ", ON_ANY_NODE))));
    }
}
