package muster.postgres.status;

import java.net.UnknownHostException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;
import muster.engine.member.Member;
import muster.postgres.connection.PostgresOutcomes;
import muster.postgres.connection.ServerAddress;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;

/**
 * Why a server did not report its status.
 *
 * @param contact how it answered; never {@link Reachability#ANSWERS}
 * @param message the error of the server or of the driver
 * @param remedy what the operator can do about it; null if the error does not tell
 * @param refused true if its host said that nothing listens on the port, which a time-out does not show
 */
record ServerFailure(
        Reachability contact, String message, @Nullable Suggestion remedy, boolean refused) {

    /**
     * The SQLSTATE of protocol violations. PgBouncer uses it for most of its own errors. A PostgreSQL server never returns it to a client
     * that follows the protocol.
     */
    static final String PROTOCOL_VIOLATION = "08P01";

    private static final String NOT_ALLOWED = "42501";
    private static final String CANNOT_CONNECT_NOW = "57P03";
    private static final String TOO_MANY_CONNECTIONS = "53300";
    private static final String NO_SUCH_DATABASE = "3D000";
    private static final String DATABASE_CLOSED = "55000";
    private static final String SYNTAX_ERROR = "42601";

    /** The driver's SQLSTATE if the server requests a password and there is none, or if it does not support TLS. */
    private static final String REJECTED = "08004";

    /** PgBouncer's errors for unknown parameters and databases, whatever SQLSTATE its version uses. */
    private static final List<String> PGBOUNCER = List.of("unsupported startup parameter", "no such database:");

    /** The usual name of the superuser, for servers that do not tell theirs. */
    static final String ANY_SUPERUSER = "postgres";

    ServerFailure(Reachability contact, String message, @Nullable Suggestion remedy) {
        this(contact, message, remedy, false);
    }

    /**
     * Classifies an error.
     *
     * @param server the queried server
     * @param role the role that was used
     * @param waited how long it took until the error
     */
    static ServerFailure of(
            Member server, String role, SQLException error, Duration waited, OperatorCommands commands) {
        if (PostgresOutcomes.silent(error)) {
            return new ServerFailure(
                    Reachability.NO_ANSWER, "no answer within %d ms".formatted(waited.toMillis() / 100 * 100), null);
        }
        String message = PostgresOutcomes.describe(error);
        Optional<String> sockets = ServerAddress.socketFolder(server.client());
        if (sockets.isPresent() && PostgresOutcomes.connectionRefused(error)) {
            message = "no server accepts connections at %s/.s.PGSQL.%d"
                    .formatted(ForeignText.line(sockets.get()), server.client().getPort());
        }
        if (caused(error, UnknownHostException.class)) {
            return new ServerFailure(
                    Reachability.NO_ANSWER, "unknown host " + message, Suggestion.of("correct the name of the host"));
        }
        if (!fromServer(error) && aboutTls(error)) {
            return new ServerFailure(
                    Reachability.LOGIN_REFUSED,
                    ForeignText.line(String.valueOf(error.getMessage())),
                    Suggestion.of("set PGSSLMODE, and sslrootcert=FILE in the address, to what the server offers"));
        }
        if (fromPooler(error)) {
            return new ServerFailure(Reachability.POOLER, message, behind(server, role, message));
        }
        String state = String.valueOf(error.getSQLState());
        return switch (state) {
            case CANNOT_CONNECT_NOW -> new ServerFailure(Reachability.NOT_READY, message, null);
            case TOO_MANY_CONNECTIONS -> new ServerFailure(Reachability.FULL, message, null);
            case NO_SUCH_DATABASE, DATABASE_CLOSED ->
                new ServerFailure(
                        Reachability.LOGIN_REFUSED,
                        message,
                        Suggestion.of(
                                "name an existing database: %s",
                                HostCommands.address(
                                        server.client(), server.client().getUserInfo(), "/postgres")));
            default -> {
                if (state.startsWith("28") || state.equals(REJECTED) || state.equals(NOT_ALLOWED)) {
                    yield new ServerFailure(Reachability.LOGIN_REFUSED, message, login(server, role, error, commands));
                }
                yield new ServerFailure(
                        fromServer(error) ? Reachability.FAILS : Reachability.NO_ANSWER,
                        message,
                        null,
                        PostgresOutcomes.connectionRefused(error)
                                && !message.contains("timed out")
                                && !message.contains("unreachable"));
            }
        };
    }

    private static Suggestion login(Member server, String role, SQLException error, OperatorCommands commands) {
        String text = String.valueOf(error.getMessage());
        if (text.contains("walsender") || text.contains("REPLICATION attribute")) {
            return commands.sql(server, ANY_SUPERUSER, List.of(AdminSql.allowReplication(role)));
        }
        if (text.contains("pg_hba.conf")) {
            return Suggestion.of("allow role %s from this machine in its pg_hba.conf, then reload it", role);
        }
        return text.contains("assword")
                ? PostgresOutcomes.remedy(error, "give the role's password in PGPASSWORD or ~/.pgpass")
                : PostgresOutcomes.remedy(error, "set PGUSER to a role with REPLICATION and pg_monitor");
    }

    /** Returns the command that shows the servers behind a pooler. */
    private static Suggestion behind(Member pooler, String role, String message) {
        return message.contains("pgpool")
                ? Suggestion.of(
                        "psql %s -c %s",
                        HostCommands.address(
                                pooler.client(), role, pooler.client().getPath()),
                        "SHOW pool_nodes")
                : Suggestion.of(
                        "psql %s -c %s", HostCommands.address(pooler.client(), role, "/pgbouncer"), "SHOW DATABASES");
    }

    /** A pooler rejects replication connections. One that ignores the parameter opens an ordinary session, which knows no such commands. */
    private static boolean fromPooler(SQLException error) {
        String text = String.valueOf(error.getMessage());
        String state = String.valueOf(error.getSQLState());
        return fromServer(error)
                && (state.equals(PROTOCOL_VIOLATION)
                        || (state.equals(SYNTAX_ERROR) && text.contains("IDENTIFY_SYSTEM"))
                        || PGBOUNCER.stream().anyMatch(text::contains));
    }

    /** The driver has no SQLSTATE for certificates that it cannot read or verify. */
    static boolean aboutTls(SQLException error) {
        String text = String.valueOf(error.getMessage());
        return caused(error, SSLException.class) || text.contains("SSL") || text.contains("hostnameverifier");
    }

    private static boolean caused(Throwable error, Class<? extends Exception> type) {
        for (Throwable at = error; at != null; at = at.getCause()) {
            if (type.isInstance(at)) {
                return true;
            }
        }
        return false;
    }

    /** False for the driver's own errors. */
    private static boolean fromServer(SQLException error) {
        return !(error instanceof PSQLException own) || own.getServerErrorMessage() != null;
    }
}
