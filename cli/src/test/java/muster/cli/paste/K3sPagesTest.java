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
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
        NODES.forEach(node ->
                HOSTS.sh(node, "rm -rf %s %2$s/db.before-* %2$s/db.old-* /root/pasted*".formatted(ETCDCTL, SERVER)));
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

    private static PastedPage page(String name, Map<String, String> values) {
        Map<String, String> all = new HashMap<>(values);
        all.put(
                "ETCDCTL_ENDPOINTS",
                ADDRESSES.values().stream().map("https://%s:2379"::formatted).collect(Collectors.joining(",")));
        return new PastedPage(
                PastedPage.shipped(name),
                HOSTS,
                NODES.stream().collect(Collectors.toMap(K3sPagesTest::address, node -> node)),
                all);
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
    void replace_ofTheFirstServer_joinsAndStartsNoEmptyCluster() {
        List<String> settings = NODES.stream().map(K3sPagesTest::settings).toList();
        mark("pasted-replace");
        PastedPage page = page("etcd-member-replace", Map.of("MEMBER", address("n1"), "SURVIVOR", address("n2")));
        page.assertStops("n1", page.blocks("Mitigate").get(1), "is healthy");
        page.assertStops("n2", page.blocks("Mitigate").get(2), "still runs");

        HOSTS.sh("n1", LOSE);
        mark("pasted-replace");
        PastedPage down = page("etcd-quorum-loss", Map.of("MEMBER", address("n1")));
        down.assertStops("n1", down.blocks("Mitigate").getLast(), "empty cluster");
        page.followAllAfterSlips(K3sPagesTest::state);
        assertWhole("pasted-replace", settings);
    }
}
