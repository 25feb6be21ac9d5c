package muster.cli.command;

import muster.cli.context.CliError;
import muster.engine.error.UserException;
import picocli.CommandLine.Command;

/** {@code muster recover …}. */
@Command(
        name = "recover",
        description = "Recover an etcd cluster that has lost quorum.",
        subcommands = RecoverEtcdCommand.class,
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "  muster recover etcd --site home --dry-run"})
public final class RecoverCommand extends MusterCommand {

    @Override
    public Integer call() {

        throw UserException.usage(
                CliError.ARGUMENT_MISSING.with("recover", "a command", "etcd"), "muster recover etcd --help");
    }
}
