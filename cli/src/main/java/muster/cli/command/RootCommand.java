package muster.cli.command;

import muster.cli.context.CliContext;
import muster.cli.context.Version;
import picocli.CommandLine.Command;

/** {@code muster}, the parent of all commands. */
@Command(
        name = "muster",
        description = "Run failure drills on etcd, PostgreSQL and K3s; measure the impact.",
        synopsisSubcommandLabel = "COMMAND",
        versionProvider = Version.class,
        footer = {
            "",
            "Exit: 0 all holds, 1 broken, 2 undecided, 3 could not start,",
            "4 faults left open, 64 usage, 70 internal error, 130 interrupted."
        })
public record RootCommand(CliContext context) {}
