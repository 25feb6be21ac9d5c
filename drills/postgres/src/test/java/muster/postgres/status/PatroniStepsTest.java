package muster.postgres.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import muster.engine.command.Advice;
import muster.engine.command.ShellCommand;
import muster.engine.member.Member;
import muster.engine.storage.Folders;
import muster.postgres.PostgresServers;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.status.PostgresFinding.Kind;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Types the steps for servers under a real Patroni. There is no systemd, so {@code systemctl start patroni} starts the member n2. */
@Tag("servers")
class PatroniStepsTest {

    private static final PostgresAccess ACCESS = PostgresAccess.lab();

    private final Path folder = Files.createTempDirectory("muster-patroni");

    /** Two for PostgreSQL, two for Patroni, two for etcd. */
    private final List<Integer> ports = PostgresServers.freePorts(6);

    private final List<Member> members = List.of(member(1), member(2));

    PatroniStepsTest() throws IOException {}

    private Member member(int number) {
        return new Member(
                "n" + number,
                "local",
                URI.create("postgresql://127.0.0.1:%d/postgres".formatted(ports.get(number - 1))));
    }

    private void type(String command) throws IOException, InterruptedException {
        PostgresServers.shell("""
                cd %s
                export HOME=$PWD PATRONICTL_CONFIG_FILE=$PWD/n1.yml
                start() { patroni "$1.yml" </dev/null >>"$1.log" 2>&1 & echo $! >"$1.pid"; }
                sudo() { [ "$*" = 'systemctl start patroni' ] && start n2; }
                %s""".formatted(ShellCommand.quote(folder.toString()), command));
    }

    private void configure(int number) throws IOException, InterruptedException {
        type("""
                cat >n%1$d.yml <<END
                scope: shop
                name: n%1$d
                restapi: {listen: '127.0.0.1:%3$d', connect_address: '127.0.0.1:%3$d'}
                etcd3: {hosts: '127.0.0.1:%4$d'}
                watchdog: {mode: 'off'}
                bootstrap:
                  dcs: {ttl: 120, loop_wait: 1, retry_timeout: 50, postgresql: {parameters: {fsync: 'off', shared_buffers: 16MB,
                    wal_keep_size: 16MB, max_slot_wal_keep_size: 32MB, max_wal_size: 256MB}}}
                  initdb: [no-sync, {locale: C}, {auth: trust}]
                postgresql:
                  listen: 127.0.0.1:%2$d
                  connect_address: 127.0.0.1:%2$d
                  data_dir: $PWD/data%1$d
                  pgpass: $PWD/pass%1$d
                  basebackup: {checkpoint: fast}
                  parameters: {unix_socket_directories: ''}
                  authentication: {superuser: {username: muster}, replication: {username: repl}}
                END
                """.formatted(number, ports.get(number - 1), ports.get(number + 1), ports.get(4)));
    }

    private PostgresStatus await(ThrowingConsumer<PostgresStatus> wanted) {
        return TypedSteps.await(members, ACCESS, wanted);
    }

    private String step(Kind kind) {
        return Objects.requireNonNull(
                await(status -> assertThat(status.findings().getFirst().kind()).isEqualTo(kind))
                        .findings()
                        .getFirst()
                        .next());
    }

    private void awaitHealthy() {
        await(status -> {
            assertThat(status.summary()).isEqualTo("healthy, 1 of 1 standby follows");
            assertThat(status.findings()).extracting(PostgresFinding::kind).containsExactly(Kind.MANAGED);
        });
    }

    @AfterEach
    void end() throws IOException, InterruptedException {
        type("kill -KILL $(cat ./*.pid); for each in data?; do pg_ctl stop -m immediate -D $each; done; :");
        Folders.delete(folder);
    }

    @Test
    @Cures({Kind.SERVER_DOWN, Kind.WAL_REMOVED, Kind.SPLIT_BRAIN})
    void stepsUnderPatroni_areItsOwnAndWork() throws Exception {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
        type(
                ("etcd --listen-client-urls %1$s --advertise-client-urls %1$s --listen-peer-urls %2$s --initial-advertise-peer-urls %2$s"
                                + " --initial-cluster default=%2$s </dev/null >etcd.log 2>&1 & echo $! >etcd.pid")
                        .formatted("http://127.0.0.1:" + ports.get(4), "http://127.0.0.1:" + ports.get(5)));
        configure(1);
        configure(2);
        type("start n1");
        await(status -> assertThat(status.primary()).isEqualTo("n1"));

        type(step(Kind.SERVER_DOWN));
        awaitHealthy();

        Cures.Witness.sawGo(Kind.SERVER_DOWN);

        type("""
                sql() { port=$1; shift; psql -XAt -h 127.0.0.1 -p $port -U muster -d postgres "$@"; }
                receiver=$(sql %2$d -c 'SELECT pid FROM pg_stat_wal_receiver')
                kill -STOP $receiver
                sql %1$d -c 'SELECT pg_terminate_backend(pid, 9000) FROM pg_stat_replication'
                for _ in 1 2 3 4 5 6; do sql %1$d -c "SELECT pg_logical_emit_message(false, 'test', 'x'), pg_switch_wal()"; done
                sql %1$d -c CHECKPOINT -c CHECKPOINT
                kill -CONT $receiver""".formatted(ports.get(0), ports.get(1)));
        PostgresStatus lost = await(status ->
                assertThat(status.findings()).extracting(PostgresFinding::kind).contains(Kind.WAL_REMOVED, Kind.SLOT));
        assertThat(lost.next()).containsExactly("patronictl reinit shop n2");
        assertThat(lost.lastResorts()).isEmpty();
        type("echo y | " + lost.next().getFirst());
        awaitHealthy();
        Cures.Witness.sawGo(Kind.WAL_REMOVED);

        type("patronictl pause --wait");
        promote(members.getLast());
        assertThat(step(Kind.SPLIT_BRAIN)).isEqualTo("patronictl list shop");
        Advice advice = ServerManager.find(members.getLast(), ACCESS, ServerManager.Processes.UNKNOWN)
                .orElseThrow()
                .endSplitBrain();
        String reinit = Objects.requireNonNull(advice.lastResort()).command();
        assertThat(reinit).isEqualTo("patronictl reinit shop n2");
        type(advice.next() + " && echo y | " + reinit);
        awaitHealthy();
        Cures.Witness.sawGo(Kind.SPLIT_BRAIN);
    }

    private static void promote(Member server) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:" + server.client() + "?user=muster");
                Statement statement = connection.createStatement()) {
            statement.execute("SELECT pg_promote()");
        }
    }
}
