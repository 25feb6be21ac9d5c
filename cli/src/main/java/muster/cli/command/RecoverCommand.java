package muster.cli.command;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code muster recover …}. */
@Command(
        name = "recover",
        description = "Recover an etcd cluster that has lost quorum.",
        subcommands = RecoverEtcdCommand.class,
        synopsisSubcommandLabel = "COMMAND")
public final class RecoverCommand extends MusterCommand {

    @Override
    public Integer call() {

        throw new CommandLine.ParameterException(spec().commandLine(), "missing subcommand: muster recover etcd");
    }
}
