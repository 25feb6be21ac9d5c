package muster.engine.drill;

/**
 * One step of a runbook.
 *
 * @param action what to do and why, in Markdown
 * @param where the server on which the command runs
 * @param command the shell command; empty if the step has none
 * @param changes true if the command changes the cluster; false if it only reads
 * @param shows how to read the output, in Markdown; may be empty
 */
public record RunbookStep(String action, Where where, String command, boolean changes, String shows) {

    /** The server on which a command runs. */
    public enum Where {
        /** Any server, or a machine of the operator. */
        ANY,
        /** Each server, one after the other. */
        EACH,
        /** The server whose member is in question. */
        MEMBER,
        /** The server of the PostgreSQL primary. */
        PRIMARY,
        /** The server of a PostgreSQL standby. */
        STANDBY,
        /** The PostgreSQL primary that a standby replaces. */
        OLD_PRIMARY,
        /** The PostgreSQL standby that is promoted. */
        NEW_PRIMARY,
        /** The primary of a split brain whose own writes are discarded. */
        LOSER,
        /** The primary of a split brain that stays. */
        WINNER,
        /** The server of an etcd member that keeps its data, and that others join. */
        SURVIVOR,
        /** Each server but the survivor, one after the other. */
        OTHERS
    }

    /** Creates a step without a command. */
    public RunbookStep(String action) {
        this(action, Where.ANY, "", false, "");
    }
}
