package muster.applications.impact;

import static muster.applications.cluster.ObjectValues.items;
import static muster.applications.cluster.ObjectValues.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import muster.applications.cluster.Application;
import muster.applications.cluster.RecordedCluster;
import muster.applications.cluster.RecordedNode;
import muster.applications.cluster.RecordedPod;
import muster.engine.application.ApplicationImpact.Remedy;
import muster.engine.command.ShellCommand;
import org.jspecify.annotations.Nullable;

/** The changes that would shorten an application's outage. Muster only prints them. */
record Remedies(RecordedCluster cluster, Application application) {

    private static final int SHORT_TOLERATION = 30;

    /** For pods that are replaced elsewhere. Two replicas must not share one volume, so a pod with data only moves sooner. */
    @Nullable
    Remedy sooner(RecordedPod pod, boolean loss) {
        boolean data = !PodVolume.of(cluster, pod).isEmpty() || pod.localData().contains("hostPath");
        if (data || !application.kind().equals("Deployment")) {
            return loss && pod.toleration().orElse(0L) > SHORT_TOLERATION ? shorterToleration(pod) : null;
        }
        JsonNode selector = cluster.replicaSet(pod).at("/spec/selector").deepCopy();
        if (selector.path("matchLabels") instanceof ObjectNode labels) {
            labels.remove("pod-template-hash");
        }
        return patch(
                application.pods().size() == 1 ? "If it can run twice, spread 2 replicas" : "Spread its replicas",
                "strategic",
                "{\"spec\": {\"replicas\": " + Math.max(2, application.pods().size())
                        + ", \"template\": {\"spec\": {\"topologySpreadConstraints\": [{\"maxSkew\": 1,"
                        + " \"topologyKey\": \"kubernetes.io/hostname\", \"whenUnsatisfiable\": \"DoNotSchedule\", \"nodeTaintsPolicy\": \"Honor\","
                        + " \"matchLabelKeys\": [\"pod-template-hash\"], \"labelSelector\": " + spaced(selector)
                        + "}]}}}}");
    }

    /** The first matching toleration counts, and a patch replaces the whole list. */
    Remedy shorterToleration(RecordedPod pod) {
        String key = RecordedNode.Taint.UNREACHABLE.key();
        ArrayNode tolerations = JsonNodeFactory.instance.arrayNode();
        tolerations
                .addObject()
                .put("key", key)
                .put("operator", "Exists")
                .put("effect", "NoExecute")
                .put("tolerationSeconds", SHORT_TOLERATION);
        items(cluster.replicaSet(pod), "/spec/template/spec/tolerations")
                .filter(other -> !text(other, "/key").equals(key))
                .forEach(tolerations::add);
        return patch(
                "Let it leave a lost node after " + SHORT_TOLERATION + " s",
                "merge",
                "{\"spec\": {\"template\": {\"spec\": {\"tolerations\": " + spaced(tolerations) + "}}}}");
    }

    Remedy against(Rescheduling.Rule rule, RecordedPod pod) {
        return switch (rule) {
            case NO_NODE -> new Remedy("Add a node", "kubectl get nodes");
            case VOLUME -> sharedStorage();
            case NODE_NAME -> remove("/nodeName");
            case NODE_SELECTOR -> remove("/nodeSelector");
            case NODE_AFFINITY -> remove("/affinity/nodeAffinity");
            case POD_AFFINITY -> remove("/affinity/podAffinity");
            case ANTI_AFFINITY ->
                pod.spec().at(PodTerms.ANTI_AFFINITY).isEmpty()
                        ? against(Rescheduling.Rule.NO_NODE, pod)
                        : remove("/affinity/podAntiAffinity");
            case SPREAD -> remove("/topologySpreadConstraints");
            case TAINT ->
                new Remedy("Lift a cordon, or tolerate a taint", "kubectl describe nodes | grep -e ^Name: -e ^Taints:");
            case HOST_PORT ->
                new Remedy("Replace its host port by a Service", kubectl("edit").text());
            case RESOURCE ->
                new Remedy(
                        "Lower requests until it fits, or add a node",
                        "kubectl describe nodes | grep -A 8 '^Allocated resources'");
        };
    }

    static Remedy sharedStorage() {
        return new Remedy("Move its data to a storage class that other nodes can mount", "kubectl get storageclasses");
    }

    static Remedy outOfService(String node) {
        return new Remedy(
                "Only when " + node + " is switched off, release its pods; remove the taint when it is back",
                ShellCommand.of(
                                "kubectl",
                                "taint",
                                "node",
                                node,
                                "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute")
                        .text());
    }

    static Remedy moreServers() {
        return new Remedy(
                "Run enough servers that a majority remains: 3 for the loss of 1",
                "kubectl get nodes -l node-role.kubernetes.io/control-plane");
    }

    Remedy controller() {
        return new Remedy(
                "Make its spec the template of a Deployment",
                kubectl("get").with("-o", "yaml").text());
    }

    private Remedy remove(String field) {
        return patch(
                "If it needs nothing of that node, let it run elsewhere",
                "json",
                "[{\"op\": \"remove\", \"path\": \"/spec/template/spec" + field + "\"}]");
    }

    private Remedy patch(String change, String type, String json) {
        return new Remedy(
                change, kubectl("patch").with("--type", type, "-p", json).text());
    }

    private ShellCommand kubectl(String verb) {
        return ShellCommand.of(
                "kubectl",
                "-n",
                application.namespace(),
                verb,
                application.kind().toLowerCase(Locale.ROOT),
                application.shortName());
    }

    /** Spaces let a screen break the line. Labels and taints have no commas. */
    private static String spaced(JsonNode json) {
        return json.toString().replace(",", ", ").replace("\":", "\": ");
    }
}
