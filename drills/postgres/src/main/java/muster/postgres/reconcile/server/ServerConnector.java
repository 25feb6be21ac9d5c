package muster.postgres.reconcile.server;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.PostgresOutcomes;
import muster.postgres.connection.SingleRowQuery;
import muster.postgres.error.PostgresError;

/**
 * Opens connections to one server.
 *
 * @param server the server
 * @param connections has the credentials
 */
public record ServerConnector(Member server, PostgresConnections connections) {

    /** The limit for one answer, without the time to read the database. */
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(10);

    /** The comparison of a whole table is a single query. Even slow disks and processors read more than this in a second. */
    private static final long BYTES_PER_SECOND = 1 << 20;

    /** JDBC counts milliseconds in 31 bits. */
    private static final Duration LONGEST = Duration.ofDays(24);

    /** The SQLSTATE after {@code lock_timeout} has expired. */
    private static final String LOCKED = "55P03";

    /** The SQLSTATE if the server has no free connection. */
    private static final String TOO_MANY_CONNECTIONS = "53300";

    /**
     * Settings that make the text of a value the same on every server, and under which a long transaction can end. They override those of
     * roles and databases.
     */
    public static final String SETTINGS =
            "SET timezone = 'UTC'; SET datestyle = 'ISO, YMD'; SET intervalstyle = 'postgres';"
                    + " SET bytea_output = 'hex'; SET extra_float_digits = 1; SET xmloption = 'content'; SET lc_monetary = 'C';"
                    + " SET array_nulls = on; SET quote_all_identifiers = off;"
                    + " SET standard_conforming_strings = on; SET search_path = ''; SET statement_timeout = 0;"
                    + " SET idle_in_transaction_session_timeout = 0; SET default_transaction_read_only = off;";

    /** Newer servers have more time limits than older ones. */
    private static final String UNLIMITED = """
            SELECT pg_catalog.set_config(name, '0', false) FROM pg_catalog.pg_settings
            WHERE name IN ('idle_session_timeout', 'transaction_timeout')
            """;

    /** The SQLSTATEs of a database that does not exist, and of one that accepts no connections. */
    private static final Set<String> CLOSED = Set.of("3D000", "55000");

    private static final Duration QUERY_LIMIT = Duration.ofSeconds(10);

    /** Connects to a database with {@link #SETTINGS}, so that the text of a value is the same on every server. */
    public Connection open(String database) throws SQLException {
        Connection connection = connect(database);
        try (Statement statement = connection.createStatement();
                ResultSet size = SingleRowQuery.one(
                        statement, "SELECT pg_catalog.pg_database_size(pg_catalog.current_database())")) {
            PostgresConnections.setSilence(connection, limit(size.getLong(1)));
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private Connection connect(String database) throws SQLException {
        Connection connection = connections.open(address(database), PostgresConnections.Purpose.ADMIN, WAIT_LIMIT);
        try (Statement statement = connection.createStatement()) {
            statement.execute(SETTINGS + " SET lock_timeout = '10s'; SET constraint_exclusion = off;" + UNLIMITED);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** Returns the limit for one answer from a database of this size. */
    static Duration limit(long bytes) {
        Duration limit = WAIT_LIMIT.plusSeconds(bytes / BYTES_PER_SECOND);
        return limit.compareTo(LONGEST) < 0 ? limit : LONGEST;
    }

    /** Connects to any database, for questions about the whole server. */
    public Connection open() throws SQLException {
        return first(this::connect);
    }

    /** Connects to a WAL sender that also accepts SQL. */
    Connection replication() throws SQLException {
        return first(database ->
                connections.openReplication(address(database), PostgresConnections.Purpose.ADMIN, QUERY_LIMIT));
    }

    private interface Opener {
        Connection open(String database) throws SQLException;
    }

    /**
     * Connects to the first usable database. No single one exists in every cluster. The template comes last, because no database can be
     * created from it during the connection.
     */
    private Connection first(Opener opener) throws SQLException {
        SQLException refused = null;
        for (String database : List.of("postgres", ownDatabase(), "template1")) {
            try {
                return opener.open(database);
            } catch (SQLException e) {
                if (!CLOSED.contains(String.valueOf(e.getSQLState()))) {
                    throw e;
                }
                refused = refused == null ? e : refused;
            }
        }
        throw Objects.requireNonNull(refused);
    }

    private String ownDatabase() {
        String path = server.client().getPath();
        return path == null || path.length() < 2 ? "postgres" : path.substring(1);
    }

    /** True if an error prevents the use of one database, but not of the server's others. */
    public static boolean concernsOneDatabase(SQLException error) {
        String state = String.valueOf(error.getSQLState());
        return !state.startsWith("08")
                && !state.startsWith("57P")
                && !state.equals(LOCKED)
                && !state.equals(TOO_MANY_CONNECTIONS);
    }

    /** Translates a server's error into an exception with advice for the operator. */
    public RuntimeException explain(SQLException error) {
        String state = String.valueOf(error.getSQLState());
        String text = "%s: %s".formatted(server.name(), PostgresOutcomes.describe(error));
        if (state.startsWith("28")) {
            return new UserException(
                    PostgresError.LOGIN_REJECTED.with(server.name(), PostgresOutcomes.describe(error)),
                    PostgresOutcomes.remedy(
                            error,
                            "put the role's password into ~/.pgpass, and check that pg_hba.conf allows a superuser's replication connection"),
                    error);
        }
        if (state.equals(LOCKED)) {
            return new UserException(
                    PostgresError.TABLE_LOCKED.with(text),
                    "wait until that has ended: SELECT pid, query FROM pg_stat_activity WHERE state = 'active'",
                    error);
        }
        if (state.equals("42501")) {
            return new UserException(
                    PostgresError.SERVER_UNREACHABLE.with(text),
                    "connect as a superuser: Muster reads the WAL and all rows",
                    error);
        }
        return new ClusterException(PostgresError.SERVER_UNREACHABLE.with(text), error);
    }

    /** The driver decodes the path of an address like a form, so that a plus sign would become a space. */
    private URI address(String database) {
        URI given = server.client();
        return URI.create("%s://%s/%s%s"
                .formatted(
                        given.getScheme(),
                        given.getRawAuthority(),
                        URLEncoder.encode(database, StandardCharsets.UTF_8),
                        given.getRawQuery() == null ? "" : "?" + given.getRawQuery()));
    }
}
