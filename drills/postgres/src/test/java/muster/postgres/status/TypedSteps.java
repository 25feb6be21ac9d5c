package muster.postgres.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import muster.engine.command.ShellCommand;
import muster.engine.member.Member;
import muster.engine.run.monitor.Endpoints;
import muster.postgres.PostgresServers;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.connection.RetentionSettings;
import muster.postgres.status.PostgresFinding.Kind;
import org.assertj.core.api.ThrowingConsumer;
import org.awaitility.Awaitility;

/**
 * An operator who reads the status of real servers, and types its steps into a shell. There is no systemd, so {@code sudo} runs its command as the
 * servers' user, and {@code systemctl start} starts the servers that do not run.
 */
final class TypedSteps implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    final PostgresServers servers;
    private final Path programs;

    /** What the operator queries, and how. */
    List<Member> asked;

    PostgresAccess access = PostgresAccess.lab();
    ServerShells shells = ServerShells.NONE;

    TypedSteps(PostgresServers servers) throws IOException {
        this.servers = servers;
        this.asked = servers.members();
        this.programs = Files.createDirectory(servers.data("bin"));
        program("sudo", "[ \"$1\" != -u ] || shift 2\nexec \"$@\"");
        program(
                "systemctl",
                "[ \"$*\" = 'start postgresql' ] || exit 1\nfor each in %s/p?; do pg_ctl status -D \"$each\" || pg_ctl start -D \"$each\" -l \"$each/log\"; done"
                        .formatted(ShellCommand.quote(String.valueOf(programs.getParent()))));
    }

    private void program(String name, String text) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(programs.resolve(name), "#!/bin/sh\n" + text + "\n"),
                PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Waits until the status of some servers is as wanted, and returns it. */
    static PostgresStatus await(List<Member> members, PostgresAccess access, ThrowingConsumer<PostgresStatus> wanted) {
        return await(members, access, ServerShells.NONE, wanted);
    }

    private static PostgresStatus await(
            List<Member> members, PostgresAccess access, ServerShells shells, ThrowingConsumer<PostgresStatus> wanted) {
        AtomicReference<PostgresStatus> last = new AtomicReference<>();
        Awaitility.await().atMost(LIMIT).pollInterval(Duration.ofMillis(300)).untilAsserted(() -> {
            try (PostgresInspector inspector = new PostgresInspector(
                    new Endpoints("servers", members, null),
                    access,
                    RetentionSettings.BY_HAND,
                    OperatorCommands.hosts(),
                    shells)) {
                PostgresStatus status = inspector.inspect(Duration.ofSeconds(10));
                wanted.accept(status);
                last.set(status);
            }
        });
        return Objects.requireNonNull(last.get());
    }

    PostgresStatus await(ThrowingConsumer<PostgresStatus> wanted) {
        return await(asked, access, shells, wanted);
    }

    /** Waits for a finding with these words. */
    PostgresFinding finding(Kind kind, String words) {
        Predicate<PostgresFinding> wanted =
                finding -> finding.kind() == kind && finding.message().contains(words);
        return await(status -> assertThat(status.findings()).anyMatch(wanted)).findings().stream()
                .filter(wanted)
                .findFirst()
                .orElseThrow();
    }

    /** Waits for a finding with these words, and returns its step. */
    String step(Kind kind, String words) {
        return Objects.requireNonNull(finding(kind, words).next(), words);
    }

    /** Types a command that must succeed, and returns its output. */
    String type(String step) throws IOException, InterruptedException {
        Path output = servers.data("output");
        PostgresServers.shell("PATH=%s:$PATH; cd /; (%s\n) >%s 2>&1 || { cat %3$s; exit 1; }"
                .formatted(ShellCommand.quote(programs.toString()), step, ShellCommand.quote(output.toString())));
        return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
    }

    /** Waits until a finding whose steps were typed has gone. */
    void awaitGone(Kind kind, String words) {
        await(status -> {
            assertThat(status.servers()).anyMatch(PostgresStatus.Row::answers);
            assertThat(status.findings())
                    .noneMatch(finding ->
                            finding.kind() == kind && finding.message().contains(words));
        });
        Cures.Witness.sawGo(kind);
    }

    /** Types the step of a finding, which must then go. Types it again, as somebody does who has lost track. */
    void cure(Kind kind, String words) throws IOException, InterruptedException {
        String step = step(kind, words);
        type(step);
        awaitGone(kind, words);
        type(step);
    }

    /** Types the check of a finding, which must show something and change nothing. Returns the last resort. */
    String check(Kind kind, String words, String shown) throws IOException, InterruptedException {
        assertThat(type(step(kind, words))).contains(shown);
        return Objects.requireNonNull(finding(kind, words).lastResort(), words).command();
    }

    /** Types the check of a finding and its last resort, after which it must go. */
    void cureByLastResort(Kind kind, String words, String shown) throws IOException, InterruptedException {
        type(check(kind, words, shown));
        awaitGone(kind, words);
    }

    /** Types the step of a finding until it shows the cause, for the caller to remove. */
    void readCause(Kind kind, String words, String cause) {
        Awaitility.await()
                .atMost(LIMIT)
                .pollInSameThread()
                .untilAsserted(() -> assertThat(type(step(kind, words))).contains(cause));
    }

    /** Returns the command at the end of a step that begins with an instruction. */
    static String after(String instruction, String step) {
        assertThat(step).contains(instruction);
        return step.substring(step.indexOf(instruction) + instruction.length());
    }

    /** Types the step of a finding, after which every standby must follow and replay. */
    void solve(Kind kind, String words) throws IOException, InterruptedException {
        type(step(kind, words));
        awaitHealthy();
        Cures.Witness.sawGo(kind);
    }

    /** Fills WAL segments on p1. */
    void writeSegments(int count) throws SQLException {
        for (int i = 0; i < count; i++) {
            servers.sql("p1", "SELECT pg_logical_emit_message(false, 'test', 'x'), pg_switch_wal()");
        }
    }

    /** Opens a session of the superuser, and runs statements in it. */
    Connection session(String server, String... statements) throws SQLException {
        Connection connection = DriverManager.getConnection("jdbc:%s?user=muster&sslmode=disable"
                .formatted(servers.member(server).client()));
        try (Statement statement = connection.createStatement()) {
            for (String each : statements) {
                statement.execute(each);
            }
        }
        return connection;
    }

    /** Starts a statement that will wait. */
    void background(String server, String statement) throws IOException, InterruptedException {
        type("psql -U muster %s -c %s >/dev/null 2>&1 &"
                .formatted(servers.member(server).client(), ShellCommand.quote(statement)));
    }

    /** Returns a server's data directory as a word of the shell. */
    String data(String server) {
        return ShellCommand.quote(servers.data(server).toString());
    }

    void start(String server) throws IOException, InterruptedException {
        type("pg_ctl start -D %1$s -l %1$s/log".formatted(data(server)));
    }

    void awaitHealthy() {
        await(status -> {
            assertThat(status.findings()).isEmpty();
            assertThat(status.servers()).allMatch(row -> row.lagBytes() == null || row.lagBytes() == 0);
        });
    }

    /** Changes a setting that needs a restart. */
    void restartWith(String server, String setting) throws Exception {
        servers.sql(server, "ALTER SYSTEM SET " + setting);
        type("pg_ctl restart -D %1$s -l %1$s/log"
                .formatted(ShellCommand.quote(servers.data(server).toString())));
    }

    /** Changes a setting that needs a reload. */
    void set(String server, String setting) throws Exception {
        servers.sql(server, "ALTER SYSTEM SET " + setting);
        servers.sql(server, "SELECT pg_reload_conf()");
    }

    void stop(String server) throws IOException, InterruptedException {
        type("pg_ctl stop -D " + ShellCommand.quote(servers.data(server).toString()));
    }

    /** The servers that a step has started are no children of this process. */
    @Override
    public void close() throws IOException {
        try (servers) {
            for (Member member : servers.members()) {
                type("pg_ctl stop -m immediate -D %s || :"
                        .formatted(
                                ShellCommand.quote(servers.data(member.name()).toString())));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
