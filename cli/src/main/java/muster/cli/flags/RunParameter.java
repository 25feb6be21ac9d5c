package muster.cli.flags;

import muster.cli.context.CliContext;
import muster.engine.evidence.RunFolder;
import picocli.CommandLine.Parameters;

/** The recorded run that a command reads. */
public final class RunParameter {

    @Parameters(
            paramLabel = "RUN",
            arity = "0..1",
            description = "Run name, or drill name for its latest run (default: latest).")
    private String name = "latest";

    /** Returns the name as typed, for the next command. */
    public String name() {
        return name;
    }

    /**
     * Returns the folder of the selected run.
     *
     * @throws muster.engine.error.UserException if there is no such run
     */
    public RunFolder find(CliContext context) {
        return context.state().find(name);
    }
}
