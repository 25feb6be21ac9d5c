package muster.cli.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.applications.cluster.ClusterReader;
import muster.applications.impact.ImpactModel;
import muster.cli.flags.OutputFlags;
import muster.cli.flags.SiteFlags;
import muster.cli.flags.StartWithinFlag;
import muster.cli.screen.ImpactScreen;
import muster.cli.screen.LiveLine;
import muster.engine.application.ImpactReport;
import muster.engine.error.Exit;
import muster.engine.json.Json;
import muster.pages.ImpactPage;
import muster.sites.K3sCluster;
import muster.sites.applications.SiteApi;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster impact}. */
@Command(
        name = "impact",
        description = "Predict which applications stop if a node is lost. Read-only.",
        footer = {
            "",
            "Needs only a kubeconfig, of any Kubernetes. k8s-manifests/impact has a role",
            "that can list what it reads, and nothing else.",
            "",
            "Exit: 0 every answer is known, 2 one is unknown, 3 could not read the cluster.",
            "",
            "  muster impact --context home",
            "  muster impact --site home --html impact.html",
            "  muster impact --site home --nodes n2 --drain"
        })
public final class ImpactCommand extends MusterCommand {

    @Mixin
    private SiteFlags site = new SiteFlags();

    @Option(
            names = "--nodes",
            split = ",",
            paramLabel = "NODE",
            description = "Nodes that go away together (default: each in turn).")
    private List<String> nodes = new ArrayList<>();

    @Option(names = "--drain", description = "Predict a drain instead of a loss.")
    private boolean drain;

    @Mixin
    private StartWithinFlag startWithin = new StartWithinFlag();

    @Option(
            names = "--html",
            paramLabel = "FILE",
            arity = "0..1",
            fallbackValue = "impact.html",
            description = "Also draw applications against nodes (default: impact.html).")
    private @Nullable Path html;

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws InterruptedException, IOException {
        Duration start = startWithin.value(context());
        K3sCluster cluster = site.place(context());
        ImpactReport report;
        try (SiteApi api = new SiteApi(sites(), cluster);
                LiveLine line = context().liveLine()) {
            line.set(() -> "  … reading " + cluster.name());
            report = new ImpactModel(new ClusterReader(api).read()).report(cluster.name(), nodes, drain, start);
        }
        if (format.json()) {
            Json.writeIndented(report, stdout());
        } else {
            stdout().print(new ImpactScreen(terminal().outStyle())
                    .show(
                            report,
                            cluster.added() ? null : cluster.kubeconfig().file().toString()));
        }
        if (html != null) {
            ImpactPage.write(report, html);
            notice("Wrote " + context().shorten(html));
        }
        return report.hasUnknown() ? Exit.UNDECIDED : Exit.OK;
    }
}
