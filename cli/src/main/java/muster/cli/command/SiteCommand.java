package muster.cli.command;

import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.context.Terminal;
import muster.cli.flags.HostFlags;
import muster.cli.flags.OutputFlags;
import muster.cli.flags.SiteFlags;
import muster.cli.screen.SiteListScreen;
import muster.engine.command.Suggestion;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.status.KnownNode;
import muster.sites.SiteContext;
import muster.sites.SiteDrills;
import muster.sites.cleanup.SiteRemoval;
import muster.sites.doctor.AddedSite;
import muster.sites.doctor.HostRegistration;
import muster.sites.doctor.K3sRegistration;
import muster.sites.registry.PlainHosts;
import muster.sites.registry.SiteEntry;
import muster.sites.registry.SiteFaultPolicy;
import muster.sites.registry.SiteRegistry;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster site}. */
@Command(
        name = "site",
        description = "Manage sites: your own clusters, on K3s or plain hosts.",
        subcommands = {
            SiteCommand.Add.class,
            SiteCommand.Listing.class,
            SiteCommand.Show.class,
            SiteShellCommand.class,
            SiteProbeCommand.class,
            SiteCommand.Allow.class,
            SiteCommand.Deny.class,
            SiteCommand.Remove.class
        },
        footer = {
            "",
            "Drills run on a site only after muster site allow.",
            "",
            "  muster site add prod --kubeconfig ~/.kube/config --context prod \\",
            "      --ssh ~/.ssh/config          (or --agent, see k8s-manifests)",
            "  muster site add old --etcd http://e1:2379,http://e2:2379,http://e3:2379 \\",
            "      --postgres postgresql://db1/app,postgresql://db2/app --ssh ~/.ssh/config",
            "  muster status --site prod",
            "  muster site shell prod n1",
            "  muster site allow prod --nodes n2,n3 --faults kill,stop --hours 09:00-17:00",
            "  muster site deny prod"
        })
public final class SiteCommand extends MusterCommand {

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() {
        return list(context(), format);
    }

    /** {@code muster site add NAME}. */
    @Command(
            name = "add",
            description = "Add a cluster as a site. Does not change the cluster.",
            footer = {
                "",
                "  muster site add prod --kubeconfig ~/.kube/config --context prod \\",
                "      --ssh ~/.ssh/config",
                "  muster site add old --etcd http://e1:2379,http://e2:2379,http://e3:2379 \\",
                "      --postgres postgresql://db1/app,postgresql://db2/app --ssh ~/.ssh/config"
            })
    public static final class Add extends MusterCommand {

        @Parameters(paramLabel = "NAME", description = "New site name, such as prod.")
        private String name = "";

        @Option(names = "--kubeconfig", paramLabel = "FILE", description = "kubeconfig file of a K3s cluster.")
        private @Nullable Path kubeconfig;

        @Option(names = "--context", paramLabel = "NAME", description = "Context in the kubeconfig file.")
        private @Nullable String kubeContext;

        @Mixin
        private HostFlags hosts = new HostFlags();

        @Option(
                names = "--ssh",
                paramLabel = "CONFIG",
                description = "SSH client configuration for access to the nodes.")
        private @Nullable Path ssh;

        @Option(names = "--agent", description = "Access the nodes through the node agent (k8s-manifests/node-agent).")
        private boolean agent;

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() throws InterruptedException {
            SiteRegistry.requireName(name);
            if (SiteContext.K3S_LAB.equals(name)) {
                throw UserException.usage(
                        CliError.SITE_NAME_RESERVED.with(name),
                        "muster site add prod --kubeconfig FILE --context NAME");
            }
            if (sites().registry().has(name)) {
                throw UserException.usage(
                        CliError.SITE_EXISTS.with(name), Suggestion.of("muster site remove %s", name));
            }
            SiteFlags.requireOneAccess(ssh, agent, context().typed());
            @Nullable
            Path configuration = ssh == null ? null : ssh.toAbsolutePath().normalize();
            AddedSite added = hosts.given() ? addHosts(configuration) : addK3s(configuration);
            added.notices().forEach(notice -> notice("muster: " + notice));
            return show(context(), added.entry(), format);
        }

        private AddedSite addHosts(@Nullable Path configuration) throws InterruptedException {
            if (kubeconfig != null || kubeContext != null || agent) {
                throw UserException.usage(
                        CliError.CLUSTER_FLAGS_WITH_HOST_FLAGS.with(),
                        "use --kubeconfig and --context for a K3s cluster, --etcd and --postgres for plain hosts");
            }
            return new HostRegistration(sites()).add(name, hosts.hosts(context().environment()), configuration);
        }

        private AddedSite addK3s(@Nullable Path configuration) throws InterruptedException {
            if (kubeconfig == null || kubeContext == null) {
                throw UserException.usage(
                        CliError.SITE_WITHOUT_SERVERS.with(),
                        Suggestion.of("muster site add %s --kubeconfig FILE --context NAME", name));
            }
            Kubeconfig read = Kubeconfig.read(kubeconfig.toAbsolutePath().normalize(), kubeContext);
            return new K3sRegistration(sites()).add(name, read, configuration, agent);
        }
    }

    /** {@code muster site list}. */
    @Command(name = "list", description = "List the sites.")
    public static final class Listing extends MusterCommand {

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() {
            return list(context(), format);
        }
    }

    /** {@code muster site show NAME}. */
    @Command(name = "show", description = "Show the address, nodes and allowed faults of a site.")
    public static final class Show extends MusterCommand {

        @Parameters(paramLabel = "NAME", description = "Site name (see: muster site list).")
        private String name = "";

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() {
            return show(context(), sites().registry().find(name), format);
        }
    }

    /** {@code muster site remove NAME}. */
    @Command(name = "remove", description = "Remove a site from Muster. Does not change the cluster.")
    public static final class Remove extends MusterCommand {

        @Parameters(paramLabel = "NAME", description = "Site name (see: muster site list).")
        private String name = "";

        @Option(names = "--gone", description = "Discard open faults too: the servers no longer exist.")
        private boolean gone;

        @Override
        public Integer call() {
            SiteRemoval removal = new SiteRemoval(sites(), name);

            if (gone) {
                removal.forgetGone(context().command())
                        .forEach(text -> notice("closed: %s; %s no longer exists".formatted(text, name)));
            } else {
                removal.forget();
            }
            notice("Removed site %s.".formatted(name));
            return Exit.OK;
        }
    }

    /** {@code muster site allow NAME}. */
    @Command(
            name = "allow",
            description = "Allow drills on a site. Replaces earlier limits.",
            footer = {
                "",
                "  muster site allow prod",
                "  muster site allow prod --nodes n2,n3 --faults kill,stop --hours 09:00-17:00"
            })
    public static final class Allow extends MusterCommand {

        @Parameters(paramLabel = "NAME", description = "Site name (see: muster site list).")
        private String name = "";

        @Option(
                names = "--nodes",
                split = ",",
                paramLabel = "NODE",
                description = "Nodes on which drills may inject faults (default: all).")
        private List<String> nodes = new ArrayList<>();

        @Option(
                names = "--faults",
                split = ",",
                paramLabel = "FAULT",
                description = "Faults that drills may inject, such as kill, stop, isolate (default: all).")
        private List<String> faults = new ArrayList<>();

        @Option(
                names = "--hours",
                paramLabel = "HH:MM-HH:MM",
                description = "Hours when drills may run, in local time (default: any).")
        private @Nullable String hours;

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() {
            SiteEntry entry = sites().registry().find(name);
            requireNodes();
            requireHours();
            SiteDrills.requireFaults(entry, faults);
            @Nullable
            String zone = hours == null ? null : ZoneId.systemDefault().getId();
            SiteEntry allowed = entry.with(new SiteEntry.Allowance(nodes, faults, hours, zone));
            sites().registry().put(allowed);
            return show(context(), allowed, format);
        }

        private void requireNodes() {
            PlainHosts hosts = sites().registry().find(name).hosts();
            List<String> known = hosts == null
                    ? sites().registry().nodes(name).stream()
                            .map(KnownNode::name)
                            .toList()
                    : hosts.nodes();
            for (String node : nodes) {
                if (!known.contains(node)) {
                    throw UserException.usage(
                            CliError.UNKNOWN_NODE.with(name, node, String.join(", ", known)),
                            Suggestion.of("muster site show %s", name));
                }
            }
        }

        private void requireHours() {
            if (hours != null && !SiteFaultPolicy.isTimeRange(hours)) {
                throw UserException.usage(
                        CliError.INVALID_HOURS.with(hours),
                        context().typed().with("--hours", "09:00-17:00").suggestion());
            }
        }
    }

    /** {@code muster site deny NAME}. */
    @Command(name = "deny", description = "Forbid all drills on a site.")
    public static final class Deny extends MusterCommand {

        @Parameters(paramLabel = "NAME", description = "Site name (see: muster site list).")
        private String name = "";

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() {
            SiteEntry denied = sites().registry().find(name).with(null);
            sites().registry().put(denied);
            return show(context(), denied, format);
        }
    }

    private static int list(CliContext context, OutputFlags format) {
        Terminal terminal = context.terminal();
        List<SiteEntry> sites = context.sites().registry().all();
        format.print(terminal, sites, style -> new SiteListScreen(style).list(sites));
        return Exit.OK;
    }

    static int show(CliContext context, SiteEntry site, OutputFlags format) {
        Terminal terminal = context.terminal();
        SiteDetails details = new SiteDetails(site, context.sites().registry().nodes(site.name()));
        format.print(terminal, details, style -> new SiteListScreen(style).show(site, details.nodes()));
        return Exit.OK;
    }

    /**
     * The data that {@code muster site show} prints.
     *
     * @param site the site's configuration
     * @param nodes the last known nodes
     */
    record SiteDetails(SiteEntry site, List<KnownNode> nodes) {}
}
