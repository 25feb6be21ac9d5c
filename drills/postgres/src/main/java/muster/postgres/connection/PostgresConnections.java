package muster.postgres.connection;

import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLException;
import muster.postgres.connection.TypedAddresses.RefusedAddress;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.postgresql.jdbcurlresolver.PgPassParser;

/** Opens connections to single servers, with every timeout set. By default, pgjdbc waits forever. Thread-safe. */
public final class PostgresConnections {

    /** How long the server may take for each answer during the handshake. */
    public static final Duration HANDSHAKE = Duration.ofSeconds(1);

    private static final Duration LOGIN = Duration.ofSeconds(3);

    /**
     * The oldest server version that the driver may assume. Debian has shipped only newer ones since 2021. The driver detects the features
     * of newer versions itself.
     */
    private static final String OLDEST_SERVER = "12";

    private static final String SYSTEM_SCHEMAS = "pg_catalog, pg_temp";

    /**
     * Overrides what ALTER ROLE and ALTER DATABASE set for sessions. As options of the connection, these settings apply from the first
     * statement on.
     */
    private static final String OWN_SETTINGS =
            "-c role=none -c statement_timeout=0 -c idle_in_transaction_session_timeout=0"
                    + " -c lock_timeout=0 -c default_transaction_read_only=off -c row_security=off";

    private static final Driver DRIVER = new Driver();

    private final PostgresAccess access;

    /** What a connection is for. It appears in {@code application_name} in {@code pg_stat_activity}. */
    public enum Purpose {
        /** Calls of the workload. */
        CLIENT,
        /** Queries that find the primary. */
        DISCOVERY,
        /** Queries of a server's status. */
        POLL,
        /** Queries of a server's metrics. */
        METRICS,
        /** Work on the run's schema, and other administration. Settings of roles and databases do not apply to it. */
        ADMIN;

        String applicationName() {
            return "muster " + name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param access the credentials */
    public PostgresConnections(PostgresAccess access) {
        this.access = access;
    }

    /**
     * Connects to a server within a few seconds.
     *
     * @param server {@code postgresql://host:port/database}, optionally with the parameters that {@link ServerAddress} allows
     * @param purpose sets the connection's {@code application_name}
     * @param silence how long the server may take for each answer before the connection fails
     * @throws SQLException if the connection fails; {@link PostgresOutcomes#connecting} translates the error into an outcome
     */
    public Connection open(URI server, Purpose purpose, Duration silence) throws SQLException {
        return connect(server, properties(server, purpose), silence);
    }

    /**
     * Connects to a WAL sender, which accepts replication commands as well as SQL, each as one simple query. The connection occupies one of
     * the server's {@code max_wal_senders}, and appears in {@code pg_stat_replication} with the state {@code startup}.
     *
     * @param server as for {@link #open}
     * @param purpose as for {@link #open}
     * @param silence as for {@link #open}
     * @throws SQLException as for {@link #open}
     */
    public Connection openReplication(URI server, Purpose purpose, Duration silence) throws SQLException {
        return connectToSender(server, properties(server, purpose), silence);
    }

    /** Like {@link #openReplication}, for a person who waits: the connection and the login may take as long as each answer. */
    public Connection openForStatus(URI server, Duration silence) throws SQLException {
        Properties properties = properties(server, Purpose.POLL);
        int seconds = Math.toIntExact(Math.ceilDiv(silence.toMillis(), 1000));
        if (ServerAddress.socketFolder(server).isEmpty()) {
            properties.remove(PGProperty.SOCKET_FACTORY.getName());
        }
        PGProperty.CONNECT_TIMEOUT.set(properties, seconds);
        PGProperty.SOCKET_TIMEOUT.set(properties, seconds);
        PGProperty.SSL_RESPONSE_TIMEOUT.set(properties, Math.toIntExact(seconds * 1000L));
        // The first login of a process also loads the driver and TLS.
        PGProperty.LOGIN_TIMEOUT.set(
                properties, seconds + Math.toIntExact(LOGIN.minus(HANDSHAKE).toSeconds()));
        return connectToSender(server, properties, silence);
    }

    private Connection connectToSender(URI server, Properties properties, Duration silence) throws SQLException {
        PGProperty.REPLICATION.set(properties, "database");
        PGProperty.PREFER_QUERY_MODE.set(properties, "simple");
        return connect(server, properties, silence);
    }

    private Connection connect(URI server, Properties properties, Duration silence) throws SQLException {
        List<Properties> attempts;
        try {
            attempts =
                    security(server).attempts(ServerAddress.socketFolder(server).isPresent());
        } catch (RefusedAddress e) {
            throw new SQLException(e.getMessage(), PostgresOutcomes.NOT_LET_IN, new SSLException(e));
        }
        Connection connection;
        try {
            connection = attempt(server, properties, attempts.getFirst());
        } catch (SQLException first) {
            if (attempts.size() == 1 || !PostgresOutcomes.mayDependOnTls(first)) {
                throw first;
            }
            try {
                connection = attempt(server, properties, attempts.getLast());
            } catch (SQLException second) {
                // A server that demands TLS says nothing of why the attempt with TLS failed.
                throw String.valueOf(second.getMessage()).matches("(?s).*(no encryption|SSL off).*")
                                && !String.valueOf(first.getMessage()).contains("does not support SSL")
                        ? first
                        : second;
            }
        }
        try {
            setSilence(connection, silence);
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
        return connection;
    }

    private static Connection attempt(URI server, Properties common, Properties security) throws SQLException {
        Properties properties = new Properties();
        properties.putAll(common);
        properties.putAll(security);
        try {
            Connection connection = DRIVER.connect(url(server), properties);
            if (connection == null) {
                throw new IllegalArgumentException("%s is not an IP address of a PostgreSQL server".formatted(server));
            }
            return connection;
        } catch (SQLException e) {
            if (e.getCause() instanceof CertificateVerifier.Rejected rejected) {
                throw new SQLException(rejected.getMessage(), PostgresOutcomes.NOT_LET_IN, new SSLException(e));
            }
            if (String.valueOf(e.getMessage()).contains("PKIX path building failed")) {
                throw new SQLException(
                        "its SSL certificate was not issued by an authority in "
                                + PGProperty.SSL_ROOT_CERT.getOrDefault(security),
                        PostgresOutcomes.NOT_LET_IN,
                        new SSLException(e));
            }
            if (!PostgresOutcomes.asksForPlainPassword(e)) {
                throw e;
            }
            throw security.containsKey(SecuritySettings.OWN_METHODS)
                    ? new SQLException(
                            "its method of authentication is not one that require_auth (PGREQUIREAUTH) allows",
                            PostgresOutcomes.NOT_LET_IN,
                            new SSLException(e))
                    : new SQLException(
                            "it requests the password in clear text or as an MD5 hash, and its identity is not verified",
                            PostgresOutcomes.NOT_LET_IN,
                            e);
        }
    }

    /** Sets how long the server may take for each answer from now on. */
    public static void setSilence(Connection connection, Duration silence) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, Math.toIntExact(Math.max(1, silence.toMillis())));
    }

    /** Closes a connection immediately. Any call that waits for it fails with an error. */
    public static void abandon(Connection connection) {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException e) {
            throw new IllegalStateException("a connection cannot be abandoned", e);
        }
    }

    private Properties properties(URI server, Purpose purpose) {
        Properties properties = new Properties();
        PGProperty.USER.set(properties, access.user());
        String password = password(server);
        if (password != null) {
            PGProperty.PASSWORD.set(properties, password);
        }
        String user = server.getUserInfo();
        if (user != null) {
            PGProperty.USER.set(properties, user);
        }
        PGProperty.SOCKET_FACTORY.set(properties, ConnectTimeoutSockets.class.getName());
        PGProperty.CONNECT_TIMEOUT.set(properties, Math.toIntExact(HANDSHAKE.toSeconds()));
        PGProperty.SOCKET_TIMEOUT.set(properties, Math.toIntExact(HANDSHAKE.toSeconds()));
        PGProperty.LOGIN_TIMEOUT.set(properties, Math.toIntExact(LOGIN.toSeconds()));
        PGProperty.TCP_KEEP_ALIVE.set(properties, true);
        PGProperty.APPLICATION_NAME.set(properties, purpose.applicationName());
        PGProperty.ASSUME_MIN_SERVER_VERSION.set(properties, OLDEST_SERVER);
        PGProperty.PREPARE_THRESHOLD.set(properties, 1);
        PGProperty.GSS_ENC_MODE.set(properties, "disable");
        // From the first query on, objects in a user's schemas cannot shadow the system's functions, operators and
        // tables.
        PGProperty.CURRENT_SCHEMA.set(properties, SYSTEM_SCHEMAS);
        if (purpose == Purpose.ADMIN) {
            PGProperty.OPTIONS.set(properties, OWN_SETTINGS);
        }
        Optional<String> sockets = ServerAddress.socketFolder(server);
        if (sockets.isPresent()) {
            PGProperty.SOCKET_FACTORY.set(properties, UnixSockets.class.getName());
            PGProperty.SOCKET_FACTORY_ARG.set(properties, "%s/.s.PGSQL.%d".formatted(sockets.get(), server.getPort()));
        }
        return properties;
    }

    /** Returns the file with the client certificate for a server; empty if there is none. */
    public Optional<Path> clientCertificate(URI server) {
        return security(server).file("sslcert", "postgresql.crt");
    }

    /** Returns the file with the CA certificates for a server; empty if there is none, or if they are those of the system. */
    public Optional<Path> rootCertificates(URI server) {
        return security(server).file("sslrootcert", "root.crt");
    }

    private SecuritySettings security(URI server) {
        Map<String, String> parameters = new HashMap<>(service(server));
        parameters.putAll(ServerAddress.parameters(server));
        return new SecuritySettings(parameters, access.variables());
    }

    private @Nullable String password(URI server) {
        String own = ServerAddress.parameters(server).containsKey("service")
                ? service(server).get("password")
                : null;
        return own == null ? access.password() : own;
    }

    /** A service that was removed from its file has no password, which the server then reports. */
    private Map<String, String> service(URI server) {
        String service = ServerAddress.parameters(server)
                .getOrDefault("service", access.variables().getOrDefault("PGSERVICE", ""));
        try {
            return service.isEmpty() ? Map.of() : access.services().find(service);
        } catch (RefusedAddress _) {
            return Map.of();
        }
    }

    private static String url(URI server) {
        return "jdbc:postgresql://%s:%d%s"
                .formatted(
                        server.getHost(), server.getPort(), server.getRawPath().isEmpty() ? "/" : server.getRawPath());
    }

    /**
     * Returns the role, the password and those settings of TLS that name no file, as {@link #open} uses them for a server. The password may come from
     * {@code ~/.pgpass}.
     */
    public ConnectionString login(URI server) {
        String user = Objects.requireNonNullElse(server.getUserInfo(), access.user());
        String password = password(server);
        if (password == null) {
            password = PgPassParser.getPassword(server.getHost(), String.valueOf(server.getPort()), "postgres", user);
        }
        ConnectionString login = ConnectionString.empty().with("user", user);
        login = password == null ? login : login.with("password", password);
        SecuritySettings security = security(server);
        for (String name : List.of("sslmode", "ssl_min_protocol_version", "channel_binding")) {
            login = security.get(name).isEmpty() ? login : login.with(name, security.get(name));
        }
        return login;
    }

    /** Describes how connections are opened, one fact per line. */
    public static List<String> instrument() {
        return List.of(
                "connect: timeout %d ms; each handshake message %d s, the whole handshake %d s"
                        .formatted(ConnectTimeoutSockets.LIMIT.toMillis(), HANDSHAKE.toSeconds(), LOGIN.toSeconds()),
                "TCP keepalive is on; no query time-out is set, because it turns a cancelled synchronous commit into success");
    }
}
