package muster.postgres.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import muster.engine.command.ShellCommand;
import muster.engine.history.Member;
import muster.engine.run.Endpoints;
import muster.postgres.PostgresServers;
import muster.postgres.connection.PostgresAccess;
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

    TypedSteps(PostgresServers servers) throws IOException {
        this.servers = servers;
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
        AtomicReference<PostgresStatus> last = new AtomicReference<>();
        Awaitility.await().atMost(LIMIT).pollInterval(Duration.ofMillis(300)).untilAsserted(() -> {
            try (PostgresInspector inspector = new PostgresInspector(new Endpoints("servers", members, null), access)) {
                PostgresStatus status = inspector.inspect(Duration.ofSeconds(10));
                wanted.accept(status);
                last.set(status);
            }
        });
        return Objects.requireNonNull(last.get());
    }

    PostgresStatus await(ThrowingConsumer<PostgresStatus> wanted) {
        return await(servers.members(), PostgresAccess.lab(), wanted);
    }

    /** Waits for a finding with these words, and returns its step. */
    String step(PostgresFinding.Kind kind, String words) {
        return await(status -> assertThat(status.findings())
                        .anyMatch(finding ->
                                finding.kind() == kind && finding.message().contains(words) && finding.next() != null))
                .findings()
                .stream()
                .filter(finding -> finding.kind() == kind && finding.message().contains(words))
                .map(finding -> Objects.requireNonNull(finding.next()))
                .findFirst()
                .orElseThrow();
    }

    void type(String step) throws IOException, InterruptedException {
        PostgresServers.shell("PATH=%s:$PATH; %s".formatted(ShellCommand.quote(programs.toString()), step));
    }

    /** Types the step of a finding, after which every standby must follow and replay. */
    void solve(PostgresFinding.Kind kind, String words) throws IOException, InterruptedException {
        type(step(kind, words));
        awaitHealthy();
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
