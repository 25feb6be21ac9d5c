package muster.kubernetes.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import muster.engine.command.Suggestion;
import muster.engine.member.Quorum;
import muster.engine.run.monitor.ClusterStatus;
import muster.kubernetes.ClusterFacts;
import muster.kubernetes.ListedSnapshot;
import muster.kubernetes.MachineIdentity;
import muster.kubernetes.NodeFacts;
import muster.kubernetes.Permission;
import muster.kubernetes.status.ApiAccess;
import muster.kubernetes.status.KnownNode;
import muster.kubernetes.status.ListedMember;
import muster.kubernetes.status.SiteSnapshot;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the findings and remedies for given site states. */
final class SiteDoctorTest {

    private static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");
    private static final long GIBIBYTE = 1L << 30;
    private static final NodeCheckup WELL =
            new NodeCheckup(0, List.of(), 0, 50 * GIBIBYTE, 100 * GIBIBYTE, NOW.minus(Duration.ofHours(3)));

    private final List<NodeFacts> nodes = new ArrayList<>();
    private final Map<String, NodeCheckup> checkups = new LinkedHashMap<>();
    private final Map<String, String> closed = new LinkedHashMap<>();
    private final Map<Permission, Boolean> granted = new LinkedHashMap<>();
    private final List<ListedMember> listed = new ArrayList<>();
    private List<String> alarms = List.of();
    private Quorum quorum = new Quorum(3, 3);
    private @Nullable String access = "ssh";
    private @Nullable String namespace;
    private SnapshotListing listing = SnapshotListing.EMPTY;
    private ApiAccess way = new ApiAccess("config", null, null, null, null);
    private List<ClusterStatus.Finding> etcdFindings = List.of();
    private long ahead;
    private boolean api = true;

    @BeforeEach
    void createHealthySite() {
        for (String name : List.of("n1", "n2", "n3")) {
            nodes.add(node(name, true, true, name + "-aa"));
            checkups.put(name, WELL);
            listed.add(new ListedMember(name + "-aa", false));
        }
        for (List<Permission> each :
                List.of(Permission.READ_ONLY, Permission.DRILL, Permission.ENTER, Permission.PODS)) {
            each.forEach(one -> granted.put(one, true));
        }
    }

    private static NodeFacts node(String name, boolean server, boolean etcd, @Nullable String member) {
        return new NodeFacts(
                name,
                "10.0.0.1",
                server,
                etcd,
                "True",
                null,
                null,
                "v1",
                member,
                "10.0.0.1",
                null,
                MachineIdentity.UNKNOWN);
    }

    private List<SiteFinding> judge() {
        List<KnownNode> known = nodes.stream()
                .map(node -> new KnownNode(
                        node.name(), node.address(), true, node.member(), node.memberAddress(), node.machine()))
                .toList();
        ClusterFacts facts = new ClusterFacts(
                URI.create("https://10.0.0.1:6443/"),
                "v1.34.4+k3s1",
                NOW,
                ahead,
                nodes,
                List.of(),
                List.of(),
                List.of());
        SiteSnapshot snapshot = new SiteSnapshot(
                "prod",
                "ctx",
                api ? facts : null,
                api ? "" : "the API server refuses the connection",
                known,
                Map.of(),
                closed,
                access != null,
                null,
                way);
        ClusterStatus.Row row = new ClusterStatus.Row(
                "n1", "a1", "https://10.0.0.1:2379", true, "leader", "leader", 7L, 9L, 0L, 1L, "3.6.4", alarms, 1L, 0L);
        ClusterStatus etcd = new ClusterStatus(
                "prod",
                "etcd",
                "3.6.4",
                null,
                quorum,
                true,
                quorum.describe(),
                "n1",
                List.of(row),
                "",
                "",
                true,
                List.of(),
                etcdFindings,
                List.of(),
                List.of(),
                List.of(),
                List.of());
        return SiteDoctor.judge(
                new SiteExamination(snapshot, access, etcd, listed, checkups, closed, granted, namespace, listing),
                NOW);
    }

    /** Requires exactly one unmet finding, and checks it. */
    private void unwell(String area, String name, String found, String remedy) {
        List<SiteFinding> bad =
                judge().stream().filter(finding -> !finding.met()).toList();
        assertThat(bad).hasSize(1);
        SiteFinding finding = bad.getFirst();
        assertThat(finding.area()).isEqualTo(area);
        assertThat(finding.name()).isEqualTo(name);
        assertThat(finding.found()).contains(found);
        assertThat(finding.remedy()).contains(remedy);
    }

    @Test
    void memberWithoutLeader_isReportedAsDegraded() {
        quorum = new Quorum(3, 2);
        unwell("etcd", "members", "degraded, tolerates 0 more", "muster status --site prod");
    }

    @Test
    void healthySite_hasNoRemedies() {
        assertThat(judge())
                .allMatch(SiteFinding::met)
                .allMatch(finding -> finding.remedy().isEmpty());
    }

    @Test
    void missingPermission_isReportedWithRoleThatGrantsIt() {
        granted.put(new Permission("watch", "", "nodes", null), false);
        unwell("look", "nodes", "may not watch", "k8s-manifests/roles, and act as muster-look");
    }

    @Test
    void execPermission_isRequiredOnlyForAgentAccess() {
        granted.put(new Permission("create", "", "pods/exec", "muster-agent"), false);
        assertThat(judge()).allMatch(SiteFinding::met);
        access = "agent";
        unwell("enter", "pods/exec in muster-agent", "may not create", "k8s-manifests/node-agent");
    }

    @Test
    void missingPodPermission_isReportedButNotRequired() {
        granted.put(new Permission("list", "", "pods", null), false);
        assertThat(judge())
                .allMatch(SiteFinding::met)
                .filteredOn(finding -> finding.area().equals("pods"))
                .singleElement()
                .extracting(SiteFinding::found)
                .asString()
                .contains("may not list pods;", "kubectl apply -k k8s-manifests/look-pods");
    }

    @Test
    void missingNamespace_remedyAppliesItsManifest() {
        namespace = "there is no namespace muster";
        unwell("API", "namespace", "no namespace muster", "kubectl apply -k k8s-manifests/workload");
    }

    @Test
    void clockDifference_isToleratedUpToTwoSeconds() {
        ahead = -2;
        checkups.put("n2", new NodeCheckup(0, List.of(), 2, 50L, 100L, NOW));
        assertThat(judge()).allMatch(SiteFinding::met);
        ahead = -3;
        unwell("API", "clock", "3 s behind ours", "timedatectl");
        ahead = 0;
        checkups.put("n2", new NodeCheckup(0, List.of(), 3, 50L, 100L, NOW));
        unwell("n2", "clock", "3 s ahead of ours", "on n2: timedatectl");
    }

    @Test
    void missingTools_remedyNamesTheirPackages() {
        checkups.put("n1", new NodeCheckup(0, List.of("flock", "nft", "setsid"), 0, 50L, 100L, NOW));
        unwell("n1", "tools", "it lacks flock, nft, setsid", "on n1: apt install util-linux nftables");
    }

    @Test
    void inaccessibleNode_isReportedWithCauseAndRemedy() {
        checkups.remove("n3");
        closed.put("n3", "n3: its SSH host key differs from the one in known_hosts");
        unwell("n3", "access", "host key differs", "ssh n3 true");
        access = "agent";
        unwell("n3", "access", "host key differs", "kubectl get pods -n muster-agent");
        closed.put("n3", "n3: not let in; next: ssh -F /c n3 true");
        unwell("n3", "access", "n3: not let in", "ssh -F /c n3 true");
        assertThat(judge()).noneMatch(finding -> finding.found().contains("next"));
    }

    @Test
    void missingNodeAccess_remedyNamesSshAndAgent() {
        access = null;
        checkups.clear();
        List<SiteFinding> bad =
                judge().stream().filter(finding -> !finding.met()).toList();
        assertThat(bad).extracting(SiteFinding::name).containsExactly("access", "snapshot");
        assertThat(bad.getFirst().remedy()).contains("--ssh CONFIG", "--agent");
    }

    @Test
    void nonRootAccess_isReported() {
        checkups.put("n1", new NodeCheckup(1000, List.of(), 0, 50L, 100L, NOW));
        unwell("n1", "access", "user 1000, not as root", "ssh n1 true");
    }

    @Test
    void nearlyFullDisk_isReported() {
        checkups.put("n2", new NodeCheckup(0, List.of(), 0, 9 * GIBIBYTE, 100 * GIBIBYTE, NOW));
        unwell("n2", "disk", "9 GiB of 100 GiB free", "free disk space");
    }

    @Test
    void missingLabels_remedyRestartsK3s() {
        nodes.set(1, node("n2", true, false, "n2-aa"));
        unwell("n2", "labels", "it lacks node-role.kubernetes.io/etcd", "on n2: systemctl restart k3s");
        nodes.set(1, node("n2", true, true, null));
        unwell("n2", "labels", "it lacks etcd.k3s.cattle.io/node-name", "systemctl restart k3s");
        nodes.set(1, node("n2", false, true, "n2-aa"));
        unwell("n2", "labels", "it lacks node-role.kubernetes.io/control-plane", "systemctl restart k3s");
    }

    @Test
    void evenNumberOfVoters_isReported() {
        listed.add(new ListedMember("n4-aa", false));
        unwell("etcd", "voters", "4 tolerate no more losses than 3 would", "add a server");
    }

    @Test
    void learner_remedyWaitsForPromotion() {
        listed.add(new ListedMember("n4-aa", true));
        unwell("etcd", "learners", "n4-aa: no vote yet", "wait until K3s promotes it");
    }

    @Test
    void etcdAlarm_isReported() {
        alarms = List.of("NOSPACE");
        unwell("etcd", "alarms", "n1: NOSPACE", "muster status --site prod");
    }

    @Test
    void newestSnapshot_mustBeYoungerThanOneDay() {
        checkups.replaceAll((node, each) -> new NodeCheckup(0, List.of(), 0, 50L, 100L, null));
        unwell("etcd", "snapshot", "none on any", "k3s etcd-snapshot save");
        checkups.put("n2", new NodeCheckup(0, List.of(), 0, 50L, 100L, NOW.minus(Duration.ofHours(25))));
        unwell("etcd", "snapshot", "the newest is 25 h old, on n2", "k3s etcd-snapshot save");
        checkups.put("n3", new NodeCheckup(0, List.of(), 0, 50L, 100L, NOW.minus(Duration.ofHours(23))));
        assertThat(judge()).allMatch(SiteFinding::met);
    }

    @Test
    void unreachableApiServer_isReported() {
        api = false;
        granted.clear();
        List<SiteFinding> bad =
                judge().stream().filter(finding -> !finding.met()).toList();
        assertThat(bad.getFirst().found()).contains("refuses the connection");
        assertThat(bad.getFirst().remedy()).isEqualTo("kubectl --context ctx version");
    }

    @Test
    void snapshotThatK3sListsElsewhere_isNamedButDoesNotCount() {
        checkups.replaceAll((node, each) -> new NodeCheckup(0, List.of(), 0, 50L, 100L, null));
        listing =
                new SnapshotListing(new ListedSnapshot("s3://backups/one", "n2", NOW.minus(Duration.ofHours(2))), null);
        unwell("etcd", "snapshot", "K3s lists a recent one of n2 at s3://backups/one", "k3s etcd-snapshot save");

        listing = new SnapshotListing(
                new ListedSnapshot("s3://backups/one", "n2", NOW.minus(Duration.ofHours(25))), null);
        assertThat(judge().toString()).doesNotContain("s3://");
    }

    @Test
    void unreadListOfSnapshots_isNamedOnlyIfNoServerHasOne() {
        listing = new SnapshotListing(null, "status 500");
        assertThat(judge()).allMatch(SiteFinding::met);

        checkups.replaceAll((node, each) -> new NodeCheckup(0, List.of(), 0, 50L, 100L, null));
        unwell("etcd", "snapshot", "K3s's own list was not read: status 500", "k3s etcd-snapshot save");
    }

    @Test
    void endingCertificate_isAWarningUntilItsLastDay() {
        way = new ApiAccess("config", null, NOW.plus(Duration.ofDays(9)), null, NOW.plus(Duration.ofDays(31)));
        assertThat(judge())
                .allMatch(SiteFinding::met)
                .filteredOn(finding -> !finding.remedy().isEmpty())
                .singleElement()
                .extracting(SiteFinding::found)
                .asString()
                .startsWith("the client certificate in config expires in 9 days");

        way = new ApiAccess("config", null, null, null, NOW.plus(Duration.ofHours(5)));
        unwell("API", "certificates", "the API server presents expires in 5 h", "restart k3s");
    }

    @Test
    void findingOfTheStatus_hasTheSameStepHere() {
        etcdFindings = List.of(new ClusterStatus.Finding("different-data", true, "their data differs", "save n2"));
        unwell("etcd", "different data", "their data differs", "save n2");
    }

    @Test
    void silentLoopbackAddress_isExplained() {
        api = false;
        way = new ApiAccess("config", Suggestion.of("put the address into server:"), null, null, null);
        assertThat(judge().getFirst().remedy()).isEqualTo("put the address into server:");
    }
}
