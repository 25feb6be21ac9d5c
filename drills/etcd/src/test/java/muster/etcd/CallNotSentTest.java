package muster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.Client;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.cluster.Call;
import muster.engine.member.Member;
import muster.engine.shape.QuantityFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a call counts as refused only if no request was sent, by recording what a listener receives. */
final class CallNotSentTest {

    private final EtcdConnections connections = new EtcdConnections(null, Duration.ofSeconds(2));

    @AfterEach
    void close() {
        connections.close();
    }

    private Outcome write(Member member) throws Exception {
        Client client = connections.open(member.client());
        try (EtcdClient sender = new EtcdClient(client, new RunKeys("run"), 0, new MemberNames())) {
            return sender.send(new Call(0, Operation.Kind.WRITE, "k", "v", null), QuantityFormat.DEADLINE_LIMIT)
                    .get(10, TimeUnit.SECONDS);
        }
    }

    @Test
    void closedPort_refusesCall() throws Exception {
        int port = EtcdServers.freePorts(1).getFirst();
        Member member = new Member("m1", "local", URI.create("http://127.0.0.1:" + port));
        assertThat(write(member))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.why()).contains("Connection refused"));
    }

    @Test
    void connectionClosedBeforeHttp2_refusesCall() throws Exception {
        try (TcpListener listener = new TcpListener((in, out) -> {})) {
            assertThat(write(listener.member())).isInstanceOf(Outcome.Refused.class);
            assertThat(listener.frames()).doesNotContain(TcpListener.HEADERS);
        }
    }

    @Test
    void nonHttp2Server_refusesCall() throws Exception {
        try (TcpListener listener = new TcpListener((in, out) -> {
            out.write("HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            TcpListener.hang(in, out);
        })) {
            assertThat(write(listener.member())).isInstanceOf(Outcome.Refused.class);
            assertThat(listener.frames()).doesNotContain(TcpListener.HEADERS);
        }
    }

    @Test
    void hangingServer_makesCallUnknownAtItsDeadline() throws Exception {
        try (TcpListener listener = new TcpListener(TcpListener::hang)) {
            long before = System.nanoTime();
            assertThat(write(listener.member())).isInstanceOf(Outcome.Unknown.class);
            assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThan(Duration.ofMillis(1900));
            assertThat(listener.frames()).doesNotContain(TcpListener.HEADERS);
        }
    }

    @Test
    void connectionClosedAfterRequest_makesCallUnknown() throws Exception {
        try (TcpListener listener = new TcpListener(TcpListener::dieOnRequest)) {
            assertThat(write(listener.member())).isInstanceOf(Outcome.Unknown.class);
            assertThat(listener.frames()).contains(TcpListener.HEADERS);
        }
    }
}
