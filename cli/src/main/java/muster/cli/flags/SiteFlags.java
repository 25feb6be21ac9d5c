package muster.cli.flags;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.context.TypedArguments;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.Kubeconfig;
import muster.sites.K3sCluster;
import muster.sites.registry.SiteEntry;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that select a site, or a K3s cluster from a kubeconfig. They have the same names as in kubectl. */
public final class SiteFlags {

    @Option(
            names = "--site",
            paramLabel = "NAME",
            description = "Site to use instead of the lab (see: muster site list).")
    private List<String> sites = new ArrayList<>();

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "kubeconfig file of a K3s cluster that is not a site.")
    private @Nullable Path kubeconfig;

    @Option(names = "--context", paramLabel = "NAME", description = "Context in the kubeconfig file.")
    private @Nullable String context;

    @Option(
            names = "--ssh",
            paramLabel = "CONFIG",
            description = "SSH client configuration for read access to its servers.")
    private @Nullable Path ssh;

    @Option(names = "--agent", description = "Read from its servers through the node agent (k8s-manifests/node-agent).")
    private boolean agent;

    public boolean given() {
        return !sites.isEmpty() || kubeconfig != null || context != null || ssh != null || agent;
    }

    /** Returns the flags of each selected site, for commands that accept several. */
    public List<SiteFlags> each() {
        if (sites.size() < 2) {
            return List.of(this);
        }
        return sites.stream()
                .distinct()
                .map(name -> {
                    SiteFlags one = new SiteFlags();
                    one.sites.add(name);
                    one.kubeconfig = kubeconfig;
                    one.context = context;
                    one.ssh = ssh;
                    one.agent = agent;
                    return one;
                })
                .toList();
    }

    /** Returns the name of the first of several selected sites. */
    public String first() {
        return sites.getFirst();
    }

    /** Returns the selected site; null if there is none. */
    @Nullable
    String site(CliContext cli) {
        if (sites.size() > 1) {
            throw UserException.usage(
                    CliError.ONE_SITE_ONLY.with(),
                    cli.typed().with("--site", first()).suggestion());
        }
        return sites.isEmpty() ? null : sites.getFirst();
    }

    public K3sCluster place(CliContext cli) {
        String site = site(cli);
        if (site != null) {
            if (kubeconfig != null || context != null || ssh != null || agent) {
                throw UserException.usage(
                        CliError.SITE_WITH_CLUSTER_FLAGS.with(), Suggestion.of("muster site show %s", site));
            }
            return K3sCluster.of(cli.sites().registry().find(site));
        }
        requireOneAccess(ssh, agent, cli.typed());
        Kubeconfig read =
                Kubeconfig.read(kubeconfig == null ? defaultKubeconfig(cli.environment()) : kubeconfig, context);
        return new K3sCluster(read.context(), read, ssh, agent, false);
    }

    /** Returns the selected site if it consists of plain hosts. */
    public Optional<SiteEntry> hosts(CliContext cli) {
        String site = site(cli);
        if (site == null || kubeconfig != null || context != null || ssh != null || agent) {
            return Optional.empty();
        }
        return Optional.of(cli.sites().registry().find(site)).filter(entry -> entry.hosts() != null);
    }

    /**
     * Requires at most one kind of node access.
     *
     * @throws UserException if both kinds of node access are given
     */
    public static void requireOneAccess(@Nullable Path ssh, boolean agent, TypedArguments typed) {
        if (ssh != null && agent) {
            throw UserException.usage(
                    CliError.SSH_WITH_AGENT.with(),
                    typed.withoutSwitch("--agent").suggestion());
        }
    }

    /** Returns the kubeconfig that kubectl would use. If {@code KUBECONFIG} lists several files, this is the first. */
    static Path defaultKubeconfig(Map<String, String> environment) {
        String named = environment.getOrDefault("KUBECONFIG", "");
        return named.isEmpty()
                ? Path.of(environment.getOrDefault("HOME", "."), ".kube", "config")
                : Path.of(named.split(File.pathSeparator, -1)[0]);
    }
}
