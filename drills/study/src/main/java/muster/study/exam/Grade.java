package muster.study.exam;

import org.jspecify.annotations.Nullable;

/**
 * The result of one task.
 *
 * @param task the task
 * @param passed true if the evidence shows that the task was done
 * @param why what the evidence shows, in one sentence
 * @param run the name of the run with the evidence
 * @param hint how to meet the task, then a command on each further line; null if it is passed, and in results of earlier versions
 */
public record Grade(
        ExamTask task,
        boolean passed,
        String why,
        String run,
        @Nullable String hint) {

    /** Creates a grade without a hint. */
    public Grade(ExamTask task, boolean passed, String why, String run) {
        this(task, passed, why, run, null);
    }

    /** Returns only what the evidence decides. */
    public Grade withoutHint() {
        return new Grade(task, passed, why, run);
    }
}
