package muster.kubernetes.site;

import java.util.List;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;

/**
 * Builds the scripts that fill the disk of a K3s server's database. Only supported if the database has a file
 * system of its own.
 */
final class DiskFullFault {

    private static final String SCRIPT = "k3s-disk.sh";

    private final NodeScripts nodeScripts;
    private final NodeAccess access;

    DiskFullFault(NodeScripts nodeScripts, NodeAccess access) {
        this.nodeScripts = nodeScripts;
        this.access = access;
    }

    /**
     * Returns the scripts for the full disk.
     *
     * @throws UserException if the database shares its file system, or if that file system is too big to fill
     *     within seconds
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
                    KubernetesError.DISK_CHECK_FAILED.with(result.describe()),
                    "fill etcd's quota instead: muster run etcd-quota-full --site NAME");
        }
    }

    private ShellCommand command(String verb, SiteServer server) {
        return nodeScripts.command(SCRIPT).with(arguments(verb, server));
    }

    private static List<String> arguments(String verb, SiteServer server) {
        return List.of(verb, server.node(), server.address(), server.data());
    }
}
