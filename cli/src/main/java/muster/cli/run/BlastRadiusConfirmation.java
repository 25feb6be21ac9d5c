package muster.cli.run;

import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.context.TerminalPrompt;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.plan.Plan;
import org.jspecify.annotations.Nullable;

/** Asks for the site's name before a drill that exceeds the cluster's fault tolerance, or deletes pods. */
public final class BlastRadiusConfirmation {

    private final CliContext context;
    private final @Nullable String given;

    /**
     * @param context the state folder, terminal, environment and arguments
     * @param given the value of {@code --confirm}; null if it was not given
     */
    public BlastRadiusConfirmation(CliContext context, @Nullable String given) {
        this.context = context;
        this.given = given;
    }

    /** @throws UserException if the plan needs a confirmation and the typed name is missing or wrong */
    void require(Plan plan) {
        if (!plan.exceeds()
                && (plan.applications() == null
                        || plan.applications().irreversible().isEmpty())) {
            return;
        }
        String typed =
                given == null ? new TerminalPrompt(context).ask("Type %s to continue: ".formatted(plan.site())) : given;
        if (!plan.site().equals(typed)) {
            String got = typed == null ? "" : " (got \"%s\")".formatted(typed);
            throw UserException.usage(
                    plan.exceeds()
                            ? CliError.BLAST_RADIUS_NOT_CONFIRMED.with(plan.drill(), plan.site(), got)
                            : CliError.DELETIONS_NOT_CONFIRMED.with(plan.drill(), plan.site(), got),
                    context.arguments().contains("run")
                            ? context.typed().with("--confirm", plan.site()).suggestion()
                            : Suggestion.of("muster run %s --confirm %s", plan.drill(), plan.site()));
        }
    }
}
