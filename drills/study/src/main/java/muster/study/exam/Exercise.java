package muster.study.exam;

import java.time.Duration;
import java.util.List;

/**
 * An exercise that a person solves on paper or in a text, and checks alone. Muster never writes an answer.
 *
 * @param id its name on the command line and in stored results
 * @param title names the exercise
 * @param length the time limit
 * @param task what to explain or to draw
 * @param checklist questions about a good answer, each of which can be answered with yes or no
 */
public record Exercise(String id, String title, Duration length, String task, List<String> checklist) {

    /** The usual length of an essay. */
    public static final int WORDS = 1_500;

    /** A shorter text cannot answer a checklist, and earns no points. */
    public static final int FEWEST_WORDS = 100;

    public Exercise {
        checklist = List.copyOf(checklist);
    }

    Exercise(String id, String title, int minutes, String task, String... checklist) {
        this(id, title, Duration.ofMinutes(minutes), task, List.of(checklist));
    }
}
