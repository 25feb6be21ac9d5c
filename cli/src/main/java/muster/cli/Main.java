package muster.cli;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import muster.cli.command.RootCommand;
import muster.cli.context.CliContext;
import muster.cli.context.ErrorReporter;
import muster.cli.context.Terminal;
import muster.cli.context.UncaughtErrors;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import picocli.CommandLine;

/** The entry point of the {@code muster} program. */
public final class Main {

    private Main() {}

    /**
     * Runs one command and ends the process with its exit code.
     *
     * @param arguments the command line
     */
    public static void main(String[] arguments) {
        int exit = start(List.of(arguments));
        // System.exit searches the class path for a logger, which slows down a short command.
        if (exit != Exit.OK || Thread.activeCount() > 1) {
            System.exit(exit);
        }
    }

    /** Prepares the process and runs one command. Returns its exit code, also for an error in a thread that nobody waits for. */
    static int start(List<String> arguments) {
        Locale.setDefault(Locale.ROOT);
        CliContext context;
        try {
            context = CliContext.ofProcess(arguments);
        } catch (UserException e) {
            return new ErrorReporter(Terminal.ofProcess(System.getenv(), ErrorReporter.json(arguments)), arguments)
                    .report(e);
        }
        // The output of Java and of libraries also passes the terminal's filter.
        System.setOut(context.terminal().out());
        System.setErr(context.terminal().err());
        LibraryLogs.configure(arguments.contains("--debug"));
        UncaughtErrors errors = UncaughtErrors.watch(new ErrorReporter(context.terminal(), context.arguments()));
        return errors.exit(run(context));
    }

    /**
     * Runs one command.
     *
     * @return its exit code
     */
    static int run(CliContext context) {
        Terminal terminal = context.terminal();
        List<String> arguments = context.arguments();
        CommandLine command = Commands.of(context);
        ErrorReporter errorReporter = new ErrorReporter(terminal, arguments);
        command.setParameterExceptionHandler(errorReporter);
        command.setExecutionExceptionHandler(errorReporter);
        command.setExecutionStrategy(parsed -> execute(parsed, context, errorReporter));
        command.setOut(writer(terminal.help()));
        command.setErr(writer(terminal.err()));
        command.setColorScheme(CommandLine.Help.defaultColorScheme(
                terminal.outStyle().on() ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF));
        command.setCaseInsensitiveEnumValuesAllowed(true);
        try {
            return command.execute(arguments.toArray(String[]::new));
        } catch (VirtualMachineError | AssertionError | LinkageError e) {
            return errorReporter.defect(e);
        }
    }

    private static int execute(CommandLine.ParseResult parsed, CliContext context, ErrorReporter errorReporter) {
        Integer help = CommandLine.executeHelpRequest(parsed);
        if (help != null) {
            return help;
        }
        if (parsed.commandSpec().userObject() instanceof RootCommand && !parsed.hasSubcommand()) {
            context.terminal().out().println(Commands.WAYS_IN + "\nAll commands: muster --help");
            return Exit.OK;
        }
        try {
            if (context.givenState() != null) {
                context.state().restrictToOwner();
            }
        } catch (UserException e) {
            return errorReporter.handleExecutionException(
                    e, parsed.commandSpec().commandLine(), parsed);
        } catch (IOException e) {
            // Continue: reverting faults is more important than file permissions.
            context.terminal()
                    .err()
                    .println("muster: other users may be able to read %s: %s"
                            .formatted(context.state().path(), e));
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(stream, true, StandardCharsets.UTF_8);
    }
}
