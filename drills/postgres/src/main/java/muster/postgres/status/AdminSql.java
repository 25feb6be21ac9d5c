package muster.postgres.status;

import java.net.URI;

/** The statements that an operator runs to change a server's state. Names from servers are quoted as PostgreSQL requires. */
final class AdminSql {

    /** Applies a changed setting. */
    static final String RELOAD = "SELECT pg_reload_conf()";

    static final String PROMOTE = "SELECT pg_promote()";
    static final String RESUME_REPLAY = "SELECT pg_wal_replay_resume()";
    static final String READ_ONLY = "default_transaction_read_only";
    static final String WRITE_IN_THIS_SESSION = "SET %s = off".formatted(READ_ONLY);

    /** Ends the sessions that were idle for the longest time. */
    static final String END_IDLE_SESSIONS = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
            + " WHERE state = 'idle' AND backend_type = 'client backend' ORDER BY state_change LIMIT 5";

    private AdminSql() {}

    static String dropSlot(String slot) {
        return "SELECT pg_drop_replication_slot(%s)".formatted(literal(slot));
    }

    static String createSlot(String slot) {
        return "SELECT pg_create_physical_replication_slot(%s)".formatted(literal(slot));
    }

    static String endSession(int process) {
        return "SELECT pg_terminate_backend(%d)".formatted(process);
    }

    static String set(String setting, String value) {
        return "ALTER SYSTEM SET %s = %s".formatted(setting, value.matches("on|off|\\d+") ? value : literal(value));
    }

    static String waitFor(String standbys) {
        return "ALTER SYSTEM SET synchronous_standby_names = %s".formatted(literal(standbys));
    }

    static String allowWrites(String database) {
        return "ALTER DATABASE %s SET %s = off".formatted(identifier(database), READ_ONLY);
    }

    static String allowReplication(String role) {
        return "ALTER ROLE %s REPLICATION".formatted(identifier(role));
    }

    static String allowMonitoring(String role) {
        return "GRANT pg_monitor TO %s".formatted(identifier(role));
    }

    /** Makes a standby stream from another server. */
    static String follow(URI upstream, String role) {
        return "ALTER SYSTEM SET primary_conninfo = %s".formatted(literal(connection(upstream, role)));
    }

    /**
     * Returns a query whose result is the statement that makes a standby stream from another server with the login that it has. The login may
     * contain a password, which must not be printed. Of two values for a parameter, libpq takes the last.
     *
     * @param separator what {@link ReplayState.Upstream#separator} says
     */
    static String followWithItsLogin(URI upstream, String separator) {
        String address = separator.equals(" ")
                ? " host=%s port=%d".formatted(word(upstream.getHost()), upstream.getPort())
                : "%shost=%s&port=%d".formatted(separator, upstream.getHost(), upstream.getPort());
        return "SELECT format('ALTER SYSTEM SET primary_conninfo = %%L', current_setting('primary_conninfo') || %s)"
                .formatted(literal(address));
    }

    /** Returns a server's address as a connection string of libpq. */
    static String connection(URI server, String role) {
        return "host=%s port=%d user=%s".formatted(word(server.getHost()), server.getPort(), word(role));
    }

    private static String word(String value) {
        return value.matches("[A-Za-z0-9_.:-]+")
                ? value
                : "'%s'".formatted(value.replace("\\", "\\\\").replace("'", "\\'"));
    }

    private static String literal(String value) {
        String quoted = "'%s'".formatted(value.replace("'", "''").replace("\\", "\\\\"));
        return value.contains("\\") ? " E" + quoted : quoted;
    }

    private static String identifier(String name) {
        return name.matches("[a-z_][a-z0-9_]*") ? name : "\"%s\"".formatted(name.replace("\"", "\"\""));
    }
}
