package muster.postgres.reconcile.table;

/**
 * What happened to a row after the fork, seen from one of two servers. Rows are identified by their primary keys. If a key was changed, the
 * row with the old key counts as deleted, and the row with the new key as inserted.
 */
public enum RowChange {
    ONLY_HERE("only here"),
    ONLY_THERE("only there"),
    CHANGED_HERE("changed here"),
    CHANGED_THERE("changed there"),
    CHANGED_ON_BOTH("changed on both sides"),
    /** Equal values do not make two writes one: after a withdrawal of 10 on each server, both have the same wrong balance. */
    EQUAL_ON_BOTH("equal writes on both sides"),
    DELETED_HERE("deleted here"),
    DELETED_THERE("deleted there"),
    CHANGED_HERE_DELETED_THERE("changed here, deleted there"),
    DELETED_HERE_CHANGED_THERE("deleted here, changed there"),
    /** The rows differ, and the WAL does not show which server changed them. */
    UNKNOWN("unknown");

    private final String text;

    RowChange(String text) {
        this.text = text;
    }

    /** Returns the text for tables, such as "changed here". */
    public String describe() {
        return text;
    }

    /** Returns the same change, seen from the other server. */
    public RowChange mirrored() {
        return switch (this) {
            case ONLY_HERE -> ONLY_THERE;
            case ONLY_THERE -> ONLY_HERE;
            case CHANGED_HERE -> CHANGED_THERE;
            case CHANGED_THERE -> CHANGED_HERE;
            case DELETED_HERE -> DELETED_THERE;
            case DELETED_THERE -> DELETED_HERE;
            case CHANGED_HERE_DELETED_THERE -> DELETED_HERE_CHANGED_THERE;
            case DELETED_HERE_CHANGED_THERE -> CHANGED_HERE_DELETED_THERE;
            case CHANGED_ON_BOTH, EQUAL_ON_BOTH, UNKNOWN -> this;
        };
    }

    /** True if rewinding this server would lose data. */
    public boolean lostByRewindHere() {
        return switch (this) {
            case ONLY_HERE,
                    CHANGED_HERE,
                    CHANGED_ON_BOTH,
                    EQUAL_ON_BOTH,
                    DELETED_HERE,
                    CHANGED_HERE_DELETED_THERE,
                    DELETED_HERE_CHANGED_THERE,
                    UNKNOWN -> true;
            case ONLY_THERE, CHANGED_THERE, DELETED_THERE -> false;
        };
    }

    /** True if the other server also changed the row, or if that is unknown. An operator must resolve such a conflict. */
    public boolean conflicts() {
        return switch (this) {
            case CHANGED_ON_BOTH, EQUAL_ON_BOTH, CHANGED_HERE_DELETED_THERE, DELETED_HERE_CHANGED_THERE, UNKNOWN ->
                true;
            case ONLY_HERE, ONLY_THERE, CHANGED_HERE, CHANGED_THERE, DELETED_HERE, DELETED_THERE -> false;
        };
    }
}
