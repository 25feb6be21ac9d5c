package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import muster.engine.command.ShellCommand;
import muster.engine.error.Exit;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code muster completion}. */
@Command(
        name = "completion",
        description = "Print the shell completion script for bash and zsh.",
        footer = {"", "  source <(muster completion)"})
public final class CompletionCommand extends MusterCommand {

    /** The shells for which the script works. */
    enum ShellKind {
        bash,
        zsh
    }

    // kubectl and etcdctl need the shell's name, so people type it.
    @SuppressWarnings("UnusedVariable")
    @Parameters(paramLabel = "bash|zsh", arity = "0..1", description = "Shell; both get the same script.")
    private ShellKind shell = ShellKind.bash;

    @Override
    public Integer call() throws IOException {
        CommandLine root = spec().root().commandLine();
        stdout().println(AutoComplete.bash("muster", root));
        stdout().println("muster_home=" + ShellCommand.quote(context().home().toString()));
        stdout().print(Files.readString(context().home().resolve("cli/launcher/completion.bash")));
        return Exit.OK;
    }
}
