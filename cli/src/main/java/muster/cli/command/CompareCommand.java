package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import muster.cli.context.CliError;
import muster.cli.flags.MeasureFlags;
import muster.cli.flags.OutputFlags;
import muster.cli.flags.SteadinessFlags;
import muster.cli.run.EarlierReports;
import muster.cli.run.RunSeries;
import muster.cli.screen.ComparisonScreen;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.pages.ReportFile;
import muster.study.comparison.ComparisonPages;
import muster.study.comparison.StoreComparison;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster compare LEFT RIGHT}. */
@Command(
        name = "compare",
        description = "Compare how two stores behaved in the same drills.",
        footer = {
            "",
            "Uses your own runs, and is read-only without --run and --repeat. From nothing,",
            "--run makes 14 runs. The conclusion that you write at the marked place in",
            "comparison.md stays when you run this again, also after you have moved the",
            "page: name its folder with --out.",
            "",
            "Exit: 0 all is measured, 2 a figure is missing or undecided.",
            "",
            "  muster compare postgres etcd --run",
            "  muster compare postgres etcd --repeat 3",
            "  muster compare postgres etcd --out ~/notes",
            "  muster compare postgres etcd -o json"
        })
public final class CompareCommand extends MusterCommand {

    /** The stores that can be compared. */
    enum StoreName {
        etcd,
        postgres
    }

    @Parameters(index = "0", paramLabel = "STORE", description = "First store: postgres or etcd.")
    private StoreName left = StoreName.postgres;

    @Parameters(index = "1", paramLabel = "STORE", description = "Second store.")
    private StoreName right = StoreName.etcd;

    @Option(names = "--out", paramLabel = "DIR", description = "Folder for the pages, such as that of your notes.")
    private @Nullable Path out;

    @Mixin
    private MeasureFlags measure = new MeasureFlags();

    @Mixin
    private SteadinessFlags steadiness = new SteadinessFlags();

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws IOException, InterruptedException {
        EarlierReports.rebuild(context());
        if (left == right) {
            throw UserException.usage(CliError.SAME_STORE_TWICE.with(), "muster compare postgres etcd");
        }
        int repeat = measure.runs(context().typed());
        steadiness.validate(context());
        Path folder = out == null ? state().comparisons().resolve("%s-%s".formatted(left.name(), right.name())) : out;
        Files.createDirectories(folder);
        RunSeries series = new RunSeries(context(), steadiness);
        if (repeat > 0) {
            int exit = series.run(() -> compare().needed(repeat));
            if (exit != Exit.OK) {
                return exit;
            }
        }
        StoreComparison comparison = compare();

        List<Path> pages = ComparisonPages.write(comparison, folder, state().runs());
        format.print(
                terminal(),
                comparison,
                style -> new ComparisonScreen(style)
                        .show(
                                comparison,
                                comparison.needed(Math.max(1, repeat)).size(),
                                repeat > 0
                                        ? series.next()
                                        : context().typed().withSwitch("--run").suggestion(),
                                context().shorten(pages.getLast()),
                                context().shorten(pages.get(1))));
        return comparison.needed(Math.max(1, repeat)).isEmpty() ? Exit.OK : Exit.UNDECIDED;
    }

    private StoreComparison compare() {
        return StoreComparison.of(left.name(), right.name(), ReportFile.all(state()));
    }
}
