package muster.study.exam;

/**
 * What the evidence shows about one task.
 *
 * @param passed true if it shows that the task was done
 * @param why the reason in one sentence or more
 */
record TaskFinding(boolean passed, String why) {

    static TaskFinding passed(String why) {
        return new TaskFinding(true, why);
    }

    static TaskFinding failed(String why) {
        return new TaskFinding(false, why);
    }
}
