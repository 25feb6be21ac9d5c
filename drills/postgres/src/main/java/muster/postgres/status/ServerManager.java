package muster.postgres.status;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.command.Advice;
import muster.engine.command.DestructiveStep;
import muster.engine.command.ForeignText;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.member.Member;
import muster.postgres.connection.ConnectionString;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.connection.PostgresConnections;

/**
 * A program that starts, promotes or reconfigures a PostgreSQL server by itself, and would work against whoever else does. It is known by what it
 * does: its sessions, the settings that it gave the server, and the processes around the server. {@code status}, {@code doctor}, drills and
 * {@code reconcile} all ask this type.
 *
 * @param kind which manager it is
 * @param title its name for messages
 * @param evidence how it is known, such as "it has a session there"
 * @param cluster its name for the cluster; empty if unknown
 * @param member its name for the server; empty if unknown
 */
public record ServerManager(Kind kind, String title, String evidence, String cluster, String member) {

    private static final Duration DEADLINE = Duration.ofSeconds(10);

    /** Patroni passes these settings as arguments, whatever its configuration. Few people do. */
    private static final String TRACES = """
            SELECT (SELECT string_agg(DISTINCT application_name, E'\\n') FROM pg_stat_activity) AS sessions,
                CASE WHEN (SELECT count(*) FROM pg_settings WHERE source = 'command line' AND name IN
                        ('cluster_name', 'hot_standby', 'max_replication_slots', 'max_worker_processes', 'max_locks_per_transaction',
                        'track_commit_timestamp', 'wal_log_hints')) = 7 THEN 'PATRONI'
                    WHEN current_setting('cnpg.config_sha256', true) IS NOT NULL THEN 'CLOUD_NATIVE_PG'
                    WHEN EXISTS (SELECT FROM pg_settings WHERE sourcefile LIKE '%/postgresql-auto-failover%.conf') THEN 'PG_AUTO_FAILOVER'
                    END AS configured_by,
                current_setting('cluster_name') AS cluster_name,
                (SELECT setting FROM pg_settings WHERE name = 'primary_conninfo') AS upstream""";

    /** Parents that start a server once, or only inherited it. What systemd does is checked by the server's service. */
    private static final Set<String> PASSIVE_PARENTS = Set.of(
            "",
            "systemd",
            "init",
            "tini",
            "dumb-init",
            "sh",
            "dash",
            "bash",
            "zsh",
            "fish",
            "su",
            "sudo",
            "runuser",
            "xargs",
            "pg_ctl",
            "sshd",
            "tmux",
            "screen");

    /** The managers that Muster can name. */
    public enum Kind {
        /** Its sessions are called "Patroni", and since version 3.1 "Patroni heartbeat" and "Patroni restapi". */
        PATRONI("Patroni", "Patroni( heartbeat| restapi)?", "patroni"),
        /** Only the daemon keeps a session. */
        REPMGR("repmgr", "repmgrd?", "repmgrd"),
        /** Its monitor and its standbys have sessions. */
        PG_AUTO_FAILOVER("pg_auto_failover", "pgautofailover_.*|pg_autoctl.*", "pg_autoctl"),
        /** Its instance manager is the server's parent. */
        CLOUD_NATIVE_PG("CloudNativePG", "cnpg-instance-manager", ""),
        /** Its standbys have sessions. */
        STOLON("Stolon", "stolon_.*", "stolon-keeper"),
        /** Its resource agents keep no session. */
        PACEMAKER("Pacemaker", "", "pacemakerd"),
        /** Another parent process, such as supervisord. */
        OTHER("", "", "");

        private final String title;
        private final Pattern session;
        private final String program;

        Kind(String title, String session, String program) {
            this.title = title;
            this.session = Pattern.compile(session);
            this.program = program;
        }
    }

    /**
     * The processes of a server's host.
     *
     * @param parent the program that is the server's parent; empty if that is the first process
     * @param programs the names of all programs that run
     */
    public record Processes(String parent, List<String> programs) {
        /** For a host that Muster cannot enter. */
        static final Processes UNKNOWN = new Processes("", List.of());

        public Processes {
            programs = List.copyOf(programs);
        }
    }

    /** Replaces line breaks in the texts of the server and its host. */
    public ServerManager {
        title = ForeignText.line(title);
        cluster = ForeignText.line(cluster);
        member = ForeignText.line(member);
    }

    /** Returns the manager of a server on a host; empty if it has none. If the server lets nobody in, only the processes decide. */
    public static Optional<ServerManager> find(Member server, PostgresAccess access, Processes processes) {
        try (Connection connection = new PostgresConnections(access)
                        .open(server.client(), PostgresConnections.Purpose.ADMIN, DEADLINE);
                Statement statement = connection.createStatement()) {
            return find(statement, processes);
        } catch (SQLException _) {
            // Each caller reports a failed login by itself.
            return byProcesses(processes, Arrays.stream(Kind.values()));
        }
    }

    static Optional<ServerManager> find(Statement statement, Processes processes) throws SQLException {
        try (ResultSet row = statement.executeQuery(TRACES)) {
            row.next();
            List<String> sessions = text(row, "sessions")
                    .lines()
                    .filter(name -> !name.isEmpty())
                    .toList();
            String configuredBy = text(row, "configured_by");
            String cluster = text(row, "cluster_name");
            String member = ConnectionString.parse(text(row, "upstream"))
                    .map(upstream -> upstream.get("application_name"))
                    .orElse("");
            for (Kind kind : Kind.values()) {
                boolean connected = sessions.stream().anyMatch(kind.session.asMatchPredicate());
                if (connected || kind.name().equals(configuredBy)) {
                    String evidence = connected ? "it has a session there" : "the server runs with its settings";
                    return Optional.of(new ServerManager(kind, kind.title, evidence, cluster, member));
                }
            }
        }
        // A Patroni without a trace in this server manages another one on the same host.
        return byProcesses(processes, Arrays.stream(Kind.values()).filter(kind -> kind != Kind.PATRONI));
    }

    private static Optional<ServerManager> byProcesses(Processes processes, Stream<Kind> kinds) {
        return kinds.filter(
                        kind -> !kind.program.isEmpty() && processes.programs().contains(kind.program))
                .findFirst()
                .map(kind -> new ServerManager(kind, kind.title, kind.program + " runs on its host", "", ""))
                .or(() -> Optional.of(processes.parent())
                        .filter(parent -> !PASSIVE_PARENTS.contains(parent))
                        .map(parent ->
                                new ServerManager(Kind.OTHER, parent, "it is the server's parent process", "", "")));
    }

    private static String text(ResultSet row, String column) throws SQLException {
        return Objects.requireNonNullElse(row.getString(column), "");
    }

    /** Returns the read-only command that shows what the manager knows. */
    public Suggestion overview() {
        return switch (kind) {
            case PATRONI -> patronictl("list");
            case REPMGR -> Suggestion.of("repmgr cluster show");
            case PG_AUTO_FAILOVER -> Suggestion.of("pg_autoctl show state");
            case CLOUD_NATIVE_PG -> Suggestion.of("kubectl get clusters.postgresql.cnpg.io --all-namespaces");
            case STOLON -> Suggestion.of("stolonctl status");
            case PACEMAKER -> Suggestion.of("crm_mon --one-shot");
            case OTHER -> Suggestion.of("read the log of %s", title);
        };
    }

    /** Returns the step that replaces the server's data by a copy of the primary's. */
    public DestructiveStep reinitialize(String cost) {
        return new DestructiveStep(
                kind == Kind.PATRONI
                        ? forMember("reinit")
                        : Suggestion.of("let %s replace its data by a copy of the primary's (%s)", title, overview()),
                cost);
    }

    /** Returns the same manager without the name of a member. */
    public ServerManager anyMember() {
        return new ServerManager(kind, title, evidence, cluster, "");
    }

    /** Returns the steps that leave one of two primaries: this manager's member gives up its data, or else one that the person names. */
    public Advice endSplitBrain() {
        return Advice.afterCheck(
                overview(),
                "%s is not the leader, and you have saved the rows that only it has (pg_dump)"
                        .formatted(member.isEmpty() ? "the member that you name" : member),
                reinitialize("its commits since the fork are lost"));
    }

    /** Returns the systemd unit that starts the manager, and with it the server; empty if there is no usual one. */
    Optional<String> unit() {
        return switch (kind) {
            case PATRONI -> Optional.of("patroni");
            case PG_AUTO_FAILOVER -> Optional.of("pgautofailover");
            case REPMGR, CLOUD_NATIVE_PG, STOLON, PACEMAKER, OTHER -> Optional.empty();
        };
    }

    /** Without a member, patronictl asks for one. */
    private Suggestion forMember(String verb) {
        return member.isEmpty() || cluster.isEmpty()
                ? patronictl(verb)
                : Suggestion.of("%s %s", patronictl(verb), member);
    }

    private Suggestion patronictl(String verb) {
        ShellCommand command = ShellCommand.of("patronictl", verb);
        return Suggestion.of("%s", cluster.isEmpty() ? command : command.with(cluster));
    }
}
