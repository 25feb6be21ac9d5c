package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.Callable;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.engine.command.ShellCommand;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code muster completion}. */
@Command(
        name = "completion",
        description = "Print the shell completion script for bash and zsh.",
        footer = {"", "  source <(muster completion)"})
public final class CompletionCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private final CliContext context;

    /** @param context the state folder, terminal, environment and arguments */
    public CompletionCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        CommandLine root = spec.root().commandLine();
        Terminal terminal = context.terminal();
        terminal.out().println(AutoComplete.bash("muster", root));
        terminal.out()
                .println("muster_home=" + ShellCommand.quote(context.home().toString()));
        terminal.out().print(Files.readString(context.home().resolve("cli/launcher/completion.bash")));
        terminal.out().flush();
        return 0;
    }
}
