package muster.applications.impact;

import static muster.applications.cluster.ObjectValues.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.applications.cluster.LabelSelector;
import muster.applications.cluster.ObjectKind;
import muster.applications.cluster.ObjectValues;
import muster.applications.cluster.RecordedCluster;
import muster.applications.cluster.RecordedPod;
import muster.engine.application.ApplicationImpact.Remedy;
import muster.engine.application.ImpactReport;
import muster.engine.command.ShellCommand;

/** What the eviction API does about the disruption budgets of a cluster. */
final class DisruptionBudgets {

    private final Map<String, List<JsonNode>> ofPod = new HashMap<>();

    DisruptionBudgets(RecordedCluster cluster) {
        for (JsonNode budget : cluster.all(ObjectKind.BUDGETS)) {
            cluster.select(text(budget, "/metadata/namespace"), LabelSelector.of(budget.at("/spec/selector")))
                    .forEach(pod -> ofPod.computeIfAbsent(pod.name(), _ -> new ArrayList<>())
                            .add(budget));
        }
    }

    /** Returns why a pod cannot be evicted now; empty if it can. */
    Optional<ImpactReport.Blocker> blocker(RecordedPod pod) {
        List<JsonNode> budgets = ofPod.getOrDefault(pod.name(), List.of());
        if (budgets.isEmpty() || pod.state().startsWith("Pending")) {
            return Optional.empty();
        }
        if (budgets.size() > 1) {
            return Optional.of(new ImpactReport.Blocker(
                    pod.name(),
                    "several disruption budgets match it: "
                            + budgets.stream().map(ObjectValues::name).collect(Collectors.joining(", ")),
                    new Remedy(
                            "Keep only one of them",
                            kubectl("delete", budgets.getLast()).text())));
        }
        JsonNode budget = budgets.getFirst();
        boolean spare = !pod.ready()
                && (text(budget, "/spec/unhealthyPodEvictionPolicy").equals("AlwaysAllow")
                        || budget.at("/status/currentHealthy").asInt()
                                >= Math.max(
                                        1, budget.at("/status/desiredHealthy").asInt()));
        return spare || allowed(pod) > 0
                ? Optional.empty()
                : Optional.of(new ImpactReport.Blocker(
                        pod.name(),
                        "the disruption budget %s allows no eviction".formatted(ObjectValues.name(budget)),
                        new Remedy(
                                "Add a ready replica, or allow one to be away",
                                kubectl("patch", budget)
                                        .with(
                                                "--type",
                                                "merge",
                                                "-p",
                                                "{\"spec\": {\"minAvailable\": null, \"maxUnavailable\": 1}}")
                                        .text())));
    }

    /** Returns how many pods under this one's budget may be away at once. */
    int allowed(RecordedPod pod) {
        return ofPod.getOrDefault(pod.name(), List.of()).stream()
                .mapToInt(budget -> budget.at("/status/disruptionsAllowed").asInt())
                .min()
                .orElse(Integer.MAX_VALUE);
    }

    private static ShellCommand kubectl(String verb, JsonNode budget) {
        return ShellCommand.of(
                "kubectl", "-n", text(budget, "/metadata/namespace"), verb, "pdb", text(budget, "/metadata/name"));
    }
}
