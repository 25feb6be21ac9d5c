package muster.postgres.wal;

/** The origin of a row version that was written after the fork. */
public sealed interface RowOrigin {

    /** The row was inserted after the fork. It may have been updated since. */
    record Inserted() implements RowOrigin {}

    /**
     * The row existed at the fork.
     *
     * @param base the position of the row's version at the fork
     */
    record Existed(Tuple base) implements RowOrigin {}

    /** The origin is unknown, because the table was rewritten after the fork and row positions changed. */
    record Unknown() implements RowOrigin {}
}
