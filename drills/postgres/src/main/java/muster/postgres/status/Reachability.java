package muster.postgres.status;

/** How a server answered a status query. */
public enum Reachability {
    /** It reported its status. */
    ANSWERS("answers"),
    /** It runs, but accepts no session: it starts up, shuts down, or is a standby with {@code hot_standby = off}. */
    NOT_READY("not ready"),
    /** It runs, but has no connection left. */
    FULL("full"),
    /** It runs, but rejected the role, its password or the database. */
    LOGIN_REFUSED("login refused"),
    /** It runs, and failed to report its status. */
    FAILS("error"),
    /** A connection pooler answered, not a PostgreSQL server. */
    POOLER("pooler"),
    /** Nothing answered. */
    NO_ANSWER("no answer");

    private final String state;

    Reachability(String state) {
        this.state = state;
    }

    /** Returns the state in one or two words. */
    public String describe() {
        return state;
    }

    /** True if the server certainly runs. */
    public boolean up() {
        return this != NO_ANSWER && this != POOLER;
    }
}
