package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import muster.engine.command.ShellCommand;
import muster.engine.error.Exit;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code muster completion}. */
@Command(
        name = "completion",
        description = "Print the shell completion script for bash and zsh.",
        footer = {"", "  source <(muster completion)"})
public final class CompletionCommand extends MusterCommand {

    @Override
    public Integer call() throws IOException {
        CommandLine root = spec().root().commandLine();
        stdout().println(AutoComplete.bash("muster", root));
        stdout().println("muster_home=" + ShellCommand.quote(context().home().toString()));
        stdout().print(Files.readString(context().home().resolve("cli/launcher/completion.bash")));
        return Exit.OK;
    }
}
