package muster.cli.command;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import muster.cli.context.CliError;
import muster.cli.context.SignalCancellation;
import muster.cli.flags.OutputFlags;
import muster.cli.run.BackupRunFiles;
import muster.cli.run.RunFiles;
import muster.cli.screen.LiveLine;
import muster.cli.screen.Paragraph;
import muster.engine.backup.BackupRuns;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.evidence.RunFolder;
import muster.engine.json.Json;
import muster.engine.storage.Folders;
import muster.telemetry.metrics.BackupMetrics;
import muster.telemetry.metrics.RunMetrics;
import muster.telemetry.metrics.SampleGrid;
import muster.telemetry.metrics.SampleSet;
import muster.telemetry.prometheus.RunPrometheus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster metrics}. */
@Command(
        name = "metrics",
        description = "Serve the metrics of past runs to Grafana.",
        subcommands = MetricsCommand.Serve.class,
        footer = {"", "  muster metrics serve"})
public final class MetricsCommand extends MusterCommand {

    @Override
    public Integer call() {
        spec().commandLine().usage(stdout());
        return Exit.OK;
    }

    /** {@code muster metrics serve [RUN...]}. */
    @Command(
            name = "serve",
            description = "Start a Prometheus of its own with the metrics of runs.",
            footer = {
                "",
                "Listens on 127.0.0.1 until Ctrl-C. Your own Prometheus is not touched.",
                "",
                "  muster metrics serve",
                "  muster metrics serve etcd-leader-kill postgres-failover --port 9099"
            })
    public static final class Serve extends MusterCommand {

        /** The same port each time keeps Grafana's data source valid. */
        private static final int USUAL_PORT = 9099;

        private static final int LAST_PORT = 65_535;
        private static final int COLUMN = 15;
        private static final Duration MARGIN = Duration.ofSeconds(1);

        @Parameters(
                paramLabel = "RUN",
                arity = "0..*",
                description = "Run name, or drill name for its latest run (default: latest).")
        private List<String> names = List.of();

        @Option(names = "--port", paramLabel = "PORT", description = "Port (default: 9099, or a free one).")
        private @Nullable Integer port;

        @Mixin
        private OutputFlags format = new OutputFlags();

        /**
         * What the command prints as JSON.
         *
         * @param url the data source for Grafana
         * @param from the beginning of the time range that shows all runs
         * @param to its end
         */
        record Served(String url, Instant from, Instant to, List<ServedRun> runs) {}

        /** One run, with the times of its first and last samples. */
        record ServedRun(String run, Instant from, Instant to) {}

        @Override
        public Integer call() throws IOException {
            if (port != null && (port < 0 || port > LAST_PORT)) {
                throw UserException.usage(
                        CliError.NO_SUCH_PORT.with(port),
                        context().typed().without("--port").suggestion());
            }
            List<RunFolder> runs = (names.isEmpty() ? List.of("latest") : names)
                    .stream()
                            .map(name -> BackupRunFiles.find(context(), name)
                                    .filter(_ -> !name.equals("latest"))
                                    .map(BackupRunFiles::folder)
                                    .orElseGet(() -> state().find(name)))
                            .distinct()
                            .toList();
            List<ServedRun> served = new ArrayList<>();
            try (SignalCancellation _ = SignalCancellation.thisThread();
                    RunPrometheus server = start(runs, served)) {
                print(new Served(
                        server.address().toString(),
                        served.stream()
                                .map(ServedRun::from)
                                .min(Comparator.naturalOrder())
                                .orElseThrow()
                                .truncatedTo(ChronoUnit.SECONDS),
                        served.stream()
                                .map(ServedRun::to)
                                .max(Comparator.naturalOrder())
                                .orElseThrow()
                                .plus(MARGIN)
                                .truncatedTo(ChronoUnit.SECONDS),
                        served));
                UserException ended = server.awaitEnd();
                // Ctrl-C reaches Prometheus too, which may end before this thread hears of it.
                Thread.sleep(MARGIN);
                throw ended;
            } catch (InterruptedException _) {
                // This is how the command ends.
                return Exit.OK;
            }
        }

        /** Starts the server, and adds each run to {@code served}. */
        private RunPrometheus start(List<RunFolder> runs, List<ServedRun> served)
                throws IOException, InterruptedException {
            Path folder = Files.createTempDirectory("muster-metrics-");
            try (LiveLine line = context().liveLine()) {
                List<Path> files = new ArrayList<>();
                long step = 0;
                for (RunFolder run : runs) {
                    line.set(() -> "  reading " + name(run.path()));
                    SampleSet samples = Files.exists(run.journal())
                            ? RunMetrics.samples(RunFiles.report(context(), run, run.evidence()), run)
                            : BackupMetrics.samples(BackupRuns.read(run));
                    SampleGrid grid = samples.grid();
                    files.add(folder.resolve(files.size() + ".om"));
                    try (Writer out = Files.newBufferedWriter(files.getLast())) {
                        samples.write(out, grid, _ -> true, UnaryOperator.identity());
                    }
                    step = Math.max(step, grid.stepMillis());
                    served.add(new ServedRun(
                            name(run.path()),
                            Instant.ofEpochMilli(grid.zeroMillis()),
                            Instant.ofEpochMilli(grid.toMillis())));
                }
                return RunPrometheus.start(
                        files,
                        Duration.ofMillis(step * 3 / 2),
                        port != null ? port : RunPrometheus.isFree(USUAL_PORT) ? USUAL_PORT : 0,
                        file -> line.set(() ->
                                "  importing " + served.get(files.indexOf(file)).run()));
            } finally {
                Folders.delete(folder);
            }
        }

        private String name(Path run) {
            return (run.startsWith(state().runs()) ? state().runs().relativize(run) : run).toString();
        }

        private void print(Served served) {
            if (format.json()) {
                stdout().println(Json.writeIndented(served));
            } else {
                served.runs().forEach(run -> line("run", run.run()));
                line("data source", "%s (type Prometheus, scrape interval 1s)".formatted(served.url()));
                line("time range", "from %s to %s".formatted(served.from(), served.to()));
                line(
                        "in a URL",
                        "?from=%d&to=%d"
                                .formatted(
                                        served.from().toEpochMilli(),
                                        served.to().toEpochMilli()));
                line("dashboards", context().shorten(context().home().resolve("dashboards")));
            }
            stdout().flush();
            notice("Serving until Ctrl-C.");
        }

        private void line(String label, String text) {
            stdout().println(Paragraph.labelled("  " + label, COLUMN, text));
        }
    }
}
