package muster.cli.paste;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import muster.pages.runbook.SiteKind;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Pastes the pages that reset, restore or replace a server's data, on the servers n1, n2 and n3 of MUSTER_TEST_SSH_CONFIG. n1 is the server that
 * began the cluster, and so the one that would begin an empty one. Installs {@code etcdctl} there, as the pages ask.
 */
@Tag("cluster")
@Tag("installation")
final class K3sPagesTest {

    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private static final String SERVER = "/var/lib/rancher/k3s/server";

    private static final String ETCDCTL = "/usr/local/bin/etcdctl";

    private static final String LOSE =
            "systemctl kill --kill-whom=main -s KILL k3s || :; systemctl stop k3s; rm -r %s/db".formatted(SERVER);

    private static final TestHosts HOSTS = TestHosts.bySsh();

    private static final Map<String, String> ADDRESSES = new TreeMap<>();

    @BeforeAll
    static void install() throws IOException {
        for (String node : NODES) {
            ADDRESSES.put(
                    node,
                    HOSTS.sh("n1", "kubectl get node %s -o wide --no-headers | awk '{ print $6 }'".formatted(node)));
            upload(node, ETCDCTL, Files.readAllBytes(Path.of("/usr/bin/etcdctl")));
        }
    }

    @AfterAll
    static void remove() {
        NODES.forEach(node -> HOSTS.sh(
                node,
                "rm -rf %s %2$s/db.before-* %2$s/db.old-* %2$s/db/etcd-old-* %2$s/db/reset.log /root/pasted*"
                        .formatted(ETCDCTL, SERVER)));
        HOSTS.sh(
                "n1",
                "kubectl delete configmap -n default --ignore-not-found pasted-reset pasted-replace pasted-saved");
    }

    private static void upload(String node, String path, byte[] content) {
        List<String> words = new ArrayList<>(HOSTS.enter(node));
        words.add("cat >%1$s && chmod 755 %1$s".formatted(path));
        assertThat(TestHosts.run(words, content).exit()).isZero();
    }

    private static String address(String node) {
        return Objects.requireNonNull(ADDRESSES.get(node));
    }

    private static Map<String, String> withEndpoints(Map<String, String> values) {
        Map<String, String> all = new HashMap<>(values);
        all.put(
                "ETCDCTL_ENDPOINTS",
                ADDRESSES.values().stream().map("https://%s:2379"::formatted).collect(Collectors.joining(",")));
        return all;
    }

    private static Map<String, String> byAddress() {
        return NODES.stream().collect(Collectors.toMap(K3sPagesTest::address, node -> node));
    }

    private static PastedPage page(String name, Map<String, String> values) {
        return new PastedPage(PastedPage.shipped(name), HOSTS, byAddress(), withEndpoints(values));
    }

    private static String settings(String node) {
        return HOSTS.sh(node, """
                systemctl is-enabled k3s || :
                { systemctl cat k3s; cat /etc/systemd/system/k3s.service.env /etc/rancher/k3s/config.yaml || :; } 2>/dev/null | cksum
                ls /etc/rancher""");
    }

    private static String state(String node) {
        return settings(node) + HOSTS.sh(node, "ls -d %1$s/db* || :; cat %1$s/db/etcd/name || :".formatted(SERVER));
    }

    private static void mark(String name) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> HOSTS.sh(
                        "n2",
                        "kubectl get configmap -n default %1$s || kubectl create configmap -n default %1$s"
                                .formatted(name)));
    }

    /** Each server has the mark, and its settings are what they were. */
    private static void assertWhole(String mark, List<String> settings) {
        NODES.forEach(node -> HOSTS.sh(node, "kubectl get configmap -n default " + mark));
        assertThat(NODES.stream().map(K3sPagesTest::settings)).containsExactlyElementsOf(settings);
    }

    @Test
    void reset_ofAServerThatHadJoined_keepsItsData() {
        List<String> settings = NODES.stream().map(K3sPagesTest::settings).toList();
        mark("pasted-reset");
        PastedPage page = page("k3s-quorum-loss-permanent", Map.of("SURVIVOR", address("n3")));
        List<String> healthy = NODES.stream().map(K3sPagesTest::state).toList();
        page.assertAllStop();
        assertThat(NODES.stream().map(K3sPagesTest::state)).containsExactlyElementsOf(healthy);

        HOSTS.sh("n3", "kubectl get configmap -n default pasted-reset");
        HOSTS.sh("n1", LOSE);
        HOSTS.sh("n2", LOSE);
        List<String> blocks = page.blocks("Mitigate");
        String lost = state("n1");
        page.assertStops("n1", blocks.get(4), address("n3") + " does not");
        assertThat(state("n1")).isEqualTo(lost);

        // Like a K3s whose reset a signal ends, this program leaves the flag, and ends with 0.
        page.follow(blocks.subList(0, 2));
        String aborts = "/etc/systemd/system/k3s.service.d/pasted.conf";
        HOSTS.sh("n3", """
                echo 'touch %1$s/db/reset-flag' >/root/pasted-abort
                mkdir -p $(dirname %2$s)
                printf '[Service]\\nExecStart=\\nExecStart=/bin/sh /root/pasted-abort\\n' >%2$s""".formatted(SERVER, aborts));
        try {
            page.assertStops("n3", blocks.get(2), "has not finished");
        } finally {
            HOSTS.sh("n3", "rm %s; systemctl daemon-reload".formatted(aborts));
        }
        HOSTS.sh("n3", "test -e %s/db/reset-flag".formatted(SERVER));
        page.assertStops("n3", blocks.get(3), "no reset has finished");
        page.followAllAfterSlips(K3sPagesTest::state);
        assertWhole("pasted-reset", settings);
    }

    @Test
    void restore_ofACompressedSnapshotWithS3On_goesBackToIt() throws IOException {
        List<String> settings = NODES.stream().map(K3sPagesTest::settings).toList();
        mark("pasted-saved");
        String saved = HOSTS.sh("n2", """
                k3s etcd-snapshot save --name pasted --etcd-snapshot-dir /root/pasted >/dev/null 2>&1
                base64 -w 0 /root/pasted/*""");
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(zip)) {
            out.putNextEntry(new ZipEntry("pasted"));
            out.write(Base64.getDecoder().decode(saved));
        }
        upload("n2", "/root/pasted.zip", zip.toByteArray());
        mark("pasted-later");
        Map<String, String> values = new HashMap<>(Map.of("SURVIVOR", address("n2"), "SNAPSHOT", "/root/pasted.zip"));
        page("k3s-snapshot-restore", values).assertAllStop();

        HOSTS.sh("n2", "touch %s/db/reset-flag".formatted(SERVER));
        String s3 = "/etc/rancher/k3s/config.yaml.d/pasted.yml";
        HOSTS.sh("n2", "mkdir -p /etc/rancher/k3s/config.yaml.d; echo 'etcd-s3: true' >" + s3);
        try {
            values.put("ACCEPT_DATA_LOSS", "yes");
            page("k3s-snapshot-restore", values).followAllAfterSlips(K3sPagesTest::state);
        } finally {
            HOSTS.sh("n2", "rm " + s3);
        }
        assertWhole("pasted-saved", settings);
        assertThat(HOSTS.sh("n1", "kubectl get configmaps -n default")).doesNotContain("pasted-later");
    }

    @Test
    void changingBlocks_stopOnEveryWrongServer() {
        Map<String, String> values = withEndpoints(Map.of("MEMBER", address("n3"), "SURVIVOR", address("n2")));
        assertThat(new WrongServers(HOSTS, byAddress(), List.of(), values)
                        .assertAllStop(SiteKind.k3s, false, K3sPagesTest::state))
                .isGreaterThan(25);
    }

    /** The first server has lost its data, and would begin an empty cluster. The third one still has its data. */
    @ParameterizedTest
    @CsvSource({"n1, n2, true", "n3, n1, false"})
    void replace_joinsAndKeepsTheNode(String member, String survivor, boolean lost) {
        List<String> settings = NODES.stream().map(K3sPagesTest::settings).toList();
        mark("pasted-replace");
        String uid = "kubectl get node %s -o 'jsonpath={.metadata.uid}'".formatted(member);
        String node = HOSTS.sh(survivor, uid);
        PastedPage page = page("etcd-member-replace", Map.of("MEMBER", address(member), "SURVIVOR", address(survivor)));
        List<String> blocks = page.blocks("Mitigate");
        page.assertStops(member, blocks.get(1), "is healthy");
        page.assertStops(survivor, blocks.get(2), "still runs");

        HOSTS.sh(member, lost ? LOSE : "systemctl stop k3s");
        mark("pasted-replace");
        String stopped = state(member);
        page.assertStops(member, blocks.get(3), "still a member");
        assertThat(state(member)).isEqualTo(stopped);
        if (lost) {
            PastedPage down = page("etcd-quorum-loss", Map.of("MEMBER", address(member)));
            down.assertStops(member, down.blocks("Mitigate").getLast(), "empty cluster");
        }
        page.follow(blocks.subList(1, 3));
        assertThat(page.followAllAfterSlips(K3sPagesTest::state)).contains("was removed already");
        assertWhole("pasted-replace", settings);
        assertThat(HOSTS.sh(survivor, uid)).isEqualTo(node);
    }
}
