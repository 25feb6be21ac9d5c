package muster.postgres.connection;

import com.google.errorprone.annotations.CompileTimeConstant;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Set;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;

/**
 * Translates errors and warnings into the outcome of a call. No other code does this. {@code Refused} means that the call certainly had no
 * effect; any doubt gives {@code Unknown}. The codes are from PostgreSQL's {@code errcodes.txt}.
 */
public final class PostgresOutcomes {

    /** The server is read-only and rejected a write. */
    public static final String READ_ONLY = "25006";

    /** It is unknown whether the transaction was committed. */
    public static final String IN_DOUBT = "08007";

    /** The server rejected the role or its password. */
    public static final String NOT_LET_IN = "28000";

    /** The SQLSTATE of warnings without a specific code, such as the one for a cancelled wait for a synchronous standby. */
    private static final String WARNING = "01000";

    /** Classes of errors that always mean a rollback. The server never raises them after it has written the commit record. */
    private static final Set<String> ROLLED_BACK = Set.of(
            "0A", // feature not supported
            "21", // cardinality violation
            "22", // data exception
            "23", // integrity constraint violation
            "25", // invalid transaction state, with read-only
            "26", // invalid SQL statement name
            "28", // invalid authorization
            "3D", // no such database
            "3F", // no such schema
            "42", // syntax error or access rule violation
            "53", // insufficient resources
            "54", // program limit exceeded
            "55"); // object not in prerequisite state

    private static final Set<String> NOT_COMMITTED = Set.of(
            "40001", // serialization failure
            "40002", // transaction integrity constraint violation
            "40P01", // deadlock detected
            "57014", // cancelled before the commit; a wait that is cancelled after the commit raises a warning instead
            "57P03", // starting up, shutting down or in recovery; no session was opened
            "08001", // the connection could not be opened
            "08003", // the connection was closed before anything was sent
            "08004"); // the server rejected the connection

    private PostgresOutcomes() {}

    /** Returns the outcome of a call whose connection could not be opened. Nothing was sent. */
    public static Outcome.Refused connecting(SQLException error) {
        return Outcome.Refused.notSent(describe(error));
    }

    /** Returns the outcome of a call that was sent and failed with this error. */
    public static Outcome of(SQLException error) {
        return endedTheSession(error) || !rolledBack(error)
                ? new Outcome.Unknown(describe(error))
                : new Outcome.Refused(code(error.getSQLState()), describe(error));
    }

    private static RefusalCode code(String state) {
        return switch (state.substring(0, 2)) {
            case "08" -> RefusalCode.NOT_SENT;
            case "23" -> RefusalCode.CONSTRAINT;
            case "40" -> RefusalCode.CONFLICT;
            default -> state.equals("55P03") ? RefusalCode.LOCK_TIMEOUT : RefusalCode.OTHER;
        };
    }

    private static boolean rolledBack(SQLException error) {
        String state = error.getSQLState();
        if (state == null || state.length() != 5) {
            return false;
        }
        return NOT_COMMITTED.contains(state) || (ROLLED_BACK.contains(state.substring(0, 2)) && !isDriverError(error));
    }

    /**
     * True for the driver's own errors, such as an unreadable answer. They use the server's codes, but do not tell whether the write was
     * committed.
     */
    private static boolean isDriverError(SQLException error) {
        return error instanceof PSQLException own && own.getServerErrorMessage() == null;
    }

    /**
     * True if the error's severity is higher than ERROR. During a commit, the server escalates every error to PANIC and keeps its code. A
     * full disk, for example, is 53100 both after a rollback and when the outcome is unknown. Severities in a language other than English
     * are not recognized and count as unknown outcomes.
     */
    private static boolean endedTheSession(SQLException error) {
        return error instanceof PSQLException own
                && own.getServerErrorMessage() != null
                && !"ERROR".equals(own.getServerErrorMessage().getSeverity());
    }

    /**
     * Returns the warning that a commit is durable only locally, or null if there is none. It can be attached to the statement or to the
     * connection; this method checks both and clears the connection's warnings.
     */
    public static @Nullable String localCommit(Connection connection, Statement statement) throws SQLException {
        String text = firstWarning(statement.getWarnings());
        if (text == null) {
            text = firstWarning(connection.getWarnings());
        }
        connection.clearWarnings();
        return text;
    }

    /** True if the connection can be used again after this error. */
    public static boolean survives(SQLException error) {
        String state = error.getSQLState();
        return state != null && !state.startsWith("08") && !state.startsWith("57P") && !endedTheSession(error);
    }

    /** True if the driver closed the connection because the server requested the password itself. The driver has no error code for this. */
    static boolean asksForPlainPassword(SQLException error) {
        return String.valueOf(error.getMessage()).contains("requireAuth");
    }

    /** True if a connection that failed with this error may succeed with TLS switched on or off. */
    static boolean mayDependOnTls(SQLException error) {
        return !silent(error)
                && !connectionRefused(error)
                && (NOT_LET_IN.equals(error.getSQLState())
                        || String.valueOf(error.getMessage()).contains("SSL"));
    }

    /**
     * Suggests what to do if a server rejects the role.
     *
     * @param error the server's error
     * @param usual the suggestion, unless the password was withheld because the server had not proved its identity
     */
    public static Suggestion remedy(SQLException error, @CompileTimeConstant String usual) {
        return error.getCause() instanceof SQLException cause && asksForPlainPassword(cause)
                ? Suggestion.of(
                        "use scram-sha-256 in its pg_hba.conf, or verify its certificate: PGSSLMODE=verify-full")
                : Suggestion.of(usual);
    }

    /** True if the server is read-only, so it is not a primary. */
    public static boolean readOnly(SQLException error) {
        return READ_ONLY.equals(error.getSQLState());
    }

    /** True if the error is a timeout. */
    public static boolean silent(SQLException error) {
        for (Throwable at = error; at != null; at = at.getCause()) {
            if (at instanceof SocketTimeoutException) {
                return true;
            }
        }
        return false;
    }

    /** True if no process listens at the address. */
    public static boolean connectionRefused(SQLException error) {
        for (Throwable at = error; at != null; at = at.getCause()) {
            if (at instanceof ConnectException) {
                return true;
            }
        }
        return false;
    }

    /** Describes an error on one line, with its SQLSTATE. For a broken connection, this is the message of the original cause. */
    public static String describe(SQLException error) {
        Throwable cause = error.getCause();
        boolean broken = error.getSQLState() != null && error.getSQLState().startsWith("08");
        String own = String.valueOf(error.getMessage());
        String text = broken && cause != null && cause.getMessage() != null ? cause.getMessage() : own;
        String line = ForeignText.line(text);
        return error.getSQLState() == null ? line : "%s (SQLSTATE %s)".formatted(line, error.getSQLState());
    }

    private static @Nullable String firstWarning(@Nullable SQLWarning warning) {
        for (SQLWarning at = warning; at != null; at = at.getNextWarning()) {
            if (WARNING.equals(at.getSQLState())) {
                return describe(at);
            }
        }
        return null;
    }
}
