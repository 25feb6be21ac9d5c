package muster.cli.screen;

import java.util.List;
import muster.study.exam.ExamView;
import muster.study.exam.Exercise;
import muster.study.exam.ExerciseResult;

/** Shows an exercise. */
public final class ExerciseScreen {

    private final Style style;

    /** @param style the style of the text */
    public ExerciseScreen(Style style) {
        this.style = style;
    }

    /** Returns the task with its time limit. */
    public String task(Exercise exercise) {
        StringBuilder screen = new StringBuilder("\n")
                .append(style.strong("%s: %d minutes"
                        .formatted(
                                Paragraph.line(exercise.title()),
                                exercise.length().toMinutes())))
                .append('\n');
        Paragraph.wrap(exercise.task(), Paragraph.COLUMNS)
                .forEach(line -> screen.append(line).append('\n'));
        return screen.append('\n').toString();
    }

    /** Returns a question of a checklist, with room for the answer on its last line. */
    public String question(String text) {
        return "  - %s ".formatted(String.join("\n    ", Paragraph.wrap(text + " [y/N]", Paragraph.COLUMNS - 8)));
    }

    /** Returns the tasks to choose from, and marks those of the exit test. */
    public String list(List<Exercise> all, List<Exercise> exitTest) {
        TextTable table = new TextTable(true, false, true, false);
        for (int index = 0; index < all.size(); index++) {
            Exercise task = all.get(index);
            table.row(
                    Integer.toString(index + 1),
                    task.id() + (exitTest.contains(task) ? " *" : ""),
                    task.length().toMinutes() + " min",
                    task.title());
        }
        return String.join("\n", table.lines())
                + "\n\n  * in the exit test, and the default. Choose another with --task NAME.\n";
    }

    /** Returns the points, whether they pass, and the questions to work on. */
    public String result(ExerciseResult result) {
        Long words = result.words();
        StringBuilder screen = new StringBuilder("%n%s%s, %d of %d points of the checklist%n"
                .formatted(
                        words == null ? "Done in " : words + " words in ",
                        ExamView.clock(result.taken()),
                        result.points(),
                        result.points() + result.missed().size()));
        screen.append(
                        result.passed()
                                ? "  " + style.good("✓") + " Passed, by your own answers."
                                : Paragraph.labelled(
                                        "  ✗", 4, "Not passed: %s.".formatted(String.join("; ", result.shortfalls()))))
                .append('\n');
        if (words == null || words >= Exercise.FEWEST_WORDS) {
            result.missed()
                    .forEach(question -> screen.append(Paragraph.labelled("  missed", 10, question))
                            .append('\n'));
        }
        return screen.toString();
    }
}
