package muster.cli.command;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import muster.catalog.DurationFormat;
import muster.cli.context.CliError;
import muster.cli.flags.LabFlags;
import muster.cli.flags.MetricsFlags;
import muster.cli.flags.OutputFlags;
import muster.cli.flags.PodFlags;
import muster.cli.flags.ProbeFlags;
import muster.cli.run.BlastRadiusConfirmation;
import muster.cli.run.DrillCommandRunner;
import muster.cli.run.LabSession;
import muster.cli.run.SiteSession;
import muster.engine.drill.Drill;
import muster.engine.drill.Observation;
import muster.engine.error.UserException;
import muster.lab.LabSite;
import muster.sites.OpenCluster;
import muster.sites.applications.ProbedDrill;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster observe}. */
@Command(
        name = "observe",
        description = "Run the load and measure, without injecting a fault.",
        footer = {
            "",
            "If a server fails meanwhile, the report infers when, as an interval.",
            "",
            "  muster observe --for 1m",
            "  muster observe --throughput --store postgres",
            "  muster observe --store postgres --site old"
        })
public final class ObserveCommand extends MusterCommand {

    private static final Duration LONGEST = Duration.ofMinutes(30);

    @Option(names = "--for", paramLabel = "DURATION", description = "Duration, such as 30s or 2m (default: 30s).")
    private @Nullable String duration;

    @Option(
            names = "--throughput",
            description = "Write as fast as the store acknowledges, for 5 s or 25 000 calls. Only in the lab.")
    private boolean throughput;

    @Mixin
    private LabFlags lab = new LabFlags();

    @Option(names = "--keep", description = "Keep the lab that this command started.")
    private boolean keep;

    @Option(
            names = "--site",
            paramLabel = "NAME",
            description = "Site to measure instead of the lab. The load writes to it: needs muster site allow.")
    private @Nullable String site;

    @Mixin
    private ProbeFlags probes = new ProbeFlags();

    @Mixin
    private PodFlags pods = new PodFlags();

    @Option(
            names = "--store",
            paramLabel = "STORE",
            description = "Store to run the load on: etcd (default) or postgres.")
    private String store = LabSite.ETCD;

    @Mixin
    private MetricsFlags metrics = new MetricsFlags();

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws InterruptedException {
        // A real cluster would be overloaded, and a longer run would fill etcd's quota.
        if (throughput && (site != null || duration != null)) {
            throw UserException.usage(CliError.THROUGHPUT_WITH_SITE.with(), "muster observe --throughput");
        }
        String length = Objects.requireNonNullElse(duration, throughput ? "5s" : "30s");
        Duration watched = DurationFormat.parse(length)
                .filter(parsed -> !parsed.isZero() && parsed.compareTo(LONGEST) <= 0)
                .orElseThrow(() -> UserException.usage(
                        CliError.INVALID_OBSERVATION_LENGTH.with(length), "muster observe --for 30s"));
        if (!LabSite.STORES.contains(store)) {
            throw UserException.usage(CliError.UNKNOWN_STORE.with(store), "muster observe --store postgres");
        }
        Drill drill = (throughput ? Observation.THROUGHPUT : Observation.OBSERVE).drill(watched, store, List.of());
        DrillCommandRunner drillRunner =
                new DrillCommandRunner(context(), format.json(), new BlastRadiusConfirmation(context(), null), metrics);
        String text = Observation.text(watched, Optional.empty());
        if (site != null) {
            lab.refuseWith("--site", context().typed());
        } else {
            pods.refuseWithoutSite(context().typed());
        }
        try (ProbedDrill probed = probes.prepare(context(), drill, site, null)) {
            LabSession.SessionAction<OpenCluster> run = cluster -> drillRunner.record(drill, text, probed.on(cluster));
            return site == null
                    ? new LabSession(context(), keep).forDrill(drill, lab, run)
                    : new SiteSession(context(), site, pods.set()).inside(drill, run);
        }
    }
}
