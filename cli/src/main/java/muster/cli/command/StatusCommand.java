package muster.cli.command;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.catalog.DurationFormat;
import muster.cli.context.CliError;
import muster.cli.flags.ClusterSelection;
import muster.cli.flags.EndpointFlags;
import muster.cli.flags.ScrapeFlag;
import muster.cli.flags.ServerFlags;
import muster.cli.flags.SiteFlags;
import muster.cli.status.StatusFormat;
import muster.cli.status.StatusWatch;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.etcd.EtcdAccess;
import muster.kubernetes.pods.PodSet;
import muster.postgres.connection.TypedAddresses;
import muster.sites.registry.SiteEntry;
import muster.sites.status.StatusSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster status}. */
@Command(
        name = "status",
        description = "Show role, lag and health of every member. Read-only.",
        footer = {
            "",
            "Exit: 0 healthy, 1 degraded or worse, 2 healthy, but parts could not be",
            "checked, 3 no member answers.",
            "",
            "  muster status",
            "  muster status --watch",
            "  muster status --watch --serve-metrics 127.0.0.1:9464",
            "  muster status --site prod --site backup",
            "  PGUSER=app PGPASSWORD=... muster status --site prod --statefulset db/pg",
            "      also reads from the PostgreSQL servers of that cluster",
            "  muster status --kubeconfig k3s.yaml --context default --ssh ~/.ssh/config",
            "  muster status --endpoints https://10.0.0.1:2379,https://10.0.0.2:2379 \\",
            "      --cacert server-ca.crt --cert client.crt --key client.key",
            "  muster status --servers postgresql://10.0.0.1/app,postgresql://10.0.0.2/app",
            "  muster status --servers service=shop",
            "  muster status -o json"
        })
public final class StatusCommand extends MusterCommand {

    private static final Duration LONGEST = Duration.ofMinutes(1);

    @Mixin
    private EndpointFlags endpoints = new EndpointFlags();

    @Mixin
    private ServerFlags servers = new ServerFlags();

    @Mixin
    private SiteFlags site = new SiteFlags();

    @Option(
            names = "--statefulset",
            paramLabel = "NAMESPACE/NAME",
            description = "PostgreSQL cluster of the site that PGUSER and PGPASSWORD belong to.")
    private @Nullable String credentialsFor;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "text|wide|json",
            description = "Output format (default: text). wide adds IDs and addresses.")
    private StatusFormat format = StatusFormat.text;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long a member may take to answer (default: 1s).")
    private String timeout = "1s";

    @Option(
            names = {"-w", "--watch"},
            description = "Refresh every second until q or Ctrl-C.")
    private boolean watch;

    @Mixin
    private ScrapeFlag scrape = new ScrapeFlag();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (scrape.address() != null && !watch) {
            throw UserException.usage(
                    CliError.SERVE_METRICS_NEEDS_WATCH.with(), "muster status --watch --serve-metrics 127.0.0.1:9464");
        }
        Duration deadline = DurationFormat.parse(timeout)
                .filter(duration -> !duration.isZero() && duration.compareTo(LONGEST) <= 0)
                .orElseThrow(() ->
                        UserException.usage(CliError.INVALID_TIMEOUT.with(timeout), "muster status --timeout 3s"));
        List<StatusSource> sources = sources();
        try {
            return new StatusWatch(context(), format, sources, deadline, scrape.address()).show(watch);
        } finally {
            sources.forEach(StatusSource::close);
        }
    }

    private List<StatusSource> sources() throws IOException {
        Map<String, String> environment = context().environment();
        boolean etcd = endpoints.given(environment);
        boolean members = etcd || servers.given();
        if (site.given()) {
            if (members) {
                throw UserException.usage(CliError.SITE_WITH_ENDPOINTS.with(), "muster status --site NAME");
            }
            return siteSources();
        }
        if (credentialsFor != null) {
            throw UserException.usage(
                    CliError.STATEFULSET_NEEDS_SITE.with(),
                    context().typed().with("--site", "NAME").suggestion());
        }
        if (members) {
            return addresses(etcd, servers.given());
        }
        context().launcher().enterLab();
        List<String> variables = new ArrayList<>(new TypedAddresses(environment).namingVariables());
        boolean postgres = !variables.isEmpty();
        if (EndpointFlags.namedBy(environment)) {
            variables.add("ETCDCTL_ENDPOINTS");
        }
        if (!variables.isEmpty() && sites().lab().isEmpty() && sites().k3sLab().isEmpty()) {
            notice("No lab is up: asking the servers in %s.".formatted(String.join(" and ", variables)));
            return addresses(EndpointFlags.namedBy(environment), postgres);
        }
        ClusterSelection.requireLab(context(), ShellCommand.of("muster", "status"));
        return List.of(StatusSource.lab(sites()));
    }

    private List<StatusSource> addresses(boolean etcd, boolean postgres) throws IOException {
        Map<String, String> environment = context().environment();
        return List.of(StatusSource.addresses(
                sites(),
                etcd ? endpoints.members(environment) : List.of(),
                etcd ? endpoints.access(context()) : EtcdAccess.plaintext(),
                postgres ? servers.members(environment) : List.of()));
    }

    private List<StatusSource> siteSources() {
        List<SiteFlags> selected = site.each();
        if (selected.size() > 1 && credentialsFor != null) {
            throw UserException.usage(
                    CliError.STATEFULSET_NEEDS_ONE_SITE.with(),
                    context().typed().with("--site", site.first()).suggestion());
        }
        List<StatusSource> sources = new ArrayList<>();
        boolean complete = false;
        try {
            for (SiteFlags one : selected) {
                sources.add(source(one));
            }
            complete = true;
            return sources;
        } finally {
            if (!complete) {
                sources.forEach(StatusSource::close);
            }
        }
    }

    private StatusSource source(SiteFlags one) {
        Optional<SiteEntry> hosts = one.hosts(context());
        if (hosts.isPresent() && credentialsFor != null) {
            throw UserException.usage(
                    CliError.PODS_NEED_K3S.with(hosts.get().name()),
                    Suggestion.of("muster status --site %s", hosts.get().name()));
        }
        return hosts.isPresent()
                ? StatusSource.hosts(sites(), hosts.get())
                : StatusSource.k3s(
                        sites(), one.place(context()), credentialsFor == null ? null : PodSet.of(credentialsFor));
    }
}
