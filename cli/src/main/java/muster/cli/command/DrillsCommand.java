package muster.cli.command;

import java.util.List;
import java.util.concurrent.Callable;
import muster.catalog.DrillFolder;
import muster.catalog.SourcedDrill;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.cli.flags.DrillFilter;
import muster.cli.flags.OutputFlags;
import muster.cli.screen.DrillScreen;
import muster.engine.drill.Drill;
import muster.engine.error.Exit;
import muster.engine.history.Codec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code muster drills}. */
@Command(
        name = "drills",
        description = "List the drills.",
        footer = {
            "",
            "  muster drills",
            "  muster drills disk --store etcd",
            "  muster drills --site prod",
            "  muster drills show etcd-quorum-loss"
        })
public final class DrillsCommand implements Callable<Integer> {

    @Mixin
    private DrillFilter filter = new DrillFilter();

    @Mixin
    private OutputFlags format = new OutputFlags();

    private final CliContext context;

    /** @param context the state folder, terminal, environment and arguments */
    public DrillsCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Terminal terminal = context.terminal();
        DrillFolder.Listing listing = context.drills().list();
        List<Drill> drills = filter.select(context, listing.drills().stream().map(SourcedDrill::drill))
                .toList();
        terminal.out()
                .print(
                        format.json()
                                ? Codec.writeIndented(drills.stream()
                                                .map(DrillScreen.Summary::of)
                                                .toList())
                                        + "\n"
                                : new DrillScreen(terminal.outStyle()).list(drills));
        terminal.out().flush();
        if (drills.isEmpty()) {
            terminal.err().println("No drill matches. To list all drills: muster drills");
        }
        listing.refused().forEach(refusal -> terminal.err().println("muster: " + refusal.getMessage()));
        return listing.refused().isEmpty() ? Exit.OK : Exit.USAGE;
    }

    /** {@code muster drills show NAME}. */
    @Command(name = "show", description = "Show the steps, checks and runbook of one drill.")
    public static final class Show implements Callable<Integer> {

        @Parameters(paramLabel = "DRILL", description = "Drill name, or path to a drill file.")
        private String name = "";

        @Mixin
        private OutputFlags format = new OutputFlags();

        private final CliContext context;

        /** @param context the state folder, terminal, environment and arguments */
        public Show(CliContext context) {
            this.context = context;
        }

        @Override
        public Integer call() {
            Terminal terminal = context.terminal();
            SourcedDrill sourced = context.drills().find(name);
            terminal.out()
                    .print(
                            format.json()
                                    ? Codec.writeIndented(sourced.drill()) + "\n"
                                    : new DrillScreen(terminal.outStyle()).show(sourced.drill(), sourced.text()));
            terminal.out().flush();
            return 0;
        }
    }
}
