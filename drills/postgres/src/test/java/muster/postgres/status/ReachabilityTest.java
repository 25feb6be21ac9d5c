package muster.postgres.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import muster.engine.member.Member;
import muster.engine.run.monitor.Endpoints;
import muster.postgres.connection.PostgresAccess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the status says about a server that rejects the login, and about poolers. The errors are those of the real programs. */
class ReachabilityTest {

    private static final Duration LIMIT = Duration.ofSeconds(5);

    private static PostgresStatus inspect(PooledServer server) throws InterruptedException {
        return inspect(server.member(), "prefer");
    }

    private static PostgresStatus inspect(Member server, String tls) throws InterruptedException {
        Endpoints endpoints = new Endpoints("servers", List.of(server), null);
        try (PostgresInspector inspector = new PostgresInspector(endpoints, new PostgresAccess("ann", "secret", tls))) {
            return inspector.inspect(LIMIT);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    08P01 | unsupported startup parameter: replication                             | POOLER        | SHOW DATABASES
                    3D000 | no such database: postgres                                             | POOLER        | SHOW DATABASES
                    57P03 | the database system is starting up                                     | NOT_READY     | wait until
                    57P03 | the database system is shutting down                                   | NOT_READY     | wait until
                    53300 | sorry, too many clients already                                        | FULL          | pg_terminate_backend
                    53300 | number of requested standby connections exceeds max_wal_senders (currently 0) | FULL   | raise max_wal_senders
                    28P01 | password authentication failed for user "ann"                          | LOGIN_REFUSED | PGPASSWORD
                    28000 | role "ann" does not exist                                              | LOGIN_REFUSED | PGUSER
                    28000 | no pg_hba.conf entry for host "10.0.0.9", user "ann", database "app", no encryption | LOGIN_REFUSED | allow role ann
                    42501 | must be superuser or replication role to start walsender               | LOGIN_REFUSED | ALTER ROLE ann REPLICATION
                    3D000 | database "app" does not exist                                          | LOGIN_REFUSED | /postgres
                    XX000 | could not read block 7                                                 | FAILS         | tail""")
    void rejectedLogin_namesItsReasonAndTheStep(String state, String message, Reachability contact, String next)
            throws Exception {
        try (PooledServer server = PooledServer.rejecting(state, message)) {
            PostgresStatus status = inspect(server);

            assertThat(status.servers()).singleElement().satisfies(row -> {
                assertThat(row.contact()).isEqualTo(contact);
                assertThat(row.state()).contains(message);
            });
            assertThat(status.next()).singleElement().asString().contains(next);
            assertThat(status.findings())
                    .noneMatch(finding -> finding.kind() == PostgresFinding.Kind.SERVER_DOWN)
                    .singleElement()
                    .satisfies(finding -> assertThat(finding.message()).contains(message));
            assertThat(status.exit()).isEqualTo(3);
        }
    }

    @Test
    void ownMistakes_areNoSilence() throws Exception {
        try (PooledServer server = PooledServer.rejecting("28000", "unused")) {
            assertThat(inspect(server.member(), "require").next())
                    .singleElement()
                    .asString()
                    .contains("PGSSLMODE");
        }
        Member unknown = new Member("db", "db", URI.create("postgresql://db.invalid:5432/postgres"));
        assertThat(inspect(unknown, "prefer").next()).containsExactly("correct the name of the host");
    }

    @Test
    void pooler_isRecognizedWithinASession() throws Exception {
        Map<String, String> pgpool =
                Map.of("SELECT inet_server_port()", "5432", "SHOW pool_version", "4.3.5 (tamahomeboshi)");
        Map<String, String> pgbouncer = Map.of("SELECT inet_server_port()", "5432");
        for (Map<String, String> answers : List.of(pgpool, pgbouncer)) {
            try (PooledServer server = PooledServer.answering(answers)) {
                PostgresStatus status = inspect(server);

                assertThat(status.servers().getFirst().contact())
                        .as("%s", status)
                        .isEqualTo(Reachability.POOLER);
                assertThat(status.summary()).isEqualTo("only connection poolers answer");
                assertThat(status.next())
                        .singleElement()
                        .asString()
                        .contains(answers.equals(pgpool) ? "SHOW pool_nodes" : "SHOW DATABASES");
            }
        }
    }
}
