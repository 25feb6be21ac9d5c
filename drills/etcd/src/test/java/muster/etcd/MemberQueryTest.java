package muster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import muster.engine.call.Outcome;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests status queries to servers that are not etcd, or do not answer. */
@Tag("servers")
final class MemberQueryTest {

    private static final Duration DEADLINE = Duration.ofMillis(600);

    private final MemberQuery view = new MemberQuery(null, new MemberNames());

    /** The classes of gRPC take longer to load than the deadline of these tests. */
    @BeforeEach
    void warmUp() throws InterruptedException {
        view.warmUp();
    }

    @AfterEach
    void close() {
        view.close();
    }

    private StatusSample.Response inspect(Member member) throws InterruptedException {
        return view.inspect(member, 0, DEADLINE).response();
    }

    @Test
    void closedPort_isReportedAsConnectionRefused() throws Exception {
        Member dead = new Member(
                "m1",
                "local",
                URI.create("http://127.0.0.1:" + EtcdServers.freePorts(1).getFirst()));
        assertThat(inspect(dead)).isInstanceOf(StatusSample.ConnectionRefused.class);
        assertThat(view.read(dead, false, DEADLINE)).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void silentServer_timesOutAtTheDeadline() throws Exception {
        try (TcpListener listener = new TcpListener(TcpListener::hang)) {
            long before = System.nanoTime();
            assertThat(inspect(listener.member())).isInstanceOf(StatusSample.TimedOut.class);
            assertThat(Duration.ofNanos(System.nanoTime() - before))
                    .isBetween(DEADLINE.minusMillis(50), DEADLINE.plusMillis(500));
            assertThat(view.read(listener.member(), true, DEADLINE)).isInstanceOf(Outcome.Unknown.class);
        }
    }

    private static TcpListener answers(String text) throws IOException {
        return new TcpListener((in, out) -> {
            out.write(text.getBytes(StandardCharsets.US_ASCII));
            TcpListener.hang(in, out);
        });
    }

    @Test
    void otherProtocols_areNotTakenForEtcd() throws Exception {
        for (String greeting : List.of(
                "HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n",
                "220 mail.example ESMTP ready and waiting\r\n")) {
            try (TcpListener listener = answers(greeting)) {
                assertThat(inspect(listener.member()))
                        .isEqualTo(new StatusSample.InvalidResponse("does not speak etcd's protocol (gRPC)"));
                assertThat(view.read(listener.member(), false, DEADLINE)).isInstanceOf(Outcome.Refused.class);
            }
        }
    }

    @Test
    void closedConnection_isReported() throws Exception {
        try (TcpListener listener = new TcpListener((in, out) -> {})) {
            assertThat(inspect(listener.member())).isInstanceOf(StatusSample.InvalidResponse.class);
        }
    }

    @Test
    void unknownHost_isReportedByName() throws Exception {
        for (String host : List.of("no-such-host.invalid", "no_such_host.invalid")) {
            Member nobody = new Member("m1", "local", URI.create("http://%s:2379".formatted(host)));
            assertThat(view.inspect(nobody, 0, Duration.ofSeconds(5)).response())
                    .isInstanceOfSatisfying(
                            StatusSample.ConnectionRefused.class,
                            refused -> assertThat(refused.why()).contains("unknown host", host));
        }
    }

    @Test
    void hostWithUnderscore_isAnAddress() {
        assertThat(EtcdAddress.of(URI.create("http://etcd_1:2379"))).isEqualTo(new EtcdAddress("etcd_1", 2379));
        assertThat(EtcdAddress.of(URI.create("https://[::1]:2379"))).hasToString("[::1]:2379");
        assertThat(EtcdAddress.find(URI.create("http://etcd_1"))).isNull();
    }

    @Test
    void status_hasAlarmsOnceEach() {
        EtcdMemberStatus status = new EtcdMemberStatus(
                17,
                0x8211f1d0f64f3269L,
                0x91bc3c398fb3c146L,
                7,
                41,
                40,
                30,
                "3.4.23",
                20480,
                false,
                List.of(
                        "memberID:1 alarm:NOSPACE ",
                        "memberID:2 alarm:NOSPACE ",
                        "memberID:255 alarm:CORRUPT ",
                        "etcdserver: no leader",
                        "odd"));
        assertThat(status.response(new Member("m1", "local", URI.create("http://127.0.0.1:1")), new MemberNames()))
                .isEqualTo(new StatusSample.RaftSample(
                        "8211f1d0f64f3269",
                        StatusSample.Role.FOLLOWER,
                        "91bc3c398fb3c146",
                        7,
                        41,
                        40,
                        "3.4.23",
                        20480,
                        List.of("NOSPACE", "CORRUPT of ff", "odd")));
    }
}
