package muster.cli.screen;

import muster.study.exam.Exercise;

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
}
