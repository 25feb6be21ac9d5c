package muster.sites.doctor;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.ApiServer;
import muster.kubernetes.ClusterFacts;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.Permission;
import muster.kubernetes.doctor.NodeCheckup;
import muster.kubernetes.doctor.SiteDoctor;
import muster.kubernetes.doctor.SiteExamination;
import muster.kubernetes.doctor.SiteFinding;
import muster.kubernetes.doctor.SnapshotListing;
import muster.kubernetes.status.KnownNode;
import muster.kubernetes.status.NodeSurvey;
import muster.kubernetes.status.SiteSnapshot;
import muster.sites.K3sCluster;
import muster.sites.SiteContext;
import muster.sites.status.SiteStatusCollector;
import org.jspecify.annotations.Nullable;

/**
 * Checks a site for {@code muster doctor}. It asks the API for Muster's permissions, and checks the programs and settings of each server.
 * Read-only.
 */
public final class SiteCheckup {

    private final SiteContext context;
    private final K3sCluster cluster;

    public SiteCheckup(SiteContext context, K3sCluster cluster) {
        this.context = context;
        this.cluster = cluster;
    }

    public List<SiteFinding> findings() throws InterruptedException {
        try (SiteStatusCollector collector = new SiteStatusCollector(context, cluster)) {
            SiteStatusCollector.CollectedStatus collected = collector.seen();
            SiteSnapshot snapshot = collected.snapshot();
            NodeAccess access = collector.nodeAccess();
            Map<String, NodeCheckup> checkups = new LinkedHashMap<>();
            Map<String, String> failures = new LinkedHashMap<>(snapshot.failures());
            if (access != null) {
                for (KnownNode node : snapshot.nodes()) {
                    checkup(node, snapshot, access, checkups, failures);
                }
            }
            Map<Permission, Boolean> granted = new LinkedHashMap<>();
            String namespace = null;
            SnapshotListing listing = SnapshotListing.EMPTY;
            ClusterFacts facts = snapshot.api();
            if (facts != null) {
                try (ApiServer api = ApiServer.of(cluster.kubeconfig(), facts.server())) {
                    listing = SnapshotListing.read(api);
                    namespace = ask(api, granted);
                } catch (UserException e) {
                    namespace = String.valueOf(e.getMessage());
                }
            }
            SiteExamination examined = new SiteExamination(
                    snapshot,
                    access == null ? null : access.id(),
                    collected.etcd(),
                    collected.listed(),
                    checkups,
                    failures,
                    granted,
                    namespace,
                    listing);
            return SiteDoctor.judge(examined, Instant.now());
        }
    }

    private static void checkup(
            KnownNode node,
            SiteSnapshot snapshot,
            NodeAccess access,
            Map<String, NodeCheckup> checkups,
            Map<String, String> failures)
            throws InterruptedException {
        NodeSurvey survey = snapshot.surveys().get(node.name());
        if (survey == null) {
            return;
        }
        try {
            checkups.put(
                    node.name(),
                    NodeCheckup.of(
                            node.name(),
                            access.shell(node.name()),
                            survey.data() + "/server/db",
                            survey.settings().layout().snapshots()));
        } catch (UserException e) {
            failures.put(node.name(), e.getMessage() + SiteSnapshot.NEXT + e.remedy());
        } catch (ClusterException e) {
            failures.put(node.name(), String.valueOf(e.getMessage()));
        }
    }

    /** Collects the granted permissions. Returns why the workload's namespace cannot be used; null if it can. */
    private static @Nullable String ask(ApiServer api, Map<Permission, Boolean> granted) {
        for (List<Permission> each : List.of(
                Permission.READ_ONLY, Permission.DRILL, Permission.ENTER, Permission.PODS, Permission.SWITCHOVER)) {
            each.forEach(one -> granted.put(one, api.may(one.verb(), one.group(), one.resource(), one.namespace())));
        }
        return api.hasNamespace(Permission.WORKLOAD) ? null : "there is no namespace " + Permission.WORKLOAD;
    }
}
