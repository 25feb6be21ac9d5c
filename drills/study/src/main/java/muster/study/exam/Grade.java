package muster.study.exam;

/**
 * The result of one task.
 *
 * @param task the task
 * @param passed true if the evidence shows that the task was done
 * @param why what the evidence shows, in one sentence
 * @param run the name of the run with the evidence
 */
public record Grade(ExamTask task, boolean passed, String why, String run) {}
