package muster.cli.flags;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import muster.applications.drill.ApplicationTargets;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.application.ProbeSettings;
import muster.engine.drill.Drill;
import muster.engine.drill.Target;
import muster.engine.error.UserException;
import muster.sites.K3sCluster;
import muster.sites.applications.ProbedDrill;
import muster.sites.registry.SiteEntry;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags that add the owner's applications to a run. */
public final class ProbeFlags {

    @Option(
            names = "--probe",
            paramLabel = "NAME=URL",
            description = "Also measure an application over http, https, tcp or dns. Repeatable.")
    private List<String> typed = new ArrayList<>();

    @Mixin
    private ProbeDetailFlags details = new ProbeDetailFlags();

    /**
     * Prepares a drill with the probes of this command, of the drill and of the site.
     *
     * @param site a registered site; null for the lab
     * @param node the value of {@code --node}
     */
    public ProbedDrill prepare(CliContext context, Drill drill, @Nullable String site, @Nullable String node)
            throws InterruptedException {
        Optional<SiteEntry> entry =
                Optional.ofNullable(site).map(context.sites().registry()::find);
        return prepare(
                context,
                drill,
                entry,
                () -> entry.filter(each -> each.hosts() == null).map(K3sCluster::of),
                node);
    }

    /** The same for flags that may also name a cluster that is no site. */
    public ProbedDrill prepareOn(CliContext context, Drill drill, SiteFlags site, @Nullable String node)
            throws InterruptedException {
        return !site.given() || site.site(context) != null
                ? prepare(context, drill, site.site(context), node)
                : prepare(context, drill, Optional.empty(), () -> Optional.of(site.place(context)), node);
    }

    private ProbedDrill prepare(
            CliContext context,
            Drill drill,
            Optional<SiteEntry> entry,
            Supplier<Optional<K3sCluster>> cluster,
            @Nullable String node)
            throws InterruptedException {
        String aim =
                node != null ? "--node" : details.application() != null && typed.size() != 1 ? "--application" : null;
        if (aim != null
                && drill.injects().stream().noneMatch(inject -> inject.target() instanceof Target.OfApplication)) {
            throw UserException.usage(
                    CliError.TARGET_IS_FIXED.with(aim, drill.name()),
                    context.typed().without(aim).suggestion());
        }
        List<ProbeSettings> all = Stream.of(
                        details.probes(context, typed),
                        drill.probes(),
                        entry.map(SiteEntry::keptProbes).orElse(List.of()))
                .flatMap(List::stream)
                .toList();
        return ProbedDrill.of(
                context.sites(), cluster, drill, all, new ApplicationTargets(details.application(), node));
    }
}
