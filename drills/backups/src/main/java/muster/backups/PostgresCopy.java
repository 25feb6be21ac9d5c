package muster.backups;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import muster.engine.command.ShellCommand;
import org.jspecify.annotations.Nullable;

/** The throw-away PostgreSQL server on {@code /copy/data}. It reads none of the backup's configuration, and ends with its sandbox. */
final class PostgresCopy {
    static final String FIRST_DATABASE = "postgres";

    /** Not postgres, which pg_dumpall creates. */
    private static final String OWN_SUPERUSER = "muster_verify";

    private static final String WAL_REQUEST = "muster-wants ";
    private static final int KEPT_LINES = 50;
    private static final String SETTINGS = """
        data_directory = '/copy/data'
        hba_file = '/settings/hba.conf'
        ident_file = '/dev/null'
        listen_addresses = ''
        unix_socket_directories = '/copy'
        dynamic_shared_memory_type = sysv
        archive_mode = off
        max_logical_replication_workers = 0
        autovacuum = off
        hot_standby = off
        allow_in_place_tablespaces = on
        max_prepared_transactions = 200
        max_locks_per_transaction = 256
        log_line_prefix = ''
        log_timezone = UTC
        log_checkpoints = off
        log_min_error_statement = panic
        recovery_target_action = promote
        restore_command = 'echo muster-wants %f && read -r found && $found && mv /copy/segment %p'
        """;

    /** Overrides what the backup has set for a database or a role. */
    private static final String SESSION =
            "PGOPTIONS=-c default_transaction_read_only=off -c statement_timeout=0 -c lc_messages=C -c role=none -c session_preload_libraries=";

    /** Puts a WAL file at {@code /copy/segment}; false if the archive lacks it. */
    interface WalSupplier {
        boolean supply(String name) throws IOException;
    }

    private final TrialRestore trial;
    private final RestoreSandbox sandbox;
    private final PostgresPrograms programs;
    private final Deque<String> log = new ArrayDeque<>();
    private String user = OWN_SUPERUSER;
    private String database = FIRST_DATABASE;
    private @Nullable SandboxProcess server;

    PostgresCopy(TrialRestore trial, PostgresPrograms programs) throws IOException {
        this.trial = trial;
        this.programs = programs;
        sandbox = trial.sandbox();
        for (String library : trial.request().preload()) {
            if (!sandbox.run(List.of(
                            "find",
                            programs.folder().resolveSibling("lib").toString(),
                            "/usr/lib64",
                            "-maxdepth",
                            "2",
                            "-name",
                            library + ".so"))
                    .text()
                    .contains(library)) {
                throw programs.missingExtension(library);
            }
        }
        Instant target = trial.request().target();
        sandbox.setting("hba.conf", "local all all trust\n");
        sandbox.setting(
                "postgresql.conf",
                SETTINGS
                        + "shared_preload_libraries = '%s'\n"
                                .formatted(String.join(",", trial.request().preload()))
                        + (target == null
                                ? ""
                                : "recovery_target_time = '%s'\n"
                                        .formatted(target.toString()
                                                .replace('T', ' ')
                                                .replace("Z", "+00"))));
    }

    PostgresPrograms programs() {
        return programs;
    }

    /** Starts an empty server. */
    void create(String encoding) throws IOException {
        SandboxProcess.Ended initdb = sandbox.run(List.of(
                programs.path("initdb"),
                "--pgdata=data",
                "--username=" + user,
                "--encoding=" + encoding,
                "--locale=C.UTF-8",
                "--auth=trust",
                "--no-sync"));
        if (!initdb.ok() || !start(_ -> false)) {
            throw RestoreProblem.undecided(
                    BackupError.SERVER_FAILS.with(initdb.ok() ? fatal() : initdb.reason()), "muster doctor");
        }
    }

    /** Starts the server, and serves its requests for WAL until recovery has ended; false if the server has ended instead. */
    boolean start(WalSupplier wal) throws IOException {
        log.clear();
        SandboxProcess process = sandbox.start(script("serve"));
        server = process;
        for (String line = process.readLine(); line != null; line = process.readLine()) {
            if (line.startsWith(WAL_REQUEST)) {
                process.input().write((wal.supply(line.substring(WAL_REQUEST.length())) + "\n").getBytes(UTF_8));
                process.input().flush();
            } else if (line.equals("LOG:  database system is ready to accept connections")) {
                process.drain();
                return true;
            } else if (!line.startsWith("LOG:  restored log file") && log.add(line) && log.size() > KEPT_LINES) {
                log.removeFirst();
            }
        }
        log.addAll(process.await().errors());
        PostgresMessages.requireMachineFit(List.copyOf(log), programs);
        return false;
    }

    /** The last lines that the server logged while it started. */
    String log() {
        return String.join("\n", log);
    }

    /** Why the server did not start. */
    String fatal() {
        return PostgresMessages.find("(?:FATAL|PANIC):  (.*)", log())
                .orElse(Objects.requireNonNullElse(log.peekLast(), "it logged nothing"));
    }

    /** Finds a way into a restored cluster, whose superuser may have any name, and which need not have the database postgres. */
    void logIn() throws IOException {
        user = "postgres";
        if (psql(database, "--command=SHOW is_superuser").finish().text().equals("on")) {
            return;
        }
        user = OWN_SUPERUSER;
        database = "template1";
        Objects.requireNonNull(server).close();
        SandboxProcess.Ended added = sandbox.run(script("add-superuser"));
        PostgresMessages.requireMachineFit(added.errors(), programs);
        if (!added.ok() || !start(_ -> false)) {
            throw RestoreProblem.broken(BackupError.SERVER_FAILS.with(added.ok() ? fatal() : added.reason()));
        }
    }

    /** Commits a write, which ends the restore. */
    void firstWrite() throws IOException {
        query("SELECT pg_catalog.lo_unlink(pg_catalog.lo_create(0))");
        trial.restored("PostgreSQL " + programs.major(), script("open"));
    }

    private List<String> script(String verb) {
        return RestoreSandbox.shell(ShellCommand.resource(
                PostgresCopy.class,
                "restored-postgres.sh",
                verb,
                programs.folder().toString(),
                user,
                database));
    }

    /** Starts a client of PostgreSQL in one database. */
    SandboxProcess client(String program, String in, List<String> arguments) throws IOException {
        return sandbox.start(Stream.concat(
                        Stream.of(
                                "env",
                                "PGHOST=/copy",
                                "PGUSER=" + user,
                                "PGDATABASE=" + in,
                                "PGCLIENTENCODING=UTF8",
                                SESSION,
                                programs.path(program)),
                        arguments.stream())
                .toList());
    }

    SandboxProcess psql(String in, String... arguments) throws IOException {
        return client(
                "psql",
                in,
                Stream.concat(
                                Stream.of("-XAtq", "--set=ON_ERROR_STOP=1", "--set=VERBOSITY=verbose"),
                                Stream.of(arguments))
                        .toList());
    }

    List<String> query(String sql) throws IOException {
        return query(database, sql);
    }

    /** Runs SQL of Muster's own, and returns its rows. */
    List<String> query(String in, String sql) throws IOException {
        SandboxProcess.Ended ended = psql(
                        in, "--file=" + sandbox.setting("own.sql", "SET search_path = pg_catalog;\n" + sql))
                .finish();
        if (!ended.ok()) {
            throw RestoreProblem.broken(
                    BackupError.SERVER_FAILS.with(error(ended).text()));
        }
        return ended.out();
    }

    /** Returns why psql failed, or throws if this machine is to blame. */
    PostgresMessages.SqlError error(SandboxProcess.Ended ended) {
        PostgresMessages.requireMachineFit(ended.errors(), programs);
        return PostgresMessages.error(ended.errors());
    }
}
