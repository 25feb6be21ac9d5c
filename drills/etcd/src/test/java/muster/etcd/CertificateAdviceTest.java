package muster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import muster.engine.member.Member;
import muster.engine.run.monitor.ClusterStatus;
import muster.etcd.EtcdFinding.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice about certificates, on members that use TLS with clients and with each other. */
@Tag("servers")
final class CertificateAdviceTest extends AdviceCases {

    private static final Duration YEAR = Duration.ofDays(365);

    @BeforeEach
    void authority() throws Exception {
        Files.writeString(folder.resolve("ca.cnf"), """
                [ca]
                default_ca = own
                [own]
                database = index
                new_certs_dir = .
                rand_serial = yes
                unique_subject = no
                default_md = sha256
                policy = names
                x509_extensions = use
                [names]
                commonName = supplied
                [use]
                extendedKeyUsage = serverAuth, clientAuth
                subjectAltName = IP:127.0.0.1
                """);
        type(
                "touch index; for name in ca leaf; do openssl ecparam -name prime256v1 -genkey -noout -out $name.key; done");
        renewAuthority(365);
        for (String name : new String[] {"client", "m1", "m2", "m3", "m1-peer", "m2-peer", "m3-peer"}) {
            issue(name, YEAR);
        }
        access = EtcdAccess.tls(folder.resolve("ca.crt"), folder.resolve("client.crt"), folder.resolve("leaf.key"));
    }

    private void renewAuthority(int days) {
        type("openssl req -x509 -key ca.key -subj /CN=ca -days %d -out ca.crt".formatted(days));
    }

    private void issue(String name, Duration left) {
        String end = DateTimeFormatter.ofPattern("uuMMddHHmmss'Z'", Locale.ROOT)
                .withZone(ZoneOffset.UTC)
                .format(Instant.now().plus(left));
        type(
                ("openssl req -new -key leaf.key -subj /CN=%s -out request && openssl ca -batch -notext -config ca.cnf -cert ca.crt"
                                + " -keyfile ca.key -in request -startdate 200101000000Z -enddate %s -out new && mv new %s.crt")
                        .formatted(name, end, name));
    }

    private EtcdServers encrypted() throws Exception {
        return healthy(EtcdServers.encrypted(3, folder));
    }

    @Test
    @FollowsAdvice({Kind.CERTIFICATE_NEAR_EXPIRY, Kind.CERTIFICATE_EXPIRY})
    void endingCertificates_areNamed_andOnlyTheLastDayChangesTheExitCode() throws Exception {
        encrypted();
        issue("m2", Duration.ofDays(20));
        issue("m3-peer", Duration.ofDays(10));
        issue("client", Duration.ofDays(31));
        renewAuthority(25);

        ClusterStatus status = await(seen -> seen.exit() == 0 && seen.next().size() >= 3);

        assertThat(status.summary()).startsWith("healthy");
        assertThat(status.findings().stream()
                        .map(ClusterStatus.Finding::message)
                        .toList()
                        .toString())
                .contains(
                        "server certificate of m2 expires in 20 days",
                        "peer certificate of m3 expires in 10 days",
                        "CN=ca expires in 25 days")
                .doesNotContain("client certificate");
        issue("client", Duration.ofHours(3));
        status = await(Kind.CERTIFICATE_EXPIRY);
        assertThat(status.exit()).isOne();
        assertThat(status.findings().getFirst().message()).contains("our client certificate CN=client expires in 3 h");

        for (String name : new String[] {"client", "m2", "m3-peer"}) {
            issue(name, YEAR);
        }
        renewAuthority(365);
        assertThat(awaitHealthy().notExamined()).containsExactly("free space", "the peers' CA");
    }

    @Test
    @FollowsAdvice({Kind.MEMBER_DOWN, Kind.CERTIFICATE_EXPIRY})
    void memberWithExpiredPeerCertificate_runsAndCannotJoin() throws Exception {
        EtcdServers servers = encrypted();
        issue("m3-peer", Duration.ofHours(-1));
        assertThat(await(Kind.CERTIFICATE_EXPIRY).findings().getFirst().message())
                .contains("peer certificate of m3 expired");
        servers.kill("m3");
        servers.start(servers.member("m3"));

        ClusterStatus status =
                await(seen -> seen.serving() && has(seen, Kind.CERTIFICATE_EXPIRY) && leads(seen, Kind.MEMBER_DOWN));

        assertThat(status.findings().getFirst().message()).contains("It runs", "peer certificate has expired");
        assertThat(addressed(servers, status.next().getFirst()).name()).isEqualTo("m3");
        assertThat(status.next().get(1)).contains("--peer-cert-file of m3");
        issue("m3-peer", YEAR);
        awaitHealthy();
    }

    @Test
    @FollowsAdvice(Kind.NO_LEADER)
    void memberThatItsPeersReject_hasTheCauseInItsLog() throws Exception {
        EtcdServers servers = encrypted();
        type("openssl req -x509 -key leaf.key -subj /CN=stranger -days 365 -out m2-peer.crt");
        for (String name : new String[] {"m1", "m3"}) {
            servers.kill(name);
            servers.start(servers.member(name));
        }

        ClusterStatus status = await(seen -> seen.serving() && leads(seen, Kind.NO_LEADER));

        Member rejected = addressed(servers, status.next().getFirst());
        assertThat(servers.log(rejected)).content().contains("bad certificate");
        issue(rejected.name() + "-peer", YEAR);
        awaitHealthy();
    }
}
