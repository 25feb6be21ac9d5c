package muster.kubernetes.site;

import java.util.ArrayList;
import java.util.List;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;

/** Builds the scripts that fill the space quota of etcd in a K3s cluster. */
final class QuotaFullFault {

    private static final String SCRIPT = "k3s-quota.sh";

    private final NodeScripts nodeScripts;
    private final List<SiteServer> servers;
    private final NodeAccess access;

    QuotaFullFault(NodeScripts nodeScripts, List<SiteServer> servers, NodeAccess access) {
        this.nodeScripts = nodeScripts;
        this.servers = servers;
        this.access = access;
    }

    /**
     * Returns the scripts for the full quota.
     *
     * @throws UserException if the node lacks a required program, or if the quota is too big to fill within seconds
     */
    FaultScripts fill(SiteServer server) {
        requireFillable(server);
        return new FaultScripts(
                command("fill", server),
                command("full", server),
                command("free", server),
                command("has-space", server));
    }

    private void requireFillable(SiteServer server) {
        Shell.Result result = NodePrecheck.ask(
                access,
                server.node(),
                ShellCommand.resource(NodeScripts.class, SCRIPT).with(arguments("check", server)));
        if (!result.ok()) {
            throw new UserException(
                    KubernetesError.QUOTA_CHECK_FAILED.with(result.describe()),
                    "install curl on every server, and for the drill give every server --etcd-arg=quota-backend-bytes=104857600 (100 MiB; K3s's own is 2 GiB)");
        }
    }

    private ShellCommand command(String verb, SiteServer server) {
        return nodeScripts.command(SCRIPT).with(arguments(verb, server));
    }

    private List<String> arguments(String verb, SiteServer server) {
        List<String> arguments = new ArrayList<>(List.of(verb, server.node(), server.data()));
        servers.stream()
                .filter(other -> !other.equals(server))
                .map(SiteServer::address)
                .forEach(arguments::add);
        return arguments;
    }
}
