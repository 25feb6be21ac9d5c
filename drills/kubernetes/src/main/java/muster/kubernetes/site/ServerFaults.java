package muster.kubernetes.site;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.command.ShellCommand;
import muster.engine.fault.PacketFilters;
import muster.engine.history.Member;
import muster.kubernetes.NodeAccess;

/** Builds the scripts for each fault on a server of a site. */
final class ServerFaults {

    private final ServerUnit unit;
    private final NodeScripts nodeScripts;
    private final List<SiteServer> servers;
    private final PacketFilters filters;
    private final QuotaFullFault quota;
    private final DiskFullFault disk;
    private final DataLossFault member;
    private final QuorumLossFault recovery;

    ServerFaults(
            String site,
            ServerUnit unit,
            NodeScripts nodeScripts,
            List<SiteServer> servers,
            NodeAccess access,
            Path recoveries) {
        this.unit = unit;
        this.nodeScripts = nodeScripts;
        this.servers = servers;
        this.filters = new PacketFilters(
                new PacketFilters.FilterPlace(
                        site, nodeScripts.command("filter.sh"), unit.peers(), unit.clients(), this::address),
                () -> access.shell(servers.getFirst().node()));
        this.quota = new QuotaFullFault(nodeScripts, servers, access);
        this.disk = new DiskFullFault(nodeScripts, access);
        this.member = new DataLossFault(nodeScripts, servers, access);
        this.recovery = new QuorumLossFault(site, nodeScripts, servers, access, recoveries);
    }

    /** Returns the name of the servers' systemd unit. */
    String unit() {
        return unit.name();
    }

    /** Returns the fault's id, as in a drill. */
    static String id(ResolvedFault fault) {
        return switch (fault) {
            // A person who stops a server by hand needs the permission to kill it.
            case ResolvedFault.Kill _, ResolvedFault.ByHand _ -> "kill";
            case ResolvedFault.Terminate _ -> "stop";
            case ResolvedFault.Pause _ -> "pause";
            case ResolvedFault.Impair impair -> impair.impairment().id();
            case ResolvedFault.Cut _ -> "cut";
            case ResolvedFault.FillQuota _ -> "quota-full";
            case ResolvedFault.FillDisk _ -> "disk-full";
            case ResolvedFault.Configure _ -> "settings";
            case ResolvedFault.ClockJump _ -> "clock-jump";
            case ResolvedFault.LoseData _ -> "lose-data";
            case ResolvedFault.LoseDisk _ -> "lose-disk";
            case ResolvedFault.Reboot _ -> "reboot";
            case ResolvedFault.PowerCut _ -> "power-cut";
            case ResolvedFault.LoseNode _ -> "node-loss";
            case ResolvedFault.PartNode _ -> "node-partition";
            case ResolvedFault.Switchover _ -> "switchover";
        };
    }

    FaultScripts scripts(ResolvedFault fault) {
        Member member = fault.member();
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
            case ResolvedFault.Reboot _ -> scripts(member, "reboot", "rebooted", "return", "returned");
            case ResolvedFault.Impair impair -> {
                requireClientsComeIn(impair);
                yield answering(member, filters.impair(impair, others(member)));
            }
            case ResolvedFault.Cut cut -> answering(member, filters.cut(cut));
            case ResolvedFault.FillQuota _ -> fillQuota(member);
            case ResolvedFault.FillDisk _ -> fillDisk(member);
            case ResolvedFault.LoseData _ -> loseData(member);
            case ResolvedFault.LoseDisk _ -> {
                requireK3s(member);
                yield recovery.lose(member);
            }
            case ResolvedFault.PowerCut _ -> scripts(member, "unplug", "unplugged", "return", "returned");
            case ResolvedFault.LoseNode _, ResolvedFault.PartNode _ ->
                throw ServerSite.unable(
                        "%s: %s targets the node of a PostgreSQL pod; for a server alone, use kill, isolate or power-cut"
                                .formatted(member.name(), id(fault)));
            case ResolvedFault.Switchover _ ->
                throw ServerSite.unable(
                        "%s: switchover works only with PostgreSQL in pods; etcd moves its leadership itself"
                                .formatted(member.name()));
            case ResolvedFault.Configure _ ->
                throw ServerSite.unable("%s: etcd cannot change its settings while it runs".formatted(member.name()));
            case ResolvedFault.ClockJump _ ->
                throw ServerSite.unable(
                        "%s: %s is a Go program, which asks the kernel for the time: only the whole node's clock could be moved"
                                .formatted(member.name(), unit.name()));
        };
    }

    private FaultScripts fillQuota(Member member) {
        return switch (unit.kind()) {
            case K3S -> quota.fill(server(member));
            case ETCD ->
                throw ServerSite.unable(
                        "%s: quota-full is supported only on K3s servers and in the lab".formatted(member.name()));
        };
    }

    private FaultScripts fillDisk(Member member) {
        return switch (unit.kind()) {
            case K3S -> disk.fill(server(member));
            case ETCD ->
                throw ServerSite.unable(
                        "%s: other data may share the disk of its database, and would run out of space too"
                                .formatted(member.name()));
        };
    }

    private FaultScripts loseData(Member member) {
        return switch (unit.kind()) {
            case K3S -> this.member.lose(server(member));
            case ETCD ->
                throw ServerSite.unable(
                        "%s: taking a server's data away is supported only on K3s servers and in the lab"
                                .formatted(member.name()));
        };
    }

    /** Returns the command that replaces a member with lost data by an empty one. */
    ShellCommand replace(Member lost) {
        return member.replace(server(lost));
    }

    /** Returns the command that saves an etcd snapshot on a server. */
    ShellCommand snapshot(Member member) {
        requireK3s(member);
        return recovery.snapshot(member);
    }

    /** Returns the procedure for an action that involves several nodes; empty if the action involves only one. */
    Optional<Procedure> procedure(ResolvedAction action) {
        Optional<Procedure> procedure = recovery.procedure(action);
        procedure.ifPresent(_ -> requireK3s(action.member()));
        return procedure;
    }

    private void requireClientsComeIn(ResolvedFault.Impair impair) {
        if (impair.from() != CutScope.PEERS && server(impair.member()).tunnelled()) {
            throw ServerSite.unable(
                    "%s: its clients come through a tunnel to its own host, whose packets no filter sees: choose its peers"
                            .formatted(impair.member().name()));
        }
    }

    private void requireK3s(Member member) {
        if (unit.kind() != ServerUnit.Kind.K3S) {
            throw ServerSite.noDisk(member);
        }
    }

    private FaultScripts answering(Member member, FaultScripts filter) {
        return new FaultScripts(
                filter.inject()
                        .and(ShellCommand.of(
                                "echo", "the loopback is left alone: what runs on this node still reaches its etcd")),
                filter.verifyInjected(),
                filter.recover(),
                command("answers", member).and(filter.verifyRecovered()));
    }

    private FaultScripts scripts(Member member, String inject, String verifyInjected, String heal, String clean) {
        return new FaultScripts(
                command(inject, member),
                command(verifyInjected, member),
                command(heal, member),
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
                .orElseThrow(() -> new IllegalArgumentException("no server " + member.node()));
    }
}
