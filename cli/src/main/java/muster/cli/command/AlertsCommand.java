package muster.cli.command;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.catalog.DurationFormat;
import muster.cli.context.CliError;
import muster.cli.flags.MetricsFlags;
import muster.cli.flags.OutputFlags;
import muster.cli.flags.RunParameter;
import muster.cli.run.RunFiles;
import muster.cli.screen.AlertsScreen;
import muster.cli.screen.LiveLine;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.history.Evidence;
import muster.engine.history.Folders;
import muster.engine.history.Interval;
import muster.engine.history.RunFolder;
import muster.engine.json.Json;
import muster.engine.report.Report;
import muster.telemetry.alerts.AlertFinding;
import muster.telemetry.alerts.AlertReplay;
import muster.telemetry.alerts.PrometheusIntervals;
import muster.telemetry.alerts.PrometheusRules;
import muster.telemetry.alerts.RuleSet;
import muster.telemetry.metrics.RunMetrics;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster alerts [RUN]}. */
@Command(
        name = "alerts",
        description = "Show which Prometheus alerts a drill would have fired. Read-only.",
        footer = {
            "",
            "Default rules: dashboards/rules.",
            "",
            "  muster alerts",
            "  muster alerts etcd-leader-kill --rules /etc/prometheus/rules.yml",
            "  muster alerts --prometheus http://127.0.0.1:9090"
        })
public final class AlertsCommand extends MusterCommand {

    @Mixin
    private RunParameter chosen = new RunParameter();

    @Option(
            names = "--rules",
            split = ",",
            paramLabel = "FILE",
            description = "Prometheus rule files or PrometheusRule manifests.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--prometheus",
            paramLabel = "URL",
            description = "Prometheus server to read rules and intervals from.")
    private @Nullable String server;

    @Option(names = "--scrape-interval", paramLabel = "DURATION", description = "Scrape interval (default: 15s).")
    private String scrape = "15s";

    @Option(
            names = "--evaluation-interval",
            paramLabel = "DURATION",
            description = "Rule evaluation interval (default: 15s).")
    private String evaluation = "15s";

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (server != null && !files.isEmpty()) {
            throw UserException.usage(
                    CliError.RULES_WITH_PROMETHEUS.with(), "muster alerts --prometheus http://127.0.0.1:9090");
        }
        RunFolder run = chosen.find(context());
        PrometheusRules rules = server == null
                ? new PrometheusRules(RuleSet.of(files.isEmpty() ? ownRules() : files), intervals())
                : PrometheusRules.of(
                        URI.create(MetricsFlags.receiver("--prometheus", server, "http://127.0.0.1:9090") + "/"));
        try (LiveLine line = context().liveLine()) {
            line.set(() -> "  evaluating rules on the run's metrics");
            Evidence evidence = run.evidence();
            List<AlertFinding> findings = replay(run, evidence, rules);
            line.set(null);
            print(evidence, rules.intervals(), findings);
            return Exit.OK;
        }
    }

    private List<AlertFinding> replay(RunFolder run, Evidence evidence, PrometheusRules rules)
            throws IOException, InterruptedException {
        Report report = RunFiles.report(context(), run, evidence);
        Path folder = Files.createTempDirectory("muster-alerts-");
        try {
            return new AlertReplay(rules.rules(), rules.intervals(), report, RunMetrics.samples(report, run), folder)
                    .findings();
        } finally {
            Folders.delete(folder);
        }
    }

    private void print(Evidence evidence, PrometheusIntervals intervals, List<AlertFinding> findings) {
        if (format.json()) {
            stdout().println(Json.writeIndented(findings));
            return;
        }
        Duration fault = Duration.ofNanos(
                evidence.faultWindow().map(Interval::widthNanos).orElse(0L));
        AlertsScreen screen = new AlertsScreen(terminal().outStyle());
        stdout().print(screen.show(evidence.facts().run(), fault, intervals, findings));
    }

    private PrometheusIntervals intervals() {
        return new PrometheusIntervals(
                interval("--scrape-interval", scrape), interval("--evaluation-interval", evaluation));
    }

    private Duration interval(String flag, String text) {
        return DurationFormat.parse(text)
                .filter(length -> !length.isZero())
                .orElseThrow(() -> UserException.usage(
                        CliError.INVALID_DURATION.with(flag, text),
                        context().typed().with(flag, "15s").suggestion()));
    }

    private List<Path> ownRules() throws IOException {
        Path folder = context().home().resolve("dashboards").resolve("rules");
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
    }
}
