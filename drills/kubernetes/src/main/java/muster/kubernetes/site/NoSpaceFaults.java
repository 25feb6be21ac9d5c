package muster.kubernetes.site;

import com.google.errorprone.annotations.CompileTimeConstant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;

/** Builds the scripts that leave the etcd of a K3s server without space: on its disk, or in its quota. */
final class NoSpaceFaults {

    private final NodeScripts nodeScripts;
    private final List<SiteServer> servers;
    private final NodeAccess access;

    NoSpaceFaults(NodeScripts nodeScripts, List<SiteServer> servers, NodeAccess access) {
        this.nodeScripts = nodeScripts;
        this.servers = servers;
        this.access = access;
    }

    /**
     * Returns the scripts for a full disk.
     *
     * @throws UserException if the database shares its file system, or if that is too big to fill within seconds
     */
    FaultScripts fillDisk(SiteServer server) {
        return scripts(
                "k3s-disk.sh",
                server,
                List.of(server.address(), server.data()),
                reason -> new UserException(
                        KubernetesError.DISK_CHECK_FAILED.with(reason),
                        "fill etcd's quota instead: muster run etcd-quota-full --site NAME"));
    }

    /**
     * Returns the scripts for a full quota.
     *
     * @throws UserException if the node lacks a required program, or if the quota is too big to fill within seconds
     */
    FaultScripts fillQuota(SiteServer server) {
        List<String> arguments = new ArrayList<>(List.of(server.data()));
        servers.stream()
                .filter(other -> !other.equals(server))
                .map(SiteServer::address)
                .forEach(arguments::add);
        return scripts(
                "k3s-quota.sh",
                server,
                arguments,
                reason -> new UserException(
                        KubernetesError.QUOTA_CHECK_FAILED.with(reason),
                        "install curl on every server, and for the drill give every server --etcd-arg=quota-backend-bytes=104857600 (100 MiB; K3s's own is 2 GiB)"));
    }

    private FaultScripts scripts(
            @CompileTimeConstant String script,
            SiteServer server,
            List<String> arguments,
            Function<String, UserException> refusal) {
        // The check runs before Muster's scripts are on the node.
        ShellCommand check = ShellCommand.resource(NodeScripts.class, script)
                .with("check", server.node())
                .with(arguments);
        Shell.Result result = NodePrecheck.ask(access, server.node(), check);
        if (!result.ok()) {
            throw refusal.apply(result.describe());
        }
        Function<String, ShellCommand> command =
                verb -> nodeScripts.command(script).with(verb, server.node()).with(arguments);
        return new FaultScripts(
                command.apply("fill"), command.apply("full"), command.apply("free"), command.apply("has-space"));
    }
}
