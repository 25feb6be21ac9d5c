package muster.etcd;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.engine.call.Outcome;
import muster.engine.cluster.Store;
import muster.engine.cluster.StoreContract;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the store contract on a real etcd that offers only gRPC and requires client certificates, like the one in K3s. */
@Tag("servers")
final class EtcdGrpcTest extends StoreContract {

    private static final Duration DEADLINE = Duration.ofSeconds(3);

    @TempDir
    static Path folder;

    private static TestCertificates certificates;
    private static EtcdServers servers;
    private static EtcdStore store;
    private static URI metrics;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        certificates = TestCertificates.make(folder);
        metrics = URI.create("http://127.0.0.1:" + EtcdServers.freePorts(1).getFirst());
        servers = EtcdServers.start(
                1,
                "https",
                "--enable-grpc-gateway=false",
                "--listen-metrics-urls=" + metrics,
                "--client-cert-auth",
                "--trusted-ca-file=" + certificates.file("ca.pem"),
                "--cert-file=" + certificates.file("server.pem"),
                "--key-file=" + certificates.file("server.key"));
        store = EtcdStore.withoutHttp(servers.members(), keys("ca", "sec1", "sec1"));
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

    private static EtcdKeys keys(String authority, String certificate, String key) {
        try {
            return new EtcdKeys(
                    "n1:/tls",
                    Files.readString(certificates.file(authority + ".pem")),
                    Files.readString(certificates.file(certificate + ".pem")),
                    Files.readString(certificates.file(key + ".key")));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void status_needsNoJsonGateway() throws InterruptedException {
        Member member = members().getFirst();
        assertThat(store.inspect(member, 0, DEADLINE).response())
                .isInstanceOfSatisfying(StatusSample.RaftSample.class, sample -> {
                    assertThat(sample.role()).isEqualTo(StatusSample.Role.LEADER);
                    assertThat(sample.leader()).isEqualTo(member.name());
                    assertThat(sample.term()).isPositive();
                    assertThat(sample.databaseBytes()).isPositive();
                    assertThat(sample.alarms()).isEmpty();
                });
    }

    @Test
    void refresh_returnsFalseForUnknownLease() throws InterruptedException {
        try (MemberQuery query = new MemberQuery(Credentials.of(keys("ca", "sec1", "sec1")), new MemberNames())) {
            assertThat(query.refresh(members().getFirst(), 4711, DEADLINE)).isFalse();
        }
    }

    @Test
    void closedPort_isReportedAsConnectionRefused() throws InterruptedException {
        Member nobody = new Member("m9", "local", URI.create("https://127.0.0.1:1"));
        assertThat(store.inspect(nobody, 0, DEADLINE).response()).isInstanceOf(StatusSample.ConnectionRefused.class);
        assertThat(store.serve(nobody, DEADLINE)).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void metrics_areEmptyWithoutTheirOwnAddress() throws InterruptedException {
        Member member = members().getFirst();
        assertThat(store.metrics(member, DEADLINE)).contains(Map.of());
        try (EtcdStore scraped =
                EtcdStore.withoutHttp(members(), keys("ca", "sec1", "sec1"), _ -> Optional.of(metrics))) {
            assertThat(scraped.metrics(member, DEADLINE).orElseThrow()).containsEntry("etcd_server_has_leader", 1.0);
        }
    }

    @Test
    void serverOfAnotherCa_isNotTrusted() throws InterruptedException {
        Member member = members().getFirst();
        try (EtcdStore other = EtcdStore.withoutHttp(members(), keys("stranger", "sec1", "sec1"))) {
            assertThat(other.inspect(member, 0, DEADLINE).response())
                    .isInstanceOfSatisfying(
                            StatusSample.InvalidResponse.class,
                            invalid -> assertThat(invalid.why()).contains("not signed by the CA"));
        }
    }

    @Test
    void expiredCertificate_isRefusedAndKeysAreNeverPrinted() {
        EtcdKeys expired = keys("ca", "expired", "sec1");
        assertThatThrownBy(() -> EtcdStore.withoutHttp(members(), expired))
                .isInstanceOf(UserException.class)
                .satisfies(error(EtcdError.CERTIFICATE_EXPIRED).with("file", "n1:/tls/client.crt"));
        assertThat(expired.toString()).isEqualTo("EtcdKeys[n1:/tls]");
    }
}
