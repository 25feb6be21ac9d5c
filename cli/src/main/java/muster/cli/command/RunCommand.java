package muster.cli.command;

import java.util.Optional;
import muster.catalog.DrillReader;
import muster.catalog.DurationFormat;
import muster.catalog.SourcedDrill;
import muster.cli.context.CliError;
import muster.cli.flags.LabFlags;
import muster.cli.flags.MetricsFlags;
import muster.cli.flags.OutputFlags;
import muster.cli.flags.PodFlags;
import muster.cli.flags.ProbeFlags;
import muster.cli.flags.ProgramFlags;
import muster.cli.flags.SteadinessFlags;
import muster.cli.flags.WorkloadFlags;
import muster.cli.run.BlastRadiusConfirmation;
import muster.cli.run.DrillCommandRunner;
import muster.cli.run.LabSession;
import muster.cli.run.SiteSession;
import muster.engine.cluster.StoreDriver;
import muster.engine.error.UserException;
import muster.sites.OpenCluster;
import muster.sites.SiteDrills;
import muster.sites.applications.ProbedDrill;
import muster.sites.recovery.Preflight;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster run DRILL}. */
@Command(
        name = "run",
        description = "Run a drill: inject a fault, measure, recover and report.",
        footer = {
            "",
            "Exit: 0 all holds, 1 broken, 2 undecided, 3 could not start,",
            "4 faults left open, 130 interrupted and recovered.",
            "",
            "If calls fail before the fault, Muster waits up to 15 s for a steady cluster.",
            "Otherwise it injects nothing, names the cause, and exits with 2.",
            "",
            "  muster run etcd-leader-kill",
            "  muster run etcd-quorum-loss --confirm lab",
            "  muster run etcd-leader-kill --timers k3s --keep",
            "  muster run etcd-leader-kill --site prod",
            "  muster run postgres-failover --site prod",
            "  muster run k3s-node-outage --site prod --probe wiki=https://wiki.home/",
            "  muster run node-election --program ./raft --nodes 3",
            "  muster run node-txn --program ./txn --consistency read-committed",
            "  muster run ./my-drill.yaml -o json"
        })
public final class RunCommand extends MusterCommand {

    @Parameters(paramLabel = "DRILL", description = "Drill name (see: muster drills), or path to a drill file.")
    private String drill = "";

    @Mixin
    private LabFlags lab = new LabFlags();

    @Mixin
    private ProgramFlags program = new ProgramFlags();

    @Mixin
    private WorkloadFlags workload = new WorkloadFlags();

    @Option(names = "--keep", description = "Keep the lab that this command started.")
    private boolean keep;

    @Option(
            names = "--confirm",
            paramLabel = "SITE",
            description = "Name of the site; confirms a drill that exceeds its fault tolerance or deletes pods.")
    private @Nullable String confirm;

    @Option(
            names = "--site",
            paramLabel = "NAME",
            description = "Site to run on instead of the lab. Needs muster site allow.")
    private @Nullable String site;

    @Option(
            names = "--hold",
            paramLabel = "DURATION",
            description = "Hold the first fault this long, instead of the drill's time.")
    private @Nullable String hold;

    @Mixin
    private SteadinessFlags steadiness = new SteadinessFlags();

    @Mixin
    private ProbeFlags probes = new ProbeFlags();

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "Node that a drill on applications hits (default: that of the first probe's application).")
    private @Nullable String node;

    @Mixin
    private PodFlags pods = new PodFlags();

    @Mixin
    private MetricsFlags metrics = new MetricsFlags();

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws InterruptedException {
        if (site == null) {
            context().launcher().enterLab();
        }
        SourcedDrill sourced = steadiness.apply(
                context(), held(workload.apply(context().drills().find(drill))));
        DrillCommandRunner drillRunner = new DrillCommandRunner(
                context(), format.json(), new BlastRadiusConfirmation(context(), confirm), metrics, steadiness);
        Optional<StoreDriver> chosen = program.choose(context(), sourced.drill());
        if (site != null) {
            SiteDrills.requireServers("run", sourced.drill());
            lab.refuseWith("--site", context().typed());
        } else {
            pods.refuseWithoutSite(context().typed());
            SiteDrills.requireLab("run", sourced.drill());
            Preflight.require(sites());
        }
        String text = DrillReader.withoutSecrets(sourced).text();
        try (ProbedDrill probed = probes.prepare(context(), sourced.drill(), site, node)) {
            LabSession.SessionAction<OpenCluster> run =
                    cluster -> drillRunner.record(probed.drill(), text, probed.on(cluster));
            return site == null
                    ? new LabSession(context(), keep).forDrill(probed.drill(), lab, chosen, run)
                    : new SiteSession(context(), site, pods.set()).inside(probed.drill(), run);
        }
    }

    private SourcedDrill held(SourcedDrill sourced) {
        return hold == null
                ? sourced
                : DrillReader.withHold(
                        sourced,
                        DurationFormat.parse(hold)
                                .orElseThrow(() -> UserException.usage(
                                        CliError.INVALID_DURATION.with("--hold", hold),
                                        context().typed().with("--hold", "2m").suggestion())));
    }
}
