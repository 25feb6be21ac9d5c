package muster.cli.flags;

import muster.cli.context.CliError;
import muster.cli.context.TypedArguments;
import muster.engine.error.UserException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of a command that writes a page from runs, and can make the missing ones first. */
public final class MeasureFlags {

    private static final int MOST = 50;

    @Option(names = "--run", description = "Make the missing runs first, in one lab.")
    private boolean run;

    @Option(names = "--repeat", paramLabel = "N", description = "Like --run, until there are N runs of each drill.")
    private @Nullable Integer repeat;

    /**
     * Returns how many runs of each drill the command must have; 0 if it makes none.
     *
     * @throws UserException a usage error if the number is out of range
     */
    public int runs(TypedArguments typed) {
        if (repeat == null) {
            return run ? 1 : 0;
        }
        if (repeat < 1 || repeat > MOST) {
            throw UserException.usage(
                    CliError.INVALID_REPEAT.with(repeat, MOST),
                    typed.with("--repeat", "3").suggestion());
        }
        return repeat;
    }
}
