package muster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.cluster.Call;
import muster.engine.cluster.Client;
import muster.engine.cluster.Store;
import muster.engine.cluster.StoreContract;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.shape.QuantityFormat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the store contract on a real etcd that requires client certificates, with a SEC1 key as K3s writes it. */
@Tag("servers")
final class EtcdTlsTest extends StoreContract {

    private static final Duration DEADLINE = Duration.ofSeconds(3);

    @TempDir
    static Path folder;

    private static TestCertificates certificates;
    private static EtcdServers servers;
    private static EtcdStore store;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        certificates = TestCertificates.make(folder);
        servers = EtcdServers.start(
                1,
                "https",
                "--client-cert-auth",
                "--trusted-ca-file=" + certificates.file("ca.pem"),
                "--cert-file=" + certificates.file("server.pem"),
                "--key-file=" + certificates.file("server.key"));
        store = new EtcdStore(servers.members(), certificates.client("sec1"));
        servers.awaitLeader(store);
    }

    @AfterAll
    static void stop() throws IOException {
        store.close();
        servers.close();
    }

    @Override
    protected Store store() {
        return store;
    }

    @Override
    protected List<Member> members() {
        return servers.members();
    }

    @Override
    protected boolean keepsAccounts() {
        return false;
    }

    private static StatusSample.Response inspect(EtcdAccess access, Member member) throws InterruptedException {
        try (EtcdStore other = new EtcdStore(List.of(member), access)) {
            return other.inspect(member, 0, DEADLINE).response();
        }
    }

    private static Outcome write(EtcdAccess access, Member member) throws Exception {
        try (EtcdConnections connections = new EtcdConnections(Credentials.of(access), DEADLINE);
                Client client =
                        new EtcdClient(connections.open(member.client()), new RunKeys("tls"), 0, new MemberNames())) {
            return client.send(new Call(0, Operation.Kind.READ, "k", null, null), QuantityFormat.DEADLINE_LIMIT)
                    .get(10, TimeUnit.SECONDS);
        }
    }

    private static void assertInvalid(StatusSample.Response response, String text) {
        assertThat(response)
                .isInstanceOfSatisfying(
                        StatusSample.InvalidResponse.class,
                        invalid -> assertThat(invalid.why()).contains(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sec1", "wide", "pkcs1", "pkcs8", "server"})
    void everyKeyFormat_isAccepted(String client) throws Exception {
        assertThat(inspect(certificates.client(client), members().getFirst()))
                .isInstanceOf(StatusSample.RaftSample.class);
        assertThat(write(certificates.client(client), members().getFirst())).isInstanceOf(Outcome.Acked.class);
    }

    @Test
    void missingClientCertificate_isReportedAndCallRefused() throws Exception {
        EtcdAccess access = EtcdAccess.tls(certificates.file("ca.pem"));
        assertInvalid(inspect(access, members().getFirst()), "a client certificate; give --cert FILE --key FILE");
        assertThat(write(access, members().getFirst())).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void clientCertificateOfAnotherCa_isRejected() throws Exception {
        EtcdAccess access = EtcdAccess.tls(
                certificates.file("ca.pem"), certificates.file("stranger.pem"), certificates.file("stranger.key"));
        assertInvalid(inspect(access, members().getFirst()), "rejects the client certificate");
        assertThat(write(access, members().getFirst())).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void serverOfAnotherCa_isNotTrusted() throws Exception {
        EtcdAccess access = EtcdAccess.tls(certificates.file("stranger.pem"));
        assertInvalid(inspect(access, members().getFirst()), "is not signed by the CA in --cacert");
        assertThat(write(access, members().getFirst())).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void serverCertificateForAnotherAddress_isNotTrusted() throws Exception {
        Member elsewhere = new Member(
                "m1",
                "local",
                URI.create("https://localhost:" + members().getFirst().client().getPort()));
        assertInvalid(inspect(certificates.client("sec1"), elsewhere), "is for another address");
        assertThat(write(certificates.client("sec1"), elsewhere)).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void plaintextToTlsServer_isReported() throws Exception {
        Member plain = new Member(
                "m1",
                "local",
                URI.create("http://127.0.0.1:" + members().getFirst().client().getPort()));
        assertInvalid(inspect(EtcdAccess.plaintext(), plain), "speaks TLS, use https://");
        assertThat(write(EtcdAccess.plaintext(), plain)).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void tlsToPlaintextServer_isReported() throws Exception {
        try (EtcdServers plain = EtcdServers.start(1, "http");
                EtcdStore plainStore = new EtcdStore(plain.members(), EtcdAccess.plaintext())) {
            plain.awaitLeader(plainStore);
            Member member = new Member(
                    "m1",
                    "local",
                    URI.create("https://127.0.0.1:"
                            + plain.members().getFirst().client().getPort()));
            assertInvalid(inspect(certificates.client("sec1"), member), "use http:// in its address");
            assertThat(write(certificates.client("sec1"), member)).isInstanceOf(Outcome.Refused.class);
        }
    }

    @Test
    void serverThatEndsEachConnection_isReported() throws Exception {
        for (TcpListener.Conversation ending :
                List.<TcpListener.Conversation>of((in, out) -> {}, (in, out) -> in.read())) {
            try (TcpListener listener = new TcpListener(ending)) {
                Member member = new Member(
                        "m1",
                        "local",
                        URI.create("https://127.0.0.1:"
                                + listener.member().client().getPort()));
                assertInvalid(inspect(certificates.client("sec1"), member), "use http:// in its address");
            }
        }
    }
}
