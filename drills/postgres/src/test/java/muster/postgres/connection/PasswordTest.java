package muster.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import muster.engine.member.Member;
import muster.engine.run.monitor.Endpoints;
import muster.postgres.PostgresServers;
import muster.postgres.status.PostgresInspector;
import muster.postgres.status.PostgresStatus;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A server that requests the password itself gets it only if its certificate was verified. */
@Tag("servers")
class PasswordTest {

    private static final String SECRET = "open sesame";
    private static final Duration LIMIT = Duration.ofSeconds(5);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void passwordRequest_ofAnUnverifiedServerIsRefused(FakePostgres.Asks asks) throws Exception {
        try (FakePostgres fake = new FakePostgres(asks)) {
            Endpoints endpoints = new Endpoints("servers", List.of(new Member("db", "db", fake.address())), null);
            try (PostgresInspector inspector = new PostgresInspector(endpoints, new PostgresAccess("ann", SECRET))) {
                PostgresStatus status = inspector.inspect(LIMIT);
                assertThat(status.refused()).isTrue();
                assertThat(status.toString())
                        .contains("db runs, but the login fails: it requests the password in clear text")
                        .doesNotContain(SECRET);
                assertThat(status.next()).singleElement().asString().contains("scram-sha-256", "verify-full");
            }
            Awaitility.await().until(() -> fake.heard().size() == 2);
            assertThat(fake.wasAskedForTls()).isTrue();
            assertThat(fake.heard().getFirst()).contains("ann").doesNotContain(SECRET);
            assertThat(fake.heard().getLast()).isEmpty();
        }
    }

    @Test
    void passwordRequest_isAnsweredOnlyWithAVerifiedCertificate() throws Exception {
        certificates();
        try (PostgresServers servers = PostgresServers.start(1)) {
            Path data = servers.data("p1");
            servers.send("p1", folder.resolve("server.key"));
            servers.send("p1", folder.resolve("server.crt"));
            servers.sql("p1", "CREATE ROLE ann LOGIN PASSWORD '%s'".formatted(SECRET));
            Files.writeString(data.resolve("pg_hba.conf"), "host all ann all password\nhost all all all trust\n");
            servers.sql("p1", "ALTER SYSTEM SET ssl = on");
            servers.sql("p1", "SELECT pg_reload_conf()");
            URI address = servers.member("p1").client();
            Awaitility.await().atMost(LIMIT.multipliedBy(4)).until(() -> encrypted(address, "require"));

            URI proved = URI.create(address + "?sslmode=verify-full&sslrootcert=" + folder.resolve("ca.crt"));
            try (Connection connection = new PostgresConnections(new PostgresAccess("ann", SECRET))
                    .open(proved, PostgresConnections.Purpose.POLL, LIMIT)) {
                assertThat(connection.isValid(1)).isTrue();
            }
            for (String mode : List.of("prefer", "require")) {
                assertThatThrownBy(() -> new PostgresConnections(new PostgresAccess("ann", SECRET, mode))
                                .open(address, PostgresConnections.Purpose.POLL, LIMIT)
                                .close())
                        .as(mode)
                        .hasMessageContaining("its identity is not verified");
            }
        }
    }

    private static boolean encrypted(URI address, String mode) {
        try (Connection _ = new PostgresConnections(new PostgresAccess("muster", null, mode))
                .open(address, PostgresConnections.Purpose.POLL, LIMIT)) {
            return true;
        } catch (SQLException _) {
            return false;
        }
    }

    private void certificates() throws Exception {
        openssl("req -x509 -newkey rsa:2048 -nodes -days 2 -keyout ca.key -out ca.crt -subj /CN=ca");
        openssl("req -newkey rsa:2048 -nodes -keyout server.key -out server.csr -subj /CN=127.0.0.1");
        Files.writeString(folder.resolve("names"), "subjectAltName=IP:127.0.0.1\n");
        openssl(
                "x509 -req -in server.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 2 -extfile names -out server.crt");
    }

    private void openssl(String arguments) throws Exception {
        Process process = new ProcessBuilder(("openssl " + arguments).split(" ", -1))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("openssl.log").toFile())
                .start();
        assertThat(process.waitFor()).as(arguments).isZero();
    }
}
