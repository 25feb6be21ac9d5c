package muster.postgres.reconcile.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.time.Duration;
import muster.engine.member.Member;
import muster.postgres.reconcile.TestPair;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("servers")
final class ServerConnectorTest {

    private static final long GIGABYTE = 1 << 30;

    @Test
    void limit_growsWithTheDatabase() {
        assertThat(ServerConnector.limit(0)).isEqualTo(Duration.ofMinutes(10));
        assertThat(ServerConnector.limit(100 * GIGABYTE)).isGreaterThan(Duration.ofDays(1));
        assertThat(ServerConnector.limit(Long.MAX_VALUE).toMillis()).isLessThan(Integer.MAX_VALUE);
    }

    @Test
    void connection_hasTheLimitOfItsDatabase() throws Exception {
        try (TestPair pair = TestPair.start()) {
            Member server = pair.members().getFirst();
            try (Connection connection = pair.splitBrain().connector(server).open("postgres")) {
                assertThat(Duration.ofMillis(connection.getNetworkTimeout())).isGreaterThan(ServerConnector.limit(0));
            }
        }
    }
}
