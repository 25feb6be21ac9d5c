package muster.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.context.Terminal;
import muster.cli.flags.OutputFlags;
import muster.cli.run.ReportFile;
import muster.cli.screen.ComparisonScreen;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.history.Codec;
import muster.engine.history.RunFolder;
import muster.engine.report.comparison.JudgedRun;
import muster.engine.report.comparison.StoreComparison;
import muster.pages.ComparisonPages;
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
public final class CompareCommand implements Callable<Integer> {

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

    private final CliContext context;

    /** @param context the state folder, terminal, environment and arguments */
    public CompareCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (left == right) {
            throw UserException.usage(CliError.SAME_STORE_TWICE.with(), "muster compare postgres etcd");
        }
        StoreComparison comparison = StoreComparison.of(left.name(), right.name(), judged(context));
        Terminal terminal = context.terminal();
        try {
            Path folder = context.state().comparisons().resolve("%s-%s".formatted(left.name(), right.name()));
            List<Path> pages =
                    ComparisonPages.write(comparison, folder, context.state().runs());
            terminal.out()
                    .print(
                            format.json()
                                    ? Codec.writeIndented(comparison) + "\n"
                                    : new ComparisonScreen(terminal.outStyle())
                                            .show(comparison, context.shorten(pages.getLast())));
            terminal.out().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return comparison.missing().isEmpty() ? Exit.OK : Exit.UNDECIDED;
    }

    /** Returns every run with a report, newest first. */
    static List<JudgedRun> judged(CliContext context) {
        List<JudgedRun> judged = new ArrayList<>();
        for (RunFolder run : context.state().all()) {
            if (Files.exists(run.report("json"))) {
                judged.add(new JudgedRun(
                        context.state().runs().relativize(run.path()).toString(), ReportFile.read(run)));
            }
        }
        return judged;
    }
}
