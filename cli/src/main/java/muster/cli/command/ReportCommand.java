package muster.cli.command;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import muster.cli.context.CliError;
import muster.cli.flags.OutputFlags;
import muster.cli.flags.RunParameter;
import muster.cli.flags.TraceFlags;
import muster.cli.run.BackupRunFiles;
import muster.cli.run.RunFiles;
import muster.cli.screen.FindingsScreen;
import muster.cli.screen.Paragraph;
import muster.engine.check.CheckFigures;
import muster.engine.error.UserException;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.RunFolder;
import muster.engine.json.Json;
import muster.engine.report.Findings;
import muster.engine.report.Report;
import muster.telemetry.trace.TraceCollector;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster report [RUN]}. */
@Command(
        name = "report",
        description = "Rebuild the report of a run from its recorded evidence.",
        footer = {
            "",
            "Exit, as for the run: 0 all holds, 1 broken, 2 undecided, 4 faults left open.",
            "",
            "  muster report",
            "  muster report etcd-leader-kill",
            "  muster report --explain linearizable"
        })
public final class ReportCommand extends MusterCommand {

    @Mixin
    private RunParameter chosen = new RunParameter();

    @Option(
            names = "--explain",
            paramLabel = "CHECK",
            description = "Check whose verdict to explain, such as linearizable.")
    private String explain = "";

    @Mixin
    private TraceFlags traces = new TraceFlags();

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<BackupRunFiles> backup =
                BackupRunFiles.find(context(), chosen.name()).filter(_ -> explain.isEmpty());
        Optional<TraceCollector> collector = traces.collector();
        if (backup.isPresent() && collector.isEmpty()) {
            backup.get().write();
            backup.get().print(format);
            return backup.get().report().exit();
        }
        RunFolder run = chosen.find(context());
        Evidence evidence = run.evidence();
        Report report = RunFiles.report(context(), run, evidence);
        RunFiles.write(report, run);
        print(report.findings(), run);
        if (collector.isPresent()) {
            TraceFlags.send(collector.get(), run, terminal());
        }
        return report.findings().exit();
    }

    private void print(Findings findings, RunFolder run) {
        if (format.json()) {
            stdout().println(Json.writeIndented(findings));
            return;
        }
        if (explain.isEmpty()) {
            stdout().print(new FindingsScreen(terminal().outStyle())
                    .show(findings, context().shorten(run.report("html"))));
            return;
        }
        Findings.CheckResult checked = findings.verdicts().stream()
                .filter(verdict -> verdict.check().equals(explain))
                .findFirst()
                .orElseThrow(() -> UserException.usage(
                        CliError.UNKNOWN_CHECK.with(
                                explain,
                                String.join(
                                        ", ",
                                        findings.verdicts().stream()
                                                .map(Findings.CheckResult::check)
                                                .toList())),
                        "muster report"));
        stdout().println("%s: %s. %s"
                .formatted(checked.check(), terminal().outStyle().verdict(checked.verdict()), checked.measured()));
        Paragraph.wrap(checked.why(), Paragraph.COLUMNS).forEach(stdout()::println);
        checked.witness().forEach(line -> stdout().println(Paragraph.labelled("  ", 2, line)));
        if (checked.counts() != null) {
            counts(checked.counts()).forEach(line -> stdout().println(Paragraph.labelled("  ", 2, line)));
        }
    }

    /** Formats one line for each row, such as "read-your-writes: reads judged 840, broken 12". */
    private static List<String> counts(CheckFigures counts) {
        return counts.rows().stream()
                .map(row -> "%s: %s"
                        .formatted(
                                row.cells().getFirst(),
                                IntStream.range(1, row.cells().size())
                                        .mapToObj(column -> "%s %s"
                                                .formatted(
                                                        counts.columns()
                                                                .get(column)
                                                                .toLowerCase(Locale.ROOT),
                                                        row.cells().get(column)))
                                        .collect(Collectors.joining(", "))))
                .toList();
    }
}
