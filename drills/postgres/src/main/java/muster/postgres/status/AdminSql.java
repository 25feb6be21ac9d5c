package muster.postgres.status;

import java.net.URI;
import java.util.List;
import java.util.Set;

/** The statements that an operator runs to change a server's state. Names from servers are quoted as PostgreSQL requires. */
final class AdminSql {

    /** Applies a changed setting. */
    static final String RELOAD = "SELECT pg_reload_conf()";

    static final String PROMOTE = "SELECT pg_promote() WHERE pg_is_in_recovery()";
    static final String RESUME_REPLAY = "SELECT pg_wal_replay_resume()";
    static final String READ_ONLY = "default_transaction_read_only";
    static final String WRITE_IN_THIS_SESSION = "SET %s = off".formatted(READ_ONLY);

    /** The reserved words that people give to roles, databases and subscriptions. */
    private static final Set<String> RESERVED =
            Set.of("all", "analyze", "default", "group", "order", "primary", "table", "user");

    private AdminSql() {}

    static String createSlot(String slot) {
        return "SELECT pg_create_physical_replication_slot(%1$s) WHERE %1$s NOT IN (SELECT slot_name FROM pg_replication_slots)"
                .formatted(literal(slot));
    }

    /** Reads the end of the file to which the server writes its standard error. The start may split a character. */
    static String endOfStderr(long bytes) {
        return "SELECT encode(pg_read_binary_file('/proc/self/fd/2', -%1$d, %1$d), 'escape')".formatted(bytes);
    }

    static String enableSubscription(String name) {
        return "ALTER SUBSCRIPTION %s ENABLE".formatted(identifier(name));
    }

    static String limitConnections(boolean role, String name, long limit) {
        return "ALTER %s %s CONNECTION LIMIT %d".formatted(role ? "ROLE" : "DATABASE", identifier(name), limit);
    }

    static String set(String setting, String value) {
        return "ALTER SYSTEM SET %s = %s".formatted(setting, value.matches("on|off|\\d+") ? value : literal(value));
    }

    /** Lets one more standby confirm commits, of which as many as before must. */
    static String alsoWaitFor(SynchronousStandbys wanted, List<String> names) {
        return set(SynchronousStandbys.SETTING, wanted.including(names));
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
        return appendToUpstream(address);
    }

    /** Like {@link #followWithItsLogin}, for the name under which a standby streams. The name is one that needs no quotes. */
    static String streamAs(String name, String separator) {
        return appendToUpstream(separator + "application_name=" + name);
    }

    private static String appendToUpstream(String parameters) {
        return "SELECT format('ALTER SYSTEM SET primary_conninfo = %%L', current_setting('primary_conninfo') || %s)"
                .formatted(literal(parameters));
    }

    /** Returns a server's address as a connection string of libpq. */
    static String connection(URI server, String role) {
        return "host=%s port=%d user=%s".formatted(word(server.getHost()), server.getPort(), word(role));
    }

    /** Returns a database as psql's option {@code -d} takes it. */
    static String database(String name) {
        return name.matches("\\w+") ? name : "dbname=" + word(name);
    }

    private static String word(String value) {
        return value.matches("[A-Za-z0-9_.:-]+")
                ? value
                : "'%s'".formatted(value.replace("\\", "\\\\").replace("'", "\\'"));
    }

    static String literal(String value) {
        String quoted = "'%s'".formatted(value.replace("'", "''").replace("\\", "\\\\"));
        return value.contains("\\") ? " E" + quoted : quoted;
    }

    private static String identifier(String name) {
        return name.matches("[a-z_][a-z0-9_]*") && !RESERVED.contains(name)
                ? name
                : "\"%s\"".formatted(name.replace("\"", "\"\""));
    }
}
