package muster.sites.recovery;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.MachineCheck;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.recover.RecoveryEntry;
import muster.kubernetes.recover.ServerDiscovery;
import muster.kubernetes.ssh.SshAccess;
import muster.sites.SiteContext;
import muster.sites.error.SiteError;

/**
 * A K3s cluster that is not a site. The operator names its servers as in an ssh configuration, and everything else is
 * read from them. Its name consists of the sorted names of the servers.
 */
public final class UnregisteredCluster extends RecoverableCluster {

    private static final String SEPARATOR = ",";

    private final List<String> servers;
    private final Set<String> lost;
    private final Path configuration;

    /**
     * Creates the cluster without connecting yet.
     *
     * @param servers the names of all servers with etcd
     * @param lost the names of those that are permanently lost
     * @param configuration the ssh configuration
     * @throws UserException if a name is invalid or occurs twice
     */
    public UnregisteredCluster(SiteContext context, List<String> servers, Set<String> lost, Path configuration) {
        super(context, join(servers));
        this.servers = List.copyOf(servers);
        this.lost = Set.copyOf(lost);
        this.configuration = configuration.toAbsolutePath().normalize();
        for (String server : servers) {
            if (!SshAccess.isHost(server)) {
                throw UserException.usage(
                        SiteError.INVALID_HOST_NAME.with(server),
                        "use the names from the ssh configuration: --servers n1,n2,n3");
            }
            if (servers.indexOf(server) != servers.lastIndexOf(server)) {
                throw UserException.usage(
                        SiteError.SAME_SERVER_TWICE.with(server), "name each server once: --servers n1,n2,n3");
            }
        }
    }

    /**
     * Returns the command that recovers a cluster that is not a site.
     *
     * @param servers the names of its servers; empty if they are unknown
     */
    public static Suggestion suggestion(List<String> servers) {
        return servers.isEmpty()
                ? Suggestion.of("muster recover etcd --servers N1,N2,N3 --ssh CONFIG")
                : Suggestion.of("muster recover etcd --servers %s --ssh CONFIG", String.join(SEPARATOR, servers));
    }

    /** Returns the servers of a recovery, to release its lock; empty if its cluster is a site. */
    static Optional<Site> site(SiteContext context, RecoveryEntry.Started startEntry) {
        RecoveryEntry.SshCluster ssh = startEntry.ssh();
        if (ssh == null) {
            return Optional.empty();
        }
        UnregisteredCluster cluster = new UnregisteredCluster(
                context, List.of(startEntry.site().split(SEPARATOR)), Set.of(), Path.of(ssh.configuration()));
        return Optional.of(cluster.lockable(startEntry.servers(), cluster.nodeAccess()));
    }

    /** Returns the command that continues a recovery, whether its cluster is a site or not. */
    static ShellCommand command(RecoveryEntry.Started startEntry) {
        RecoveryEntry.SshCluster ssh = startEntry.ssh();
        return ssh == null
                ? ShellCommand.of("muster", "recover", "etcd", "--site", startEntry.site())
                : command(startEntry.site(), ssh.configuration());
    }

    private static ShellCommand command(String name, String configuration) {
        return ShellCommand.of("muster", "recover", "etcd", "--servers", name, "--ssh", configuration);
    }

    /** Accepts the servers in any order. */
    @Override
    public boolean isNamed(String typed) {
        return name().equals(join(List.of(typed.split(SEPARATOR))));
    }

    private static String join(List<String> servers) {
        return String.join(SEPARATOR, servers.stream().sorted().toList());
    }

    @Override
    public ShellCommand command() {
        return command(name(), configuration.toString());
    }

    /** No API server can tell which machine a name belongs to. The discovery compares the servers with each other. */
    @Override
    public NodeAccess nodeAccess() {
        return new SshAccess(configuration, context().state().connections(), MachineCheck.ANY);
    }

    @Override
    public ServerDiscovery.DiscoveredCluster servers(NodeAccess access) throws InterruptedException {
        return new ServerDiscovery(access).find(servers, lost);
    }

    @Override
    public RecoveryEntry.SshCluster ssh(ServerDiscovery.DiscoveredCluster discovered) {
        return new RecoveryEntry.SshCluster(configuration.toString(), discovered.authority());
    }

    @Override
    public void requireSame(RecoveryEntry.Started startEntry, NodeAccess access) throws InterruptedException {
        new ServerDiscovery(access)
                .requireSame(
                        startEntry.servers(),
                        Objects.requireNonNull(startEntry.ssh()).authority());
    }

    @Override
    String id() {
        return name();
    }
}
