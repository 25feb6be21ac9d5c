package muster.kubernetes.site;

import java.util.List;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.kubernetes.NodeAccess;

/**
 * Builds the scripts that delete the etcd data of a K3s server, and that add it to the cluster again as an empty
 * member.
 */
final class DataLossFault {

    private static final String SCRIPT = "k3s-member.sh";

    private final NodeScripts nodeScripts;
    private final List<SiteServer> servers;
    private final NodeAccess access;

    DataLossFault(NodeScripts nodeScripts, List<SiteServer> servers, NodeAccess access) {
        this.nodeScripts = nodeScripts;
        this.servers = servers;
        this.access = access;
    }

    /**
     * Returns the scripts for the data loss.
     *
     * @throws UserException if the server could not rejoin the cluster without its data
     */
    FaultScripts lose(SiteServer server) {
        requireJoins(server);
        return new FaultScripts(
                command("lose", server),
                command("lost", server),
                command("rejoin-and-clean", server),
                command("is-voter", server));
    }

    /** Returns the command that replaces the lost member by an empty one. */
    ShellCommand replace(SiteServer server) {
        return command("replace", server);
    }

    private void requireJoins(SiteServer server) {
        Shell.Result result = NodePrecheck.ask(
                access,
                server.node(),
                ShellCommand.resource(
                        NodeScripts.class, "can-rejoin.sh", server.node(), server.address(), server.data()));
        if (!result.ok()) {
            throw NodePrecheck.refusal(result);
        }
    }

    private ShellCommand command(String verb, SiteServer server) {
        return nodeScripts
                .command(SCRIPT)
                .with(verb, server.node(), server.address(), server.data())
                .with(servers.stream()
                        .filter(other -> !other.equals(server))
                        .map(SiteServer::address)
                        .toList());
    }
}
