package muster.cli.flags;

import java.time.Duration;
import muster.catalog.DurationFormat;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.application.ProbeSettings;
import muster.engine.error.UserException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The one time of a prediction that no object of the cluster shows. */
public final class StartWithinFlag {

    private static final String NAME = "--start-within";

    @Option(
            names = NAME,
            paramLabel = "DURATION",
            description = "How long a new pod may take until it serves (default: 30s).")
    private @Nullable String typed;

    public Duration value(CliContext context) {
        return typed == null
                ? ProbeSettings.START_WITHIN
                : DurationFormat.parse(typed)
                        .orElseThrow(() -> UserException.usage(
                                CliError.INVALID_DURATION.with(NAME, typed),
                                context.typed().with(NAME, "2m").suggestion()));
    }
}
