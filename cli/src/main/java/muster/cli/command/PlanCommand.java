package muster.cli.command;

import java.time.Duration;
import muster.cli.flags.OutputFlags;
import muster.cli.flags.PodFlags;
import muster.cli.flags.ProbeFlags;
import muster.cli.flags.SiteFlags;
import muster.cli.screen.PlanScreen;
import muster.engine.drill.Drill;
import muster.engine.error.Exit;
import muster.engine.member.LeadershipView;
import muster.engine.plan.Plan;
import muster.engine.run.monitor.StatusProbe;
import muster.kubernetes.site.FaultPolicy;
import muster.sites.HostCluster;
import muster.sites.OpenCluster;
import muster.sites.RegisteredSite;
import muster.sites.SiteCluster;
import muster.sites.SiteDrills;
import muster.sites.applications.ProbedDrill;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster plan DRILL}. */
@Command(
        name = "plan",
        description = "Show what a drill would do and its predicted impact. Read-only.",
        footer = {
            "",
            "  muster plan etcd-quorum-loss",
            "  muster plan etcd-leader-kill --site prod",
            "  muster plan ./my-drill.yaml -o json"
        })
public final class PlanCommand extends MusterCommand {

    private static final Duration DEADLINE = Duration.ofSeconds(1);

    @Parameters(paramLabel = "DRILL", description = "Drill name (see: muster drills), or path to a drill file.")
    private String drill = "";

    @Mixin
    private SiteFlags site = new SiteFlags();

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
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws InterruptedException {
        if (!site.given()) {
            context().launcher().enterLab();
        }
        Drill script = context().drills().find(drill).drill();
        if (!site.given()) {
            pods.refuseWithoutSite(context().typed());
            SiteDrills.requireLab("plan", script);
        } else {
            SiteDrills.requireServers("plan", script);
        }
        try (ProbedDrill probed = probes.prepareOn(context(), script, site, node);
                OpenCluster cluster = site.given()
                        ? named().open(probed.drill(), FaultPolicy.inspecting())
                        : sites().drillCluster(script.store())) {
            LeadershipView view =
                    StatusProbe.pollAll(cluster.store(), cluster.site().members(), System.nanoTime(), DEADLINE);
            Plan plan = probed.on(cluster).plan(probed.drill(), view);
            format.print(terminal(), plan, style -> new PlanScreen(style).showCommands(plan));
            return Exit.OK;
        }
    }

    private RegisteredSite named() {
        return site.hosts(context())
                .<RegisteredSite>map(entry -> new HostCluster(sites(), entry))
                .orElseGet(() -> new SiteCluster(sites(), site.place(context()), pods.set()));
    }
}
