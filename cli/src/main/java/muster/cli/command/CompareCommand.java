package muster.cli.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import muster.cli.context.CliError;
import muster.cli.flags.OutputFlags;
import muster.cli.run.ReportFile;
import muster.cli.screen.ComparisonScreen;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.study.comparison.ComparisonPages;
import muster.study.comparison.StoreComparison;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code muster compare LEFT RIGHT}. */
@Command(
        name = "compare",
        description = "Compare how two stores behaved in the same drills. Read-only.",
        footer = {
            "",
            "Uses your own runs. Exit: 0 both measured, 2 a drill has no run yet.",
            "",
            "  muster compare postgres etcd",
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

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws IOException {
        if (left == right) {
            throw UserException.usage(CliError.SAME_STORE_TWICE.with(), "muster compare postgres etcd");
        }
        StoreComparison comparison = StoreComparison.of(left.name(), right.name(), ReportFile.all(state()));
        Path folder = state().comparisons().resolve("%s-%s".formatted(left.name(), right.name()));
        List<Path> pages = ComparisonPages.write(comparison, folder, state().runs());
        format.print(
                terminal(),
                comparison,
                style -> new ComparisonScreen(style).show(comparison, context().shorten(pages.getLast())));
        return comparison.missing().isEmpty() ? Exit.OK : Exit.UNDECIDED;
    }
}
