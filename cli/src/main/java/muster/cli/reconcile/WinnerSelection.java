package muster.cli.reconcile;

import muster.cli.context.CliError;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.postgres.reconcile.survey.SplitBrainReport;
import org.jspecify.annotations.Nullable;

/**
 * Determines which primary keeps its data, from the flags or by asking the operator.
 *
 * @param prompt asks the operator
 * @param winner the value of {@code --winner}; null if it was not given
 * @param confirm the value of {@code --confirm}; null if it was not given
 * @param command the command for suggestions
 */
public record WinnerSelection(
        DataLossConfirmation.Question prompt,
        @Nullable String winner,
        @Nullable String confirm,
        ShellCommand command) {

    /** Returns the report as seen from the losing server, if {@code --winner} names the other one. */
    public SplitBrainReport seen(SplitBrainReport findings) {
        return winner == null ? findings : from(findings, winner);
    }

    /** Returns the report as seen from the losing server. */
    public SplitBrainReport from(SplitBrainReport findings, String wins) {
        if (findings.sides().getLast().server().equals(wins)) {
            return findings;
        }
        if (findings.sides().getFirst().server().equals(wins)) {
            return findings.mirrored();
        }
        throw UserException.usage(
                CliError.UNKNOWN_WINNER.with(
                        wins,
                        findings.sides().getFirst().server(),
                        findings.sides().getLast().server()),
                Suggestion.of("%s", command.with("--dry-run")));
    }

    /**
     * Returns the name of the server whose data is kept.
     *
     * @throws UserException if it was not given and there is no terminal to ask
     */
    public String winner(SplitBrainReport findings) {
        if (winner != null) {
            return winner;
        }
        String typed = prompt.ask("Which server's data do you want to keep? Type %s or %s: "
                .formatted(
                        findings.sides().getFirst().server(),
                        findings.sides().getLast().server()));
        if (typed == null) {
            throw UserException.usage(
                    CliError.WINNER_NEEDS_TERMINAL.with(),
                    Suggestion.of(
                            "%s --winner %s --confirm %s",
                            command,
                            findings.sides().getLast().server(),
                            findings.sides().getFirst().server()));
        }
        return typed;
    }

    /**
     * Asks for the confirmation, unless a flag gives it.
     *
     * @throws UserException if the operator does not type the name of the server to rewind
     */
    public void requireConfirmation(String wins, String loses) {
        String typed = confirm == null
                ? prompt.ask(
                        "%s will be rewound and then follow %s. Type %s to continue: ".formatted(loses, wins, loses))
                : confirm;
        if (!loses.equals(typed)) {
            throw UserException.usage(
                    CliError.REWIND_NOT_CONFIRMED.with(loses, typed == null ? "" : " (got \"%s\")".formatted(typed)),
                    Suggestion.of("%s --winner %s --confirm %s", command, wins, loses));
        }
    }
}
