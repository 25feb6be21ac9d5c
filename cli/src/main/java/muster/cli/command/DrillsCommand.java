package muster.cli.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import muster.catalog.DrillFolder;
import muster.catalog.DrillReader;
import muster.catalog.SourcedDrill;
import muster.cli.context.CliError;
import muster.cli.flags.DrillFilter;
import muster.cli.flags.OutputFlags;
import muster.cli.screen.DrillScreen;
import muster.engine.drill.Drill;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.study.progress.StudyPattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster drills}. */
@Command(
        name = "drills",
        description = "List the drills.",
        subcommands = {DrillsCommand.Show.class, DrillsCommand.New.class},
        footer = {
            "",
            "  muster drills",
            "  muster drills disk --store etcd",
            "  muster drills --teaches cap-and-pacelc",
            "  muster drills --site prod",
            "  muster drills show etcd-quorum-loss"
        })
public final class DrillsCommand extends MusterCommand {

    @Mixin
    private DrillFilter filter = new DrillFilter();

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() {
        DrillFolder.Listing listing = context().drills().list();
        List<Drill> drills = filter.select(context(), listing.drills().stream().map(SourcedDrill::drill))
                .toList();
        format.print(
                terminal(),
                drills.stream().map(DrillScreen.Summary::of).toList(),
                style -> new DrillScreen(style).list(drills));
        if (drills.isEmpty()) {
            notice("No drill matches. To list all drills: muster drills");
        }
        if (filter.teaches(StudyPattern.PARTITIONING)) {
            notice("To see which keys move when a node fails: muster node ring");
        }
        listing.refused().forEach(refusal -> notice("muster: " + refusal.getMessage()));
        return listing.refused().isEmpty() ? Exit.OK : Exit.USAGE;
    }

    /** {@code muster drills new NAME --from DRILL}. */
    @Command(
            name = "new",
            description = "Begin a drill of your own as a copy of another one.",
            footer = {
                "",
                "Your drills are in $XDG_CONFIG_HOME/muster/drills (~/.config/muster/drills).",
                "",
                "  muster drills new etcd-short-kill --from etcd-leader-kill"
            })
    public static final class New extends MusterCommand {

        /** The result. */
        record NewDrill(String name, String file) {}

        @Parameters(paramLabel = "NAME", description = "Name of the new drill.")
        private String name = "";

        @Option(
                names = "--from",
                paramLabel = "DRILL",
                description = "Drill or file to copy (default: etcd-leader-kill).")
        private String from = "etcd-leader-kill";

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() throws IOException {
            DrillFolder drills = context().drills();
            Path folder = context()
                    .ownDrills()
                    .orElseThrow(
                            () -> new UserException(CliError.NO_DRILL_FOLDER.with(), "set HOME or XDG_CONFIG_HOME"));
            Path file = drills.copy(drills.find(from), name, folder);
            format.print(terminal(), new NewDrill(name, file.toString()), _ -> file + "\n");
            notice("Edit that file. Next: muster drills show %1$s · muster run %1$s".formatted(name));
            return Exit.OK;
        }
    }

    /** {@code muster drills show NAME}. */
    @Command(name = "show", description = "Show the steps, checks and runbook of one drill.")
    public static final class Show extends MusterCommand {

        @Parameters(paramLabel = "DRILL", description = "Drill name (see: muster drills), or path to a drill file.")
        private String name = "";

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() {
            SourcedDrill sourced = DrillReader.withoutSecrets(context().drills().find(name));
            format.print(
                    terminal(), sourced.drill(), style -> new DrillScreen(style).show(sourced.drill(), sourced.text()));
            return Exit.OK;
        }
    }
}
