package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.catalog.DrillReader;
import muster.catalog.DurationFormat;
import muster.cli.context.CliError;
import muster.cli.flags.MetricsFlags;
import muster.cli.flags.OutputFlags;
import muster.cli.flags.RunParameter;
import muster.cli.run.RunFiles;
import muster.cli.screen.AlertsScreen;
import muster.cli.screen.LiveLine;
import muster.cli.screen.Paragraph;
import muster.engine.call.Interval;
import muster.engine.command.Suggestion;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.RunFacts;
import muster.engine.evidence.RunFolder;
import muster.engine.json.Json;
import muster.telemetry.alerts.AlertEvaluation;
import muster.telemetry.alerts.AlertFinding;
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
            "  muster alerts --rules manifests/ --job kube-etcd",
            "  muster alerts --prometheus http://127.0.0.1:9090"
        })
public final class AlertsCommand extends MusterCommand {

    private static final PrometheusIntervals USUAL =
            new PrometheusIntervals(Duration.ofSeconds(15), Duration.ofSeconds(15));

    @Mixin
    private RunParameter chosen = new RunParameter();

    @Option(
            names = "--rules",
            split = ",",
            paramLabel = "FILE",
            description = "Rule files, PrometheusRule or VMRule manifests, or folders.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--prometheus",
            paramLabel = "URL",
            description = "Prometheus server to read rules and intervals from.")
    private @Nullable String server;

    @Option(
            names = "--job",
            paramLabel = "NAME",
            description = "Job of these servers in your rules (default: etcd or postgres).")
    private @Nullable String job;

    @Option(
            names = "--scrape-interval",
            paramLabel = "DURATION",
            description = "Scrape interval of the job (default: 15s, or the server's).")
    private @Nullable String scrape;

    @Option(
            names = "--evaluation-interval",
            paramLabel = "DURATION",
            description = "Rule evaluation interval (default: 15s, or the server's).")
    private @Nullable String evaluation;

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (server != null && !files.isEmpty()) {
            throw UserException.usage(
                    CliError.RULES_WITH_PROMETHEUS.with(), "muster alerts --prometheus http://127.0.0.1:9090");
        }
        RunFolder run = chosen.find(context());
        Evidence evidence = run.evidence();
        PrometheusRules rules = rules(evidence.facts().store());
        List<AlertFinding> findings;
        try (LiveLine line = context().liveLine()) {
            line.set(() -> "  evaluating rules on the run's metrics");
            findings = AlertEvaluation.findings(
                    new AlertEvaluation.Request(rules, job, hold -> longerRun(run, evidence.facts(), hold)),
                    evidence,
                    RunMetrics.samples(RunFiles.report(context(), run, evidence), run));
        }
        print(evidence, rules, findings);
        explain(rules.rules(), findings, evidence.facts().store());
        return rules.rules().refused().isEmpty() ? Exit.OK : Exit.USAGE;
    }

    /** Returns the command that repeats a run with a longer fault; empty if its drill cannot be that long. */
    private Optional<String> longerRun(RunFolder run, RunFacts facts, Duration hold) {
        try {
            var _ = DrillReader.withHold(DrillReader.read(run.drill(), facts.drill()), hold);
        } catch (UserException _) {
            return Optional.empty();
        }
        Object drill = context().drills().names().contains(facts.drill()) ? facts.drill() : run.drill();
        Suggestion command = Suggestion.of("muster run %s --hold %ds", drill, hold.toSeconds());
        return Optional.of(
                (facts.site().equals("lab") ? command : Suggestion.of("%s --site %s", command, facts.site())).text());
    }

    /** Names what was left out, and how to match the run's job. */
    private void explain(RuleSet rules, List<AlertFinding> findings, String store) {
        rules.refused().forEach(refusal -> notice("muster: " + refusal.getMessage()));
        rules.invalidRecordingRules().forEach(problem -> notice("muster: " + problem));
        if (!rules.withoutRules().isEmpty()) {
            Paragraph.wrap(
                            "No rules in: "
                                    + rules.withoutRules().stream()
                                            .map(file -> String.valueOf(file.getFileName()))
                                            .collect(Collectors.joining(", ")),
                            Paragraph.COLUMNS)
                    .forEach(this::notice);
        }
        // Most rules of a cluster are about other jobs, which no option helps.
        Pattern otherJob =
                Pattern.compile("[{,]job=~?\"(?![.*]*%1$s[.*]*\")[^\"]*%1$s".formatted(Pattern.quote(store)));
        if (job == null
                && findings.stream()
                        .anyMatch(finding -> finding.outcome() instanceof AlertFinding.NotEvaluated none
                                && none.without().stream().anyMatch(otherJob.asPredicate()))) {
            notice("The run's job is \"%s\". If yours has another name, add --job NAME.".formatted(store));
        }
    }

    private void print(Evidence evidence, PrometheusRules rules, List<AlertFinding> findings) {
        if (format.json()) {
            stdout().println(Json.writeIndented(findings));
            return;
        }
        Duration fault = Duration.ofNanos(
                evidence.faultWindow().map(Interval::widthNanos).orElse(0L));
        AlertsScreen screen = new AlertsScreen(terminal().outStyle());
        stdout().print(screen.show(
                evidence.facts().run(), fault, rules.intervals(), rules.hasGroupIntervals(), findings));
    }

    private PrometheusRules rules(String store) throws IOException, InterruptedException {
        PrometheusRules found = server == null
                ? new PrometheusRules(RuleSet.of(files.isEmpty() ? ownRules() : files), USUAL)
                : PrometheusRules.of(
                        MetricsFlags.receiver("--prometheus", server, "http://127.0.0.1:9090"),
                        job == null ? store : job);
        return new PrometheusRules(
                found.rules(),
                new PrometheusIntervals(
                        scrape == null ? found.intervals().scrape() : interval("--scrape-interval", scrape),
                        evaluation == null
                                ? found.intervals().evaluation()
                                : interval("--evaluation-interval", evaluation)));
    }

    private Duration interval(String flag, String text) {
        return DurationFormat.parse(text)
                .filter(length -> length.toMillis() > 0)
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
