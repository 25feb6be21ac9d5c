package muster.backups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.backup.BackupReport;
import muster.engine.evidence.StateFolder;
import muster.engine.json.Json;
import muster.engine.storage.Folders;
import muster.lab.PostgresFolder;

/** A folder with a running PostgreSQL, from which tests take real backups. As root, that server and its tools run as the user postgres. */
final class BackupFixture implements AutoCloseable {
    /** The value of every row, which no report may contain. */
    static final String SECRET = "s3cret";

    private final Path folder = Files.createTempDirectory("backups");
    private final boolean root = Files.getAttribute(folder, "unix:uid").equals(0);
    private final Map<String, String> environment = new HashMap<>(Map.of(
            "PATH",
            PostgresFolder.all().getLast().path() + ":" + System.getenv("PATH"),
            "HOME",
            folder.toString(),
            "PGHOST",
            folder.toString(),
            "PGPORT",
            Integer.toString(freePort()),
            "PGUSER",
            "postgres",
            "PGDATABASE",
            "shop",
            "AWS_EC2_METADATA_DISABLED",
            "true"));

    BackupFixture() throws IOException {
        if (root) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
        }
        Files.createDirectory(path("work"));
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Starts a server that archives with this command, and has 1 000 orders in a tablespace. */
    BackupFixture start(String archiveCommand) throws Exception {
        sh("""
            mkdir wal space
            initdb -D live -U "$PGUSER" -A trust -E UTF8 --no-locale --no-sync --wal-segsize=${SEGMENT_MB:-1}
            cat >>live/postgresql.auto.conf <<END
            listen_addresses = '127.0.0.1'
            unix_socket_directories = '$HOME'
            fsync = off
            autovacuum = off
            wal_level = logical
            log_connections = on
            archive_mode = on
            archive_command = '%s'
            END
            pg_ctl -D live -l log start
            createdb shop
            sql "CREATE TABLESPACE fast LOCATION '$HOME/space'"
            sql "CREATE ROLE \\"Shop Owner\\"; CREATE ROLE reader; GRANT reader TO \\"Shop Owner\\";
              CREATE TABLE orders (id serial PRIMARY KEY, item text DEFAULT '%s') TABLESPACE fast;
              ALTER TABLE orders OWNER TO \\"Shop Owner\\"; GRANT SELECT ON orders TO reader; CREATE POLICY own ON orders TO reader USING (true);
              CREATE INDEX ON orders USING brin (id); INSERT INTO orders SELECT FROM generate_series(1, 1000)"
            """.formatted(archiveCommand, SECRET));
        return this;
    }

    BackupFixture with(String variable, Object value) {
        environment.put(variable, value.toString());
        return this;
    }

    Path path(String name) {
        return folder.resolve(name);
    }

    /** Runs a script that must succeed. {@code order} commits a row and waits for its segment, whose name it prints; {@code flip} changes a byte. */
    String sh(String script) throws IOException, InterruptedException {
        Process shell = spawn("""
            sql() { psql -XAtq -v ON_ERROR_STOP=1 -c "$@"; }
            order() {
              sql 'INSERT INTO orders DEFAULT VALUES'
              segment=$(sql 'SELECT pg_walfile_name(pg_switch_wal())')
              until [ "$(sql "SELECT last_archived_wal >= '$segment' FROM pg_stat_archiver")" = t ]; do sleep 0.05; done
              echo "$segment"
            }
            flip() { perl -e 'open F, "+<", $ARGV[0] or die; seek F, $ARGV[1], 0; read F, $b, 1; seek F, $ARGV[1], 0; print F ~$b' "$@"; }
            """ + script);
        String output = new String(shell.getInputStream().readAllBytes(), UTF_8).strip();
        assertThat(shell.waitFor()).as("%s%n%s", script, output).isZero();
        return output;
    }

    Process spawn(String script) throws IOException {
        List<String> command = new ArrayList<>(
                root ? List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups") : List.of());
        command.addAll(List.of("timeout", "--kill-after=1", "600", "sh", "-ec", script));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder.start();
    }

    /** Returns one checksum of the names and contents of all files in these folders. */
    String checksum(String folders) throws Exception {
        return sh("find %s -type f -exec md5sum {} + | sort | md5sum".formatted(folders));
    }

    BackupReport verify(String name, String... options) throws Exception {
        return verify(new BackupSource.OnDisk(path(name)), options);
    }

    /** Verifies with options such as {@code wal=FOLDER}, and asserts that no copy is left and no row is reported. */
    BackupReport verify(BackupSource source, String... options) throws Exception {
        Map<String, String> given = Stream.of(options)
                .map(each -> each.split("=", 2))
                .collect(Collectors.toMap(each -> each[0], each -> each[1]));
        Function<String, Optional<String>> option = name -> Optional.ofNullable(given.get(name));
        BackupReport report = new BackupVerifier(
                        new StateFolder(path("state")),
                        new BackupRequest(
                                source,
                                option.apply("wal").map(this::path).orElse(null),
                                option.apply("to").map(Instant::parse).orElse(null),
                                option.apply("rpo").map(Duration::parse).orElse(null),
                                option.apply("rto").map(Duration::parse).orElse(null),
                                option.apply("query").map(this::path).orElse(null),
                                option.apply("preload").stream().toList(),
                                path("work"),
                                false,
                                environment))
                .verify();
        assertThat(path("work")).isEmptyDirectory();
        assertThat(Json.write(report)).doesNotContain(SECRET);
        return report;
    }

    static void assertHolds(BackupReport report, long rows) {
        assertThat(report.verdict()).as(report.sentence()).isEqualTo(VerdictKind.HOLDS);
        assertThat(report.figures().contents()).containsEntry("row", rows);
    }

    static void assertCause(BackupReport report, VerdictKind verdict, BackupError cause, String named) {
        assertThat(report.verdict()).as(report.sentence()).isEqualTo(verdict);
        assertThat(report.verdicts())
                .as(report.sentence())
                .anyMatch(check ->
                        cause.code().equals(check.cause()) && (check.measured() + check.next()).contains(named));
    }

    @Override
    public void close() throws IOException {
        spawn("[ ! -e live/postmaster.pid ] || pg_ctl -D live -m immediate stop")
                .onExit()
                .join();
        Folders.delete(folder);
    }
}
