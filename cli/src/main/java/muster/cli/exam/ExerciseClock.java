package muster.cli.exam;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.context.TerminalPrompt;
import muster.cli.screen.ExerciseScreen;
import muster.cli.screen.LiveLine;
import muster.engine.error.UserException;
import muster.study.exam.ExamView;
import muster.study.exam.Exercise;
import muster.study.exam.ExerciseResult;
import org.jspecify.annotations.Nullable;

/** Shows the time while a person works on an exercise, and then asks the questions of its checklist. */
public final class ExerciseClock {

    private final CliContext context;

    /**
     * @param command the command, for the error message
     * @throws UserException if there is no terminal to ask on
     */
    public ExerciseClock(CliContext context, String command) {
        this.context = context;
        if (!context.terminal().answers()) {
            throw UserException.usage(CliError.TERMINAL_NEEDED.with(command), "start it in a terminal");
        }
    }

    /**
     * Waits until the person presses Enter. The time limit ends nothing.
     *
     * @param progress a text to show next to the time; may be empty
     * @return the time taken
     */
    public Duration run(Exercise exercise, Supplier<String> progress) {
        Instant start = Instant.now();
        try (LiveLine line = context.liveLine()) {
            line.set(() -> "  %s. %sEnter ends.".formatted(left(exercise.length(), start), progress.get()));
            var _ = new TerminalPrompt(context).ask("");
        }
        return Duration.between(start, Instant.now());
    }

    private static String left(Duration length, Instant start) {
        Duration left = length.minus(Duration.between(start, Instant.now()));
        return left.isNegative()
                ? "Time is over since " + ExamView.clock(left.negated())
                : ExamView.clock(left) + " left";
    }

    /**
     * Asks every question of the checklist, and saves the result. An essay with hardly any words gets no questions.
     *
     * @param words the length of an essay; null for a drawing
     */
    public ExerciseResult judge(Exercise exercise, Duration taken, @Nullable Long words) throws IOException {
        List<String> ticked = new ArrayList<>();
        if (words == null || words >= Exercise.FEWEST_WORDS) {
            for (String question : exercise.checklist()) {
                String answer = new TerminalPrompt(context)
                        .ask(new ExerciseScreen(context.terminal().errStyle()).question(question));
                if (Objects.requireNonNullElse(answer, "").matches("[yY].*")) {
                    ticked.add(question);
                }
            }
        }
        ExerciseResult result = ExerciseResult.of(
                exercise,
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                taken.truncatedTo(ChronoUnit.SECONDS),
                words,
                ticked);
        result.write(context.state().exams());
        return result;
    }
}
