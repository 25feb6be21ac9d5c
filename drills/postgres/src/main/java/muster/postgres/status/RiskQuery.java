package muster.postgres.status;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import muster.engine.cluster.Shell;
import muster.engine.member.Member;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.ServerAddress;

/** Finds out the {@link ServerRisks} of servers. Thread-safe for different servers. */
final class RiskQuery {

    /** The subjects that are also examined on a standby. */
    static final Set<String> OF_EACH_SERVER =
            Set.of("free space", "certificates", "configuration files", "checksum failures");

    /** A watch asks every second, which is too often for more connections and a shell. */
    private static final Duration SURVEY_LIFE = Duration.ofSeconds(10);

    private static final int MOST_DATABASES = 20;

    /** No query may wait in the queue of a lock that it is to report. */
    private static final String NO_WAITING = "SELECT set_config('lock_timeout', '200ms', false)";

    private static final String SESSION = "SELECT pg_backend_pid() AS process, current_setting('ssl') = 'on' AS tls";

    private static final String DATABASES = """
            SELECT datname, datname = current_database() AS here, has_database_privilege(oid, 'CONNECT') AS open FROM pg_database
            WHERE datallowconn AND datconnlimit <> -2 AND (NOT datistemplate OR datname = current_database()) ORDER BY here DESC, datname""";

    private static final String DAMAGE =
            "SELECT datname, checksum_failures FROM pg_stat_database WHERE checksum_failures > 0 ORDER BY 1";

    private static final String QUOTAS = """
            SELECT * FROM (SELECT true AS role, rolname AS name, rolconnlimit AS most, oid FROM pg_roles WHERE NOT rolsuper
                UNION ALL SELECT false, datname, datconnlimit, oid FROM pg_database) limits
            WHERE most > 0 AND most <= (SELECT count(*) FROM pg_stat_activity
                WHERE backend_type = 'client backend' AND oid = CASE WHEN role THEN usesysid ELSE datid END) ORDER BY name""";

    private static final String READS_FILES = """
            SELECT has_table_privilege('pg_file_settings', 'SELECT') AND has_table_privilege('pg_hba_file_rules', 'SELECT')""";

    /** A valid value that needs a restart is reported with the same error as an invalid one. */
    private static final String INVALID_LINES = """
            SELECT format('%s line %s (%s)', sourcefile, sourceline, concat_ws(': ', name, error)) AS line FROM pg_file_settings f
            WHERE error IS NOT NULL AND NOT EXISTS (SELECT FROM pg_settings s WHERE lower(s.name) = lower(f.name) AND s.pending_restart)
                AND error NOT LIKE '%without restarting%'
            UNION ALL SELECT format('%s line %s (%s)', coalesce(to_jsonb(r) ->> 'file_name', current_setting('hba_file')), line_number, error)
            FROM pg_hba_file_rules r WHERE error IS NOT NULL AND error NOT LIKE '%cannot match%'""";

    private final PostgresConnections connections;
    private final ServerShells shells;
    private final Map<Member, Surveyed> surveys = new ConcurrentHashMap<>();

    private record Surveyed(ServerRisks.Survey survey, boolean recovering, long nanos) {}

    private record Session(int process, boolean tls) {}

    private record Database(String name, boolean here, boolean open) {}

    RiskQuery(PostgresConnections connections, ServerShells shells) {
        this.connections = connections;
        this.shells = shells;
    }

    /** Asks a server that has reported its status on this connection. What fails counts as not examined. */
    ServerRisks ask(Member server, Connection connection, ServerFacts facts, Duration deadline)
            throws InterruptedException {
        Set<String> notExamined = new LinkedHashSet<>();
        OptionalQueries queries = new OptionalQueries(connection, notExamined);
        queries.rows("locks", NO_WAITING, row -> row.getString(1));
        boolean writes = !facts.recovering();
        if (writes && !facts.monitors()) {
            queries.skip("locks");
            queries.skip("old transactions");
        }
        int version = Integer.parseInt(facts.version().replaceFirst("^(\\d{0,4}).*", "0$1"));
        return new ServerRisks(
                writes ? DatabaseAge.ask(queries) : List.of(),
                writes ? HorizonHolder.ask(queries) : List.of(),
                writes ? LockWait.ask(queries) : List.of(),
                writes ? Subscription.ask(queries, version) : List.of(),
                queries.rows(
                        "checksum failures",
                        DAMAGE,
                        row -> new ServerRisks.Damage(
                                OptionalQueries.text(row, "datname"), row.getLong("checksum_failures"))),
                writes
                        ? queries.rows(
                                "connection limits",
                                QUOTAS,
                                row -> new ServerRisks.ConnectionQuota(
                                        row.getBoolean("role"), OptionalQueries.text(row, "name"), row.getInt("most")))
                        : List.of(),
                invalidLines(queries),
                survey(server, connection, facts, deadline),
                notExamined);
    }

    /** Looks at the certificates of a server with which TLS has failed. */
    ServerRisks afterTlsFailure(Member server, Duration deadline) {
        Set<String> notExamined = new LinkedHashSet<>();
        return ServerRisks.of(new ServerRisks.Survey(
                List.of(),
                List.of(),
                TlsCertificate.ask(server.client(), connections, deadline, notExamined),
                notExamined));
    }

    /** Asks for the privilege first, because a failed query appears in the server's log. */
    private static List<String> invalidLines(OptionalQueries queries) {
        String subject = "configuration files";
        if (!queries.rows(subject, READS_FILES, row -> row.getBoolean(1)).contains(true)) {
            queries.skip(subject);
            return List.of();
        }
        return queries.rows(subject, INVALID_LINES, row -> OptionalQueries.text(row, "line"));
    }

    private ServerRisks.Survey survey(Member server, Connection connection, ServerFacts facts, Duration deadline)
            throws InterruptedException {
        Surveyed last = surveys.get(server);
        if (last != null
                && last.recovering() == facts.recovering()
                && System.nanoTime() - last.nanos() < SURVEY_LIFE.toNanos()) {
            return last.survey();
        }
        Set<String> notExamined = new LinkedHashSet<>();
        OptionalQueries queries = new OptionalQueries(connection, notExamined);
        List<Volume> volumes = List.of();
        List<TlsCertificate> certificates = List.of();
        for (Session session : queries.rows(
                "certificates", SESSION, row -> new Session(row.getInt("process"), row.getBoolean("tls")))) {
            Optional<Shell> shell = shells.of(server);
            if (shell.isPresent()) {
                volumes = Volume.ask(shell.get(), facts.identity(), session.process());
            }
            if (session.tls() && ServerAddress.socketFolder(server.client()).isPresent()) {
                queries.skip("certificates");
            } else if (session.tls()) {
                certificates = TlsCertificate.ask(server.client(), connections, deadline, notExamined);
            }
        }
        if (volumes.isEmpty()) {
            queries.skip("free space");
        }
        ServerRisks.Survey survey = new ServerRisks.Survey(
                facts.recovering() ? List.of() : contents(server, queries, deadline, notExamined),
                volumes,
                certificates,
                notExamined);
        surveys.put(server, new Surveyed(survey, facts.recovering(), System.nanoTime()));
        return survey;
    }

    private List<DatabaseContents> contents(
            Member server, OptionalQueries here, Duration deadline, Set<String> notExamined) {
        List<Database> databases = here.rows(
                DatabaseContents.SUBJECT,
                DATABASES,
                row -> new Database(row.getString("datname"), row.getBoolean("here"), row.getBoolean("open")));
        List<DatabaseContents> contents = new ArrayList<>();
        long until = System.nanoTime() + deadline.toNanos();
        for (Database database : databases) {
            if (database.here()) {
                contents.add(DatabaseContents.ask(here, database.name()));
            } else if (database.open() && contents.size() < MOST_DATABASES && System.nanoTime() < until) {
                elsewhere(server, database.name(), deadline, notExamined).ifPresent(contents::add);
            }
        }
        int left = databases.size() - contents.size();
        if (left > 0) {
            here.skip("%s of %d %s".formatted(DatabaseContents.SUBJECT, left, left == 1 ? "database" : "databases"));
        }
        return contents;
    }

    /** Empty if the database does not let the role in. */
    private Optional<DatabaseContents> elsewhere(
            Member server, String database, Duration deadline, Set<String> notExamined) {
        try (Connection connection =
                connections.openForStatus(HostCommands.inDatabase(server.client(), database), deadline)) {
            OptionalQueries queries = new OptionalQueries(connection, notExamined);
            queries.rows("locks", NO_WAITING, row -> row.getString(1));
            return Optional.of(DatabaseContents.ask(queries, database));
        } catch (SQLException _) {
            return Optional.empty();
        }
    }
}
