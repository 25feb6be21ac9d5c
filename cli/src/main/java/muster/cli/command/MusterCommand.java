package muster.cli.command;

import java.io.PrintStream;
import java.util.concurrent.Callable;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.engine.evidence.StateFolder;
import muster.sites.SiteContext;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command below {@link RootCommand}. picocli creates it and sets its flags; {@link #call} returns the exit code. */
@Command
public abstract class MusterCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    final CommandSpec spec() {
        return spec;
    }

    final CliContext context() {
        return ((RootCommand) spec.root().userObject()).context();
    }

    final Terminal terminal() {
        return context().terminal();
    }

    final StateFolder state() {
        return context().state();
    }

    final SiteContext sites() {
        return context().sites();
    }

    /** The stream for data. */
    final PrintStream stdout() {
        return terminal().out();
    }

    /** Prints a line on standard error. */
    final void notice(String text) {
        context().notice(text);
    }
}
