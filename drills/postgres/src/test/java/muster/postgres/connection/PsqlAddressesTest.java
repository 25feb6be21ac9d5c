package muster.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import muster.engine.command.ShellCommand;
import muster.engine.run.monitor.Endpoints;
import muster.postgres.PostgresServers;
import muster.postgres.status.PostgresInspector;
import muster.postgres.status.PostgresStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same addresses, typed for the real psql and for the status. */
@Tag("servers")
class PsqlAddressesTest {

    private static PostgresStatus status(String address, Map<String, String> environment) throws Exception {
        Endpoints servers = new Endpoints("servers", new TypedAddresses(environment).parse(address), null);
        try (PostgresInspector inspector = new PostgresInspector(servers, PostgresAccess.ofEnvironment(environment))) {
            return inspector.inspect(Duration.ofSeconds(40));
        }
    }

    @Test
    void whatPsqlReaches_answersTheStatus() throws Exception {
        try (PostgresServers servers = PostgresServers.start(1, "unix_socket_directories=/tmp")) {
            int port = servers.member("p1").client().getPort();
            Path file = Files.writeString(
                    servers.data("services"), "[shop]\nhost=127.0.0.1\ndbname=muster\nconnect_timeout=40\n");
            Map<String, String> environment =
                    Map.of("PGSERVICEFILE", file.toString(), "PGPORT", String.valueOf(port), "PGUSER", "muster");
            for (String address : List.of(
                    "host=127.0.0.1 dbname=muster",
                    "service=shop",
                    "postgresql://127.0.0.1:%1$d,localhost:%1$d/muster?target_session_attrs=read-write".formatted(port),
                    "postgresql://:%d/muster?host=/tmp".formatted(port),
                    "postgresql://%2Ftmp/muster")) {
                PostgresServers.shell(ShellCommand.of("env", "PGSERVICEFILE=" + file, "PGPORT=" + port, "PGUSER=muster")
                        .with("psql", "-X", address, "-c", "SELECT")
                        .text());
                assertThat(status(address, environment).exit()).as(address).isZero();
            }
            assertThat(status("/nowhere", environment).servers().getFirst().state())
                    .contains("/nowhere/.s.PGSQL.");

            servers.sql("p1", "ALTER SYSTEM SET pre_auth_delay = 4");
            servers.sql("p1", "SELECT pg_reload_conf()");
            assertThat(status("service=shop", environment).exit())
                    .as("a slow login")
                    .isZero();
            // A fast shutdown removes the socket.
            servers.stop("p1");
        }
    }
}
