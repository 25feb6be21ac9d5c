package muster.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.engine.member.Member;
import muster.engine.member.Quorum;
import muster.engine.run.monitor.ClusterStatus;
import muster.engine.run.monitor.Endpoints;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the status of real clusters in states that operators report. */
@Tag("servers")
final class EtcdInspectorTest {

    private static final Duration DEADLINE = Duration.ofSeconds(1);

    private static ClusterStatus inspect(List<Member> addresses) throws InterruptedException {
        List<Member> typed = addresses.stream()
                .map(member -> new Member(EtcdAddress.of(member.client()).toString(), member.node(), member.client()))
                .toList();
        try (EtcdStore store = new EtcdStore(typed, EtcdAccess.plaintext())) {
            return new EtcdInspector(new Endpoints("endpoints", typed, null), store, new TestCommands())
                    .inspect(DEADLINE);
        }
    }

    private static EtcdServers started(int size, String... options) throws IOException {
        EtcdServers servers = EtcdServers.start(size, "http", options);
        try (EtcdStore store = new EtcdStore(servers.members(), EtcdAccess.plaintext())) {
            servers.awaitLeader(store);
        }
        return servers;
    }

    private static ClusterStatus await(List<Member> addresses, String code) {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(20))
                .until(() -> inspect(addresses), status -> codes(status).contains(code));
    }

    /** Waits for the election of a new leader, if the old one was stopped. */
    private static ClusterStatus awaitServing(List<Member> addresses) {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(20))
                .until(() -> inspect(addresses), ClusterStatus::serving);
    }

    private static List<String> codes(ClusterStatus status) {
        return status.findings().stream().map(ClusterStatus.Finding::code).toList();
    }

    @Test
    void memberAddedToSingleServer_stopsWritesUntilItStarts(@TempDir Path folder) throws Exception {
        try (EtcdServers servers = started(1)) {
            List<Integer> ports = EtcdServers.freePorts(2);
            String peer = "http://127.0.1.9:" + ports.getFirst();
            servers.etcdctl("member", "add", "m2", "--peer-urls=" + peer);

            ClusterStatus status = await(servers.members(), "no-quorum");

            assertThat(status.summary()).isEqualTo("no quorum: 1 of 2 answer, needs 2");
            String step = status.next().getFirst();
            assertThat(step).contains(peer).doesNotContain("remove");
            Process joined = new ProcessBuilder(
                            "sh",
                            "-c",
                            "exec %s --listen-client-urls %2$s --advertise-client-urls %2$s"
                                    .formatted(
                                            step.substring(step.indexOf(": ") + 2),
                                            "http://127.0.1.9:" + ports.getLast()))
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                awaitServing(servers.members());
            } finally {
                joined.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    void memberOfAnotherCluster_countsForNothing() throws Exception {
        try (EtcdServers servers = started(3)) {
            servers.kill("m3");
            servers.startAlone(servers.member("m3"));

            ClusterStatus status = Awaitility.await()
                    .atMost(Duration.ofSeconds(40))
                    .until(
                            () -> inspect(servers.members()),
                            seen -> codes(seen).contains("other-cluster")
                                    && seen.quorum().equals(new Quorum(3, 2))
                                    && seen.serving());
            assertThat(status.summary()).isEqualTo("degraded, tolerates 0 more");
            assertThat(status.members().getLast().role()).isEqualTo("other cluster");

            servers.kill("m2");
            assertThat(await(servers.members(), "no-quorum").serving())
                    .as("the other cluster serves")
                    .isFalse();
        }
    }

    /** etcd derives the ids of the first member and its cluster from its address, so that they are the old ones. */
    @ParameterizedTest
    @CsvSource({"m1, two-clusters, stop etcd at the other", "m1-new, no-quorum, start the members that have the data"})
    void firstMemberThatStartedAnew_doesNotReplaceTheCluster(String name, String code, String next) throws Exception {
        try (EtcdServers servers = started(2)) {
            Member first = servers.member("m1");
            servers.kill("m1");
            servers.kill("m2");
            servers.startAlone(first);
            awaitServing(List.of(first));
            servers.join(servers.member("m2"));
            awaitServing(servers.members());
            for (int i = 0; i < 20; i++) {
                servers.etcdctl("put", "key", "value");
            }
            servers.kill("m1");
            servers.startAlone(first, name);

            ClusterStatus status = await(servers.members(), code);

            assertThat(status.exit()).isOne();
            assertThat(status.next()).singleElement().asString().contains(next).doesNotContain("data directory");
        }
    }

    @Test
    void clusterAfterReset_hasOneVoterAndIsNotResetAgain() throws Exception {
        try (EtcdServers servers = started(3)) {
            for (Member member : servers.members()) {
                servers.kill(member.name());
            }
            servers.start(servers.member("m1"), "m1=http://127.0.0.1:1", "--force-new-cluster");

            ClusterStatus status = awaitServing(servers.members());

            assertThat(status.quorum()).isEqualTo(new Quorum(1, 1));
            assertThat(codes(status)).containsExactly("unknown-address", "unknown-address");
            assertThat(status.next().getFirst()).endsWith("member list");
            assertThat(status.lastResorts().getFirst().command()).contains("member add", "--learner");
        }
    }

    @Test
    void oneAddress_describesTheCluster() throws Exception {
        try (EtcdServers servers = started(3)) {
            for (Member member : servers.members()) {
                ClusterStatus status = inspect(List.of(member));

                assertThat(status.quorum()).isEqualTo(new Quorum(3, 2));
                assertThat(status.summary()).isEqualTo("1 of 3 voters queried, tolerates 0 or more");
                assertThat(status.exit()).isEqualTo(2);
                assertThat(status.members()).extracting(ClusterStatus.Row::role).contains("not asked");
                assertThat(status.next().getFirst())
                        .contains(servers.members().stream()
                                .map(each -> each.client().toString())
                                .toList());
            }
            Member again = new Member(
                    "localhost",
                    "local",
                    URI.create("http://localhost:"
                            + servers.members().getFirst().client().getPort()));
            ClusterStatus twice = inspect(List.of(servers.members().getFirst(), again));
            assertThat(twice.quorum()).isEqualTo(new Quorum(3, 2));
            assertThat(codes(twice)).containsExactly("same-member");
        }
    }

    @Test
    void authentication_refusesReadsOfHealthyCluster() throws Exception {
        try (EtcdServers servers = started(3)) {
            servers.etcdctl("user", "add", "root:pw");
            servers.etcdctl("user", "grant-role", "root", "root");
            servers.etcdctl("auth", "enable");

            ClusterStatus status = inspect(servers.members());

            assertThat(status.summary()).isEqualTo("healthy, tolerates 1 more");
            assertThat(status.exit()).isZero();
            assertThat(codes(status)).containsExactly("reads-denied");

            servers.kill("m2");
            servers.kill("m3");
            assertThat(await(servers.members(), "no-quorum").exit()).isOne();
        }
    }

    @Test
    void pausedMembers_areSilentRatherThanLost() throws Exception {
        try (EtcdServers servers = started(3)) {
            servers.signal("m3", "STOP");
            ClusterStatus status = awaitServing(servers.members());
            assertThat(status.summary()).isEqualTo("degraded, tolerates 0 more");
            assertThat(status.members().getLast().state()).isEqualTo("no answer within 1 s");

            List<Member> paused = new ArrayList<>(List.of(servers.member("m3")));
            assertThat(inspect(paused).exit()).isEqualTo(3);
            assertThat(inspect(paused).summary()).isEqualTo("no member answers");
            servers.signal("m3", "CONT");
        }
    }
}
