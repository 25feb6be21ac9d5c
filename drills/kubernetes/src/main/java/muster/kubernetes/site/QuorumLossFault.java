package muster.kubernetes.site;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.recover.QuorumRecoveryAction;
import muster.kubernetes.recover.RecoverableServer;
import muster.kubernetes.status.ServerFitness;

/**
 * Builds the scripts that take the disks of K3s servers away, and the procedure that rebuilds their cluster from
 * one remaining server.
 */
final class QuorumLossFault {

    private static final String DISK = "lost-disk.sh";
    private static final String STEPS = "recover.sh";

    private final NodeScripts nodeScripts;
    private final List<SiteServer> servers;
    private final QuorumRecoveryAction.Context recoveryContext;

    /**
     * Creates the fault.
     *
     * @param recoveries the local folder with the records of all etcd recoveries
     */
    QuorumLossFault(
            String site, NodeScripts nodeScripts, List<SiteServer> servers, NodeAccess access, Path recoveries) {
        this.nodeScripts = nodeScripts;
        this.servers = servers;
        this.recoveryContext = new QuorumRecoveryAction.Context(
                site, servers.stream().map(SiteServer::recoverable).toList(), access, recoveries);
    }

    /**
     * Returns the scripts for the loss of one server's disk.
     *
     * @throws UserException if the server's data cannot be moved away
     */
    FaultScripts lose(Member member) {
        Shell.Result result = NodePrecheck.ask(
                recoveryContext.access(),
                member.node(),
                ShellCommand.resource(NodeScripts.class, DISK).with(arguments("check", member)));
        if (!result.ok()) {
            throw NodePrecheck.refusal(result);
        }
        return new FaultScripts(
                command("lose", member),
                command("lost", member),
                command("restore", member),
                command("is-clean", member));
    }

    /** Returns the command that saves an etcd snapshot on a server. */
    ShellCommand snapshot(SiteServer server) {
        server.fitness().ifPresent(ServerFitness::requireKnownSettings);
        return nodeScripts
                .command(STEPS)
                .with(
                        "snapshot",
                        server.node(),
                        server.data(),
                        "none",
                        server.layout().snapshots())
                .with(server.layout().saveSnapshot());
    }

    /**
     * Returns the recovery procedure for an action; empty if the action is not a recovery.
     *
     * @throws UserException if the cluster has fewer than three servers, or an even number of them, or if one could not be reset or join again
     */
    Optional<Procedure> procedure(ResolvedAction action) {
        return switch (action) {
            case ResolvedAction.Recover recover -> Optional.of(rebuilt(recover.member(), false));
            case ResolvedAction.Restore restore -> Optional.of(rebuilt(restore.member(), true));
            case ResolvedAction.Snapshot _,
                    ResolvedAction.Mark _,
                    ResolvedAction.DeleteRows _,
                    ResolvedAction.RestoreToMark _,
                    ResolvedAction.Promote _,
                    ResolvedAction.Rejoin _,
                    ResolvedAction.Rebuild _,
                    ResolvedAction.Replace _,
                    ResolvedAction.CancelWaiting _ -> Optional.empty();
        };
    }

    private Procedure rebuilt(Member spared, boolean restores) {
        if (servers.size() < 3 || servers.size() % 2 == 0) {
            throw new UserException(
                    KubernetesError.TOO_FEW_SERVERS.with(recoveryContext.site(), servers.size()),
                    "choose another drill: muster drills");
        }
        // The survivor is known only when the fault has struck. A server that can join can also be reset.
        servers.forEach(server -> server.fitness().ifPresent(ServerFitness::requireJoin));
        return new QuorumRecoveryAction(recoveryContext, server(spared), restores);
    }

    private RecoverableServer server(Member member) {
        return recoveryContext.servers().stream()
                .filter(server -> server.node().equals(member.node()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no server " + member.node()));
    }

    private ShellCommand command(String verb, Member member) {
        return nodeScripts.command(DISK).with(arguments(verb, member));
    }

    private List<String> arguments(String verb, Member member) {
        RecoverableServer server = server(member);
        return List.of(verb, server.node(), server.address(), server.data());
    }
}
