package muster.cli.command;

import java.time.temporal.ChronoUnit;
import java.util.List;
import muster.cli.context.CliError;
import muster.cli.context.InteractiveProgram;
import muster.cli.context.TerminalPrompt;
import muster.cli.flags.OutputFlags;
import muster.cli.screen.Paragraph;
import muster.cli.screen.TextTable;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.json.Json;
import muster.engine.storage.ByteSize;
import muster.sites.recovery.KeptCopies;
import muster.sites.recovery.KeptCopies.KeptCopy;
import muster.sites.recovery.ReconciledServers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code muster reconcile} for the full copies of losing servers' data. */
public final class KeptCopiesCommands {

    private KeptCopiesCommands() {}

    /** The flags that select a copy. */
    static final class CopyFlags {

        @Parameters(paramLabel = "COPY", index = "0", description = "Name of the copy (see: muster reconcile list).")
        private String name = "";

        @Option(
                names = "--server",
                paramLabel = "SERVER",
                description = "Server of the copy, if several have one of this name.")
        private @Nullable String server;

        KeptCopy find(KeptCopies copies) throws InterruptedException {
            return copies.find(name, server);
        }
    }

    /** {@code muster reconcile list}. */
    @Command(
            name = "list",
            description = "List the full copies of replaced data directories.",
            footer = {
                "",
                "A copy is kept on its server's machine until it is deleted.",
                "",
                "  muster reconcile list",
                "  muster reconcile open 20261121T064905Z",
                "  muster reconcile delete 20261121T064905Z"
            })
    public static final class Listing extends ReconciledServersCommand {

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() throws InterruptedException {
            try (ReconciledServers servers = open(false)) {
                KeptCopies.Listing listing = new KeptCopies(servers).list();
                if (format.json()) {
                    stdout().println(Json.writeIndented(listing));
                } else {
                    print(listing);
                }
                return listing.unknown().isEmpty() ? Exit.OK : Exit.UNDECIDED;
            }
        }

        private void print(KeptCopies.Listing listing) {
            if (listing.copies().isEmpty()) {
                notice("No copy is kept.");
            } else {
                TextTable table = new TextTable(false, false, true, false).row("copy", "server", "size", "made");
                for (KeptCopy copy : listing.copies()) {
                    table.row(
                            copy.name(),
                            copy.server(),
                            ByteSize.describe(copy.bytes()),
                            copy.at() == null
                                    ? ""
                                    : copy.at().truncatedTo(ChronoUnit.MINUTES).toString());
                }
                table.lines().forEach(stdout()::println);
            }
            listing.unknown().forEach(each -> notice(Paragraph.labelled("  not asked", 13, each)));
        }
    }

    /** {@code muster reconcile open COPY}. */
    @Command(
            name = "open",
            description = "Open a copy with psql.",
            footer = {
                "",
                "Starts a read-only server on a second copy, which no other machine can reach,",
                "and runs psql there. Stops the server when psql ends.",
                "",
                "  muster reconcile open 20261121T064905Z",
                "  muster reconcile open 20261121T064905Z -- -d shop -c 'TABLE purchase'"
            })
    public static final class Open extends ReconciledServersCommand {

        @Mixin
        private CopyFlags copy = new CopyFlags();

        @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "Arguments for psql, after --.")
        private List<String> arguments = List.of();

        @Override
        public Integer call() throws InterruptedException {
            List<String> command;
            try (ReconciledServers servers = open(false)) {
                KeptCopies copies = new KeptCopies(servers);
                command = copies.open(copy.find(copies), terminal().answers(), arguments);
            }
            return InteractiveProgram.run(command);
        }
    }

    /** {@code muster reconcile delete COPY}. */
    @Command(name = "delete", description = "Delete a copy permanently.")
    public static final class Delete extends ReconciledServersCommand {

        @Mixin
        private CopyFlags copy = new CopyFlags();

        @Option(names = "--confirm", paramLabel = "COPY", description = "Name of the copy; confirms without a prompt.")
        private @Nullable String confirm;

        @Override
        public Integer call() throws InterruptedException {
            try (ReconciledServers servers = open(true)) {
                KeptCopies copies = new KeptCopies(servers);
                KeptCopy found = copy.find(copies);
                String typed = confirm != null
                        ? confirm
                        : new TerminalPrompt(context())
                                .ask("This permanently deletes %s of %s. Type %s to continue: "
                                        .formatted(ByteSize.describe(found.bytes()), found.server(), found.name()));
                if (!found.name().equals(typed)) {
                    throw UserException.usage(
                            CliError.DELETION_NOT_CONFIRMED.with(found.name(), found.server()),
                            context().typed().with("--confirm", found.name()).suggestion());
                }
                copies.delete(found);
                notice("Deleted the copy %s of %s.".formatted(found.name(), found.server()));
                return Exit.OK;
            }
        }
    }
}
