package muster.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.connection.RetentionSettings;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Standbys that connect to their primary through a service name, while Muster uses a different address. */
@Tag("servers")
class ServiceNameTest {

    private static final Duration DEADLINE = Duration.ofSeconds(3);

    @Test
    void primary_isIdentifiedBehindItsServiceName() throws Exception {
        try (PostgresServers servers = PostgresServers.start(2)) {
            List<Member> members = servers.members().stream()
                    .map(member -> new Member(
                            member.name(),
                            member.node(),
                            URI.create(member.client().toString().replace("127.0.0.1", "localhost"))))
                    .toList();
            RetentionSettings retention = new RetentionSettings(Map.of(), "127.0.0.1", "another server");
            try (PostgresStore store = new PostgresStore(members, PostgresAccess.lab(), retention)) {
                Awaitility.await()
                        .atMost(Duration.ofSeconds(30))
                        .untilAsserted(() -> assertThat(leader(store, members.getLast()))
                                .as("nobody has said yet that he is the primary")
                                .startsWith("127.0.0.1:"));
                assertThat(leader(store, members.getFirst())).isEqualTo("p1");
                assertThat(leader(store, members.getLast())).isEqualTo("p1");
            }
        }
    }

    private static String leader(PostgresStore store, Member member) throws InterruptedException {
        assertThat(store.inspect(member, System.nanoTime(), DEADLINE).response())
                .isInstanceOf(StatusSample.ReplicationSample.class);
        StatusSample.ReplicationSample server = (StatusSample.ReplicationSample)
                store.inspect(member, System.nanoTime(), DEADLINE).response();
        return String.valueOf(server.leader());
    }
}
