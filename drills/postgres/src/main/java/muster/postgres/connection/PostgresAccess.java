package muster.postgres.connection;

import java.util.Map;
import java.util.Objects;
import muster.engine.error.UserException;
import muster.postgres.error.PostgresError;
import org.jspecify.annotations.Nullable;

/**
 * The credentials for PostgreSQL servers.
 *
 * @param user the role, unless a server's address names one
 * @param password the role's password; null if it needs none, or if {@code ~/.pgpass} or {@code PGPASSFILE} has it
 * @param variables libpq's environment variables for TLS and authentication, such as {@code PGSSLMODE}; a server's address precedes them
 * @param services the files with the password of a service that an address names
 */
public record PostgresAccess(
        String user, @Nullable String password, Map<String, String> variables, ServiceFiles services) {

    public PostgresAccess {
        variables = Map.copyOf(variables);
    }

    /**
     * For connections to which the operator's settings and files do not apply.
     *
     * @param sslMode null for {@code prefer}
     */
    public PostgresAccess(String user, @Nullable String password, @Nullable String sslMode) {
        this(
                user,
                password,
                Map.of("PGSSLMODE", Objects.requireNonNullElse(sslMode, ""), "HOME", "/nonexistent"),
                ServiceFiles.NONE);
    }

    /** Uses TLS if the server supports it. */
    public PostgresAccess(String user, @Nullable String password) {
        this(user, password, null);
    }

    /** The role that the lab's servers trust without a password. */
    public static PostgresAccess lab() {
        return new PostgresAccess("muster", null, "disable");
    }

    /**
     * Returns the same credentials that libpq would use: {@code PGUSER} or the account's name, {@code PGPASSWORD} and the settings of TLS.
     * Use them only for servers that the operator named.
     *
     * @throws UserException if the value of {@code PGSSLMODE} is invalid
     */
    public static PostgresAccess ofEnvironment(Map<String, String> environment) {
        String tls = environment.get("PGSSLMODE");
        if (tls != null && !ServerAddress.isMode(tls)) {
            throw UserException.usage(PostgresError.INVALID_SSLMODE.with(tls), "PGSSLMODE=verify-full");
        }
        String account = System.getProperty("user.name");
        return new PostgresAccess(
                environment.getOrDefault("PGUSER", account),
                environment.get("PGPASSWORD"),
                SecuritySettings.variables(environment),
                ServiceFiles.of(environment));
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "PostgresAccess[user=%s]".formatted(user);
    }
}
