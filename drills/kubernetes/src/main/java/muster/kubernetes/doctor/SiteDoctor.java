package muster.kubernetes.doctor;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.command.Suggestion;
import muster.kubernetes.ClusterFacts;
import muster.kubernetes.NodeFacts;
import muster.kubernetes.Permission;
import muster.kubernetes.ShippedManifests;
import muster.kubernetes.status.NodeSurvey;
import muster.kubernetes.status.SiteCertificates;

/**
 * Checks whether a site is ready for drills, and suggests commands for what is missing. Evaluates data that was
 * collected earlier and performs no I/O.
 */
public final class SiteDoctor {

    private static final String API = "API";
    private static final long CLOCK_SECONDS = 2;

    private final SiteExamination examined;
    private final List<SiteFinding> findings = new ArrayList<>();

    private SiteDoctor(SiteExamination examined) {
        this.examined = examined;
    }

    /**
     * Returns one finding for each requirement.
     *
     * @param now the time by the local clock
     */
    public static List<SiteFinding> judge(SiteExamination examined, Instant now) {
        SiteDoctor doctor = new SiteDoctor(examined);
        doctor.api();
        doctor.certificates(now);
        doctor.labels();
        doctor.permissions("look", Permission.READ_ONLY, "muster-look");
        doctor.permissions("drill", Permission.DRILL, "muster-drill");
        if ("agent".equals(examined.access())) {
            doctor.permissions("enter", Permission.ENTER, "muster-drill");
        }
        doctor.pods();
        doctor.findings.addAll(new NodeChecks(examined).all());
        doctor.findings.addAll(new EtcdChecks(examined, now).all());
        return List.copyOf(doctor.findings);
    }

    private void api() {
        ClusterFacts facts = examined.snapshot().api();
        String text = examined.snapshot().apiDescription();
        if (facts == null) {
            findings.add(SiteFinding.bad(
                    API,
                    "server",
                    text,
                    Objects.requireNonNullElse(
                            examined.snapshot().access().addressAdvice(),
                            Suggestion.of(
                                    "kubectl --context %s version",
                                    examined.snapshot().context()))));
            return;
        }
        findings.add(
                text.isEmpty()
                        ? SiteFinding.good(API, "server", "%s at %s".formatted(facts.version(), facts.server()))
                        : SiteFinding.bad(
                                API,
                                "server",
                                text,
                                "see whether that server runs and can be reached, or use another one in the kubeconfig"));
        findings.add(clock(API, facts.aheadSeconds(), Suggestion.of("on that server: timedatectl")));
        String namespace = examined.namespace();
        findings.add(
                namespace == null
                        ? SiteFinding.good(API, "namespace", Permission.WORKLOAD)
                        : SiteFinding.bad(API, "namespace", namespace, ShippedManifests.apply("workload")));
    }

    private void certificates(Instant now) {
        SiteCertificates certificates = new SiteCertificates(examined.snapshot(), now);
        List<SiteCertificates.Ending> ending = certificates.ending();
        ending.forEach(each -> findings.add(new SiteFinding(
                API, "certificates", !each.urgent(), each.message(), each.next().text())));
        if (ending.isEmpty()) {
            List<String> unread = certificates.notExamined();
            findings.add(SiteFinding.good(
                    API,
                    "certificates",
                    "none ends within 30 days"
                            + (unread.isEmpty() ? "" : "; not checked: " + String.join(", ", unread))));
        }
    }

    static SiteFinding clock(String area, long ahead, Suggestion remedy) {
        return Math.abs(ahead) <= CLOCK_SECONDS
                ? SiteFinding.good(area, "clock", "agrees with ours")
                : SiteFinding.bad(
                        area,
                        "clock",
                        "%d s %s ours".formatted(Math.abs(ahead), ahead > 0 ? "ahead of" : "behind"),
                        remedy);
    }

    /** Adds a finding for each resource, with the granted verbs or with the denied ones. */
    private void permissions(String area, List<Permission> needed, String account) {
        Map<String, List<String>> granted = new LinkedHashMap<>();
        Map<String, List<String>> refused = new LinkedHashMap<>();
        for (Permission each : needed) {
            Boolean allowed = examined.granted().get(each);
            if (allowed != null) {
                (allowed ? granted : refused)
                        .computeIfAbsent(each.what(), missing -> new ArrayList<>())
                        .add(each.verb());
            }
        }
        granted.forEach((what, verbs) -> {
            if (!refused.containsKey(what)) {
                findings.add(SiteFinding.good(area, what, String.join(", ", verbs)));
            }
        });
        String manifest = area.equals("enter") ? "node-agent" : "roles";
        refused.forEach((what, verbs) -> findings.add(SiteFinding.bad(
                area,
                what,
                "these credentials may not " + String.join(", ", verbs),
                Suggestion.of("%s, and act as %s", ShippedManifests.apply(manifest), account))));
    }

    /** Many clusters have no PostgreSQL in pods. Therefore a missing permission for it does not count as a problem. */
    private void pods() {
        List<Permission> asked = Permission.PODS.stream()
                .filter(each -> examined.granted().containsKey(each))
                .toList();
        if (asked.isEmpty()) {
            return;
        }
        List<String> refused = asked.stream()
                .filter(each -> !Boolean.TRUE.equals(examined.granted().get(each)))
                .map(each -> each.verb() + " " + each.what())
                .toList();
        findings.add(SiteFinding.good(
                "pods",
                "PostgreSQL",
                refused.isEmpty()
                        ? "status sees it in every namespace"
                        : "status cannot see it: these credentials may not %s; for that: %s"
                                .formatted(String.join(", ", refused), ShippedManifests.apply("look-pods"))));
        Boolean switchover = examined.granted().get(Permission.SWITCHOVER.getFirst());
        if (switchover != null) {
            findings.add(SiteFinding.good(
                    "pods",
                    "CloudNativePG",
                    switchover
                            ? "cnpg-switchover is permitted in every namespace"
                            : "cnpg-switchover is not permitted in every namespace; for one: "
                                    + Permission.grantSwitchover("NAMESPACE")));
        }
    }

    /** K3s sets its labels and annotations at every start (k3s-io/k3s, pkg/etcd and pkg/server). */
    private void labels() {
        ClusterFacts facts = examined.snapshot().api();
        if (facts == null) {
            return;
        }
        boolean well = true;
        for (NodeFacts node : facts.nodes()) {
            boolean member = node.member() != null || holdsEtcd(node.name());
            String lacks = member || node.etcd() ? missingMetadata(node) : "";
            if (!lacks.isEmpty()) {
                well = false;
                findings.add(SiteFinding.bad(
                        node.name(),
                        "labels",
                        "it lacks " + lacks,
                        Suggestion.of("on %s: systemctl restart k3s", node.name())));
            }
        }
        if (facts.nodes().stream().noneMatch(NodeFacts::server)) {
            findings.add(SiteFinding.bad(
                    API,
                    "labels",
                    "no node has node-role.kubernetes.io/control-plane",
                    "kubectl get nodes --show-labels"));
        } else if (well) {
            findings.add(SiteFinding.good(API, "labels", "they identify each server and each member"));
        }
    }

    private static String missingMetadata(NodeFacts node) {
        if (!node.server()) {
            return "node-role.kubernetes.io/control-plane";
        }
        if (!node.etcd()) {
            return "node-role.kubernetes.io/etcd";
        }
        return node.member() == null ? "etcd.k3s.cattle.io/node-name" : "";
    }

    private boolean holdsEtcd(String node) {
        NodeSurvey survey = examined.snapshot().surveys().get(node);
        return survey != null && survey.wal();
    }
}
