package muster.cli.paste;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import muster.catalog.DrillFolder;
import muster.pages.runbook.RunbookFile;
import muster.pages.runbook.RunbookRecording;
import muster.pages.runbook.SiteKind;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pastes the pages that promote a PostgreSQL pod, on the servers of MUSTER_TEST_SSH_CONFIG. The primary is on n2, its standby on n3. */
@Tag("cluster")
final class PodPagesTest {

    private static final TestHosts HOSTS = TestHosts.bySsh();

    private static final String SPACE = "muster-test-pages";

    private static final String KUBECTL = "kubectl -n " + SPACE;

    private static final String POD = """
            %s apply -f - <<'END'
            apiVersion: v1
            kind: Pod
            metadata: {name: %s}
            spec:
              nodeName: %s
              automountServiceAccountToken: false
              terminationGracePeriodSeconds: 1
              securityContext: {runAsUser: 999}
              containers:
                - name: postgres
                  image: docker.io/library/postgres:15
                  imagePullPolicy: IfNotPresent
                  command: [sh, -ec, "[ -d /tmp/data ] || { %s; }; exec postgres -D /tmp/data -c 'listen_addresses=*' -c wal_receiver_timeout=10s"]
            END""";

    private static String await(String host, String script) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> HOSTS.sh(host, script));
        return HOSTS.sh(host, script);
    }

    private static String psql(String pod, String query) {
        return "%s exec %s -- psql -U postgres -Atc \"%s\"".formatted(KUBECTL, pod, query);
    }

    private static PastedPage page(String name) {
        return page(name, "first", "second");
    }

    private static PastedPage page(String name, String old, String promoted) {
        return new PastedPage(
                PastedPage.shipped(name),
                HOSTS,
                Map.of("n1", "n1", "n2", "n2", "n3", "n3"),
                Map.of("NAMESPACE", SPACE, "OLD_PRIMARY", old, "NEW_PRIMARY", promoted, "NODE", "n2"));
    }

    /** The page of a drill for pods, on which the reader has named the standby as the primary that is replaced. */
    private static PastedPage swapped(String drill, String replaced, String staying) {
        return new PastedPage(
                RunbookFile.of(
                        new DrillFolder(Path.of("../drills/catalog"))
                                .find(drill)
                                .drill(),
                        SiteKind.k3s,
                        RunbookRecording.NONE),
                HOSTS,
                Map.of("n3", "n3"),
                Map.of("NAMESPACE", SPACE, replaced, "second", staying, "first"));
    }

    @AfterEach
    void repair() {
        HOSTS.sh(
                "n2",
                "nft delete table inet pasted 2>/dev/null || :; systemctl enable k3s; systemctl start --no-block k3s");
        await("n2", "kubectl delete namespace --ignore-not-found " + SPACE);
        await("n2", "kubectl wait --for=condition=Ready nodes --all");
    }

    @Test
    void isolatedPrimary_isStoppedOnItsNodeBeforeTheStandbyIsPromoted() {
        HOSTS.sh("n1", "kubectl create namespace " + SPACE);
        await(
                "n1",
                POD.formatted(
                        KUBECTL,
                        "first",
                        "n2",
                        "initdb -N -D /tmp/data; echo 'host replication all all trust' >>/tmp/data/pg_hba.conf"));
        await("n1", psql("first", "CREATE TABLE IF NOT EXISTS t AS SELECT 'kept' AS v"));
        String address = HOSTS.sh("n1", KUBECTL + " get pod first -o 'jsonpath={.status.podIP}'");
        HOSTS.sh(
                "n1",
                POD.formatted(
                        KUBECTL,
                        "second",
                        "n3",
                        "pg_basebackup -h %s -U postgres -D /tmp/data -R -c fast".formatted(address)));
        await("n1", psql("second", "SELECT status FROM pg_stat_wal_receiver") + " | grep streaming");

        PastedPage page = page("k3s-node-partition");
        List<String> blocks = page.blocks("Mitigate");
        page.assertAllStop();
        // A block with kubectl has no wrong server, but the reader can name the wrong pod.
        page("k3s-node-partition", "second", "first").assertAllStop();
        swapped("postgres-switchover", "OLD_PRIMARY", "NEW_PRIMARY").assertAllStop();
        swapped("postgres-failover", "OLD_PRIMARY", "NEW_PRIMARY").assertAllStop();
        swapped("postgres-split-brain", "LOSER", "WINNER").assertAllStop();
        page.assertStops("n3", blocks.getFirst(), "wrong server");
        assertThat(page("k3s-node-loss").blocks("Mitigate")).containsExactly(blocks.getLast());
        assertThat(page("k3s-node-loss").blocks("Verify")).isEqualTo(page.blocks("Verify"));

        HOSTS.sh("n2", """
                uplink=$(ip -o route show default | cut -d ' ' -f 5)
                nft "add table inet pasted; add chain inet pasted in { type filter hook prerouting priority -300; }"
                nft "add rule inet pasted in tcp dport 22 accept; add rule inet pasted in iifname $uplink drop"
                """);
        await(
                "n1",
                psql("second", "SELECT count(*) FROM pg_stat_wal_receiver WHERE status = 'streaming'")
                        + " | grep -x 0");
        page.followAll();

        // The servers of other tests may run on this node too.
        await("n2", "! for pid in $(pgrep -x postgres); do nsenter -t $pid -u hostname; done | grep -x first");
        assertThat(HOSTS.sh("n2", "systemctl is-enabled k3s || :")).isEqualTo("disabled");
        assertThat(HOSTS.sh("n1", psql("second", "SELECT v FROM t WHERE NOT pg_is_in_recovery()")))
                .isEqualTo("kept");
    }
}
