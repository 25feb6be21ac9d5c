package muster.postgres.wal;

/**
 * Stands for the transactions that wrote or deleted one row after the fork. {@link DivergedHistory#transactions(RowWriters)} lists them.
 *
 * @param last the last transaction or subtransaction; 0 if there is none
 * @param earlier where the history has the one before it; 0 if there is none
 */
public record RowWriters(long last, long earlier) {

    /** No transaction wrote the row after the fork, or the WAL does not show which. */
    public static final RowWriters NONE = new RowWriters(0, 0);
}
