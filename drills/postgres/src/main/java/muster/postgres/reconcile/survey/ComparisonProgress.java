package muster.postgres.reconcile.survey;

/**
 * How far the work on the rows of one database is.
 *
 * @param work what is done with them
 * @param table the current table
 * @param data how much is done: of all tables that are compared, or of the differing rows of this table
 */
public record ComparisonProgress(Work work, String table, DataProgress data) {

    /** What is done with rows. */
    public enum Work {
        /** The rows of both servers are compared. */
        COMPARED,
        /** The differing rows are checked, and written to the files of a salvage. */
        PROCESSED
    }
}
