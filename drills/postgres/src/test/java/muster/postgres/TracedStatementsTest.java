package muster.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.TraceContext;
import muster.engine.cluster.Call;
import muster.engine.cluster.Client;
import muster.engine.shape.QuantityFormat;
import muster.postgres.connection.PostgresAccess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("servers")
final class TracedStatementsTest {

    private static final String RUN = "traced";

    @Test
    void loggedStatement_hasTheTraceContextOfTheRun() throws Exception {
        try (PostgresServers servers = PostgresServers.start(1, "log_min_duration_statement=0");
                PostgresStore store = new PostgresStore(servers.members(), PostgresAccess.lab())) {
            store.prepare(RUN, Duration.ofSeconds(10));
            try (Client client = store.open(RUN, servers.member("p1"))) {
                assertThat(client.send(new Call(0, Operation.Kind.WRITE, "k", "v", null), QuantityFormat.DEADLINE_LIMIT)
                                .get(10, TimeUnit.SECONDS))
                        .isInstanceOf(Outcome.Acked.class);
            }
            assertThat(servers.log("p1"))
                    .contains("/*traceparent='%s'*/".formatted(new TraceContext(RUN).traceparent("postgres", "p1")));
        }
    }
}
