package muster.cli.reconcile;

import java.util.List;
import muster.cli.context.CliError;
import muster.cli.screen.LiveLine;
import muster.cli.screen.Paragraph;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.postgres.reconcile.DataLossConsent;
import muster.postgres.reconcile.survey.Unsalvageable;
import org.jspecify.annotations.Nullable;

/**
 * Asks an operator to accept the loss of committed changes that could not be salvaged.
 *
 * @param question asks the operator
 * @param line prints the changes
 * @param accepted true if the command line already accepts the loss
 * @param command the command line that accepts the loss
 */
public record DataLossConfirmation(Question question, LiveLine line, boolean accepted, ShellCommand command)
        implements DataLossConsent {

    private static final int INDENT = 12;
    private static final String YES = "yes";

    /** Asks a question at a terminal. */
    public interface Question {
        /** Returns the typed answer; null if there is no interactive terminal. */
        @Nullable
        String ask(String question);
    }

    @Override
    public void require(List<Unsalvageable> lost) {
        line.set(null);
        for (Unsalvageable each : lost) {
            line.println(Paragraph.labelled("  NOT saved", INDENT, each.sentence()));
        }
        if (accepted) {
            return;
        }
        boolean copied = lost.stream().noneMatch(each -> each.kind() == Unsalvageable.Kind.NO_COPY);
        String typed = question.ask("Muster cannot save these, and the rewind deletes them."
                + (copied ? " A full copy of the data is kept." : "")
                + " Type yes to rewind anyway: ");
        if (!YES.equals(typed)) {
            throw new UserException(
                    CliError.DATA_LOSS_NOT_ACCEPTED.with(lost.size(), lost.size() == 1 ? "item" : "items"),
                    Suggestion.of("save them by hand, or accept the loss: %s", command));
        }
    }
}
