package muster.cli.flags;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import muster.catalog.DrillReader;
import muster.catalog.SourcedDrill;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.shape.QuantityFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of every command that runs drills, for a cluster that is not steady before the fault. */
public final class SteadinessFlags {

    /** The option that injects although the cluster is not steady. */
    public static final String ALLOW = "--allow-unsteady";

    /** The option that replaces the rate of a drill's load. */
    public static final String RATE = "--rate";

    private static final int LOW_RATE = 50;
    private static final String VARIABLE = "MUSTER_ALLOW_UNSTEADY";

    @Option(names = ALLOW, description = "Inject even if calls fail before the fault. Also: " + VARIABLE + "=1.")
    private boolean allow;

    @Option(names = RATE, paramLabel = "CALLS", description = "Calls per second, instead of the drill's rate.")
    private @Nullable String rate;

    /** Returns the flags of a command whose figures do not depend on steady calls. */
    public static SteadinessFlags allowing() {
        SteadinessFlags flags = new SteadinessFlags();
        flags.allow = true;
        return flags;
    }

    /**
     * Checks the values; call this before a lab is started.
     *
     * @throws UserException if the rate or the variable is invalid
     */
    public void validate(CliContext context) {
        allowsUnsteady(context.environment());
        if (rate != null) {
            calls(context, rate);
        }
    }

    /** True if a drill goes on although the cluster is not steady. */
    public boolean allowsUnsteady(Map<String, String> environment) {
        String value = environment.getOrDefault(VARIABLE, "");
        return switch (value.strip().toLowerCase(Locale.ROOT)) {
            case "1", "true", "yes" -> true;
            case "", "0", "false", "no" -> allow;
            default ->
                throw UserException.usage(
                        CliError.INVALID_SWITCH_VARIABLE.with(VARIABLE, value), "export " + VARIABLE + "=1");
        };
    }

    /** Returns the drill with the rate of these flags. */
    public SourcedDrill apply(CliContext context, SourcedDrill drill) {
        return rate == null ? drill : DrillReader.withRate(drill, calls(context, rate));
    }

    /** Returns the rate that replaces those of the drills; empty if they keep theirs. */
    public Optional<Integer> rate(CliContext context) {
        return Optional.ofNullable(rate).map(text -> calls(context, text));
    }

    /** Returns the typed command for a busier machine: first with a low rate, then without the wait. Empty if it has both. */
    public Optional<Suggestion> gentler(CliContext context) {
        if (rate(context).filter(calls -> calls <= LOW_RATE).isEmpty()) {
            return Optional.of(
                    context.typed().with(RATE, Integer.toString(LOW_RATE)).suggestion());
        }
        return allowsUnsteady(context.environment())
                ? Optional.empty()
                : Optional.of(context.typed().withSwitch(ALLOW).suggestion());
    }

    private static int calls(CliContext context, String text) {
        int calls = text.matches("[0-9]{1,6}(/s)?") ? Integer.parseInt(text.replace("/s", "")) : 0;
        if (calls < 1 || calls > QuantityFormat.RATE_LIMIT) {
            throw UserException.usage(
                    CliError.INVALID_RATE.with(text, QuantityFormat.RATE_LIMIT),
                    context.typed().with(RATE, "50").suggestion());
        }
        return calls;
    }
}
