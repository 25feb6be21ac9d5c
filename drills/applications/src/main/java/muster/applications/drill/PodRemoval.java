package muster.applications.drill;

import static muster.applications.cluster.ObjectValues.text;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import muster.applications.cluster.ClusterApi;
import muster.applications.cluster.ClusterReader;
import muster.applications.cluster.RecordedPod;
import muster.applications.error.ApplicationError;
import muster.engine.application.ApplicationEvent;
import muster.engine.check.Quantities;
import muster.engine.cluster.ManagerRequest;
import muster.engine.cluster.Shell;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;

/**
 * Deletes or evicts pods through the API, each by its UID, so that a replacement of the same name is never hit. Like {@code kubectl drain}, it repeats an
 * eviction that a disruption budget has refused.
 */
final class PodRemoval implements ManagerRequest {

    private static final Duration DEADLINE = Duration.ofSeconds(5);
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final ClusterApi api;
    private final String node;
    private final List<RecordedPod> pods;
    private final boolean evicts;
    private final Map<String, String> refusals = new TreeMap<>();
    private long triedNanos;

    PodRemoval(ClusterApi api, String node, List<RecordedPod> pods, boolean evicts) {
        this.api = api;
        this.node = node;
        this.pods = pods;
        this.evicts = evicts;
    }

    /**
     * Checks with a dry run that the pods may be removed, and that something replaces them.
     *
     * @throws UserException if not
     */
    void requirePossible() throws InterruptedException {
        Set<String> namespaces = new HashSet<>();
        for (RecordedPod pod : pods) {
            if (pod.ownerKind().isEmpty()) {
                throw new UserException(
                        ApplicationError.POD_WITHOUT_OWNER.with(pod.name()),
                        Suggestion.of(
                                "if you can do without it: kubectl -n %s delete pod %s",
                                pod.namespace(), pod.shortName()));
            }
            if (namespaces.add(pod.namespace()) && remove(pod, true).status() == HttpURLConnection.HTTP_FORBIDDEN) {
                throw new UserException(ApplicationError.EVICTION_FORBIDDEN.with(pod.name()), api.grant("evict-pods"));
            }
        }
    }

    @Override
    public String send() throws InterruptedException {
        for (RecordedPod pod : pods) {
            attempt(pod);
        }
        return done().describe();
    }

    @Override
    public Shell.Result done() {
        return new Shell.Result(
                0,
                evicts
                        ? "%d of %s evicted%s"
                                .formatted(
                                        pods.size() - refusals.size(),
                                        Quantities.count(pods.size(), "pod"),
                                        refusals.values().stream()
                                                .distinct()
                                                .map(why -> "; " + why)
                                                .collect(Collectors.joining()))
                        : "the API has deleted it",
                "");
    }

    @Override
    public void sustain() throws InterruptedException {
        if (System.nanoTime() - triedNanos > RETRY.toNanos()) {
            for (RecordedPod pod : pods) {
                if (refusals.containsKey(pod.name())) {
                    attempt(pod);
                }
            }
        }
    }

    @Override
    public Optional<ApplicationEvent> outcome() throws InterruptedException {
        if (!evicts) {
            return Optional.empty();
        }
        Set<String> there = new ClusterReader(api, DEADLINE)
                .pods("spec.nodeName=" + node).stream().map(RecordedPod::uid).collect(Collectors.toSet());
        return Optional.of(new ApplicationEvent.DrainEnded(
                node,
                pods.size(),
                pods.stream()
                        .filter(pod -> there.contains(pod.uid()))
                        .map(pod -> pod.name() + " is " + refusals.getOrDefault(pod.name(), "still terminating"))
                        .toList()));
    }

    private void attempt(RecordedPod pod) throws InterruptedException {
        ClusterApi.Response response = remove(pod, false);
        triedNanos = System.nanoTime();
        if (!evicts && !response.ok()) {
            throw response.failure("delete the pod " + pod.name());
        }
        if (response.ok()
                || response.status() == HttpURLConnection.HTTP_NOT_FOUND
                || response.status() == HttpURLConnection.HTTP_CONFLICT) {
            refusals.remove(pod.name());
        } else {
            String cause = text(response.body(), "/details/causes/0/message");
            refusals.put(
                    pod.name(),
                    "blocked: "
                            + (cause.isEmpty()
                                    ? response.message()
                                    : cause.replace(
                                            "The disruption budget ",
                                            "the disruption budget " + pod.namespace() + "/")));
        }
    }

    private ClusterApi.Response remove(RecordedPod pod, boolean dryRun) throws InterruptedException {
        String path = "/api/v1/namespaces/%s/pods/%s"
                .formatted(
                        URLEncoder.encode(pod.namespace(), StandardCharsets.UTF_8),
                        URLEncoder.encode(pod.shortName(), StandardCharsets.UTF_8));
        ObjectNode options = JsonNodeFactory.instance.objectNode();
        options.putObject("preconditions").put("uid", pod.uid());
        if (dryRun) {
            options.putArray("dryRun").add("All");
        }
        if (!evicts) {
            // With 0, the API forgets the pod before the kubelet has stopped it.
            return api.send("DELETE", path, options.put("gracePeriodSeconds", 1).toString(), DEADLINE);
        }
        ObjectNode eviction = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", "policy/v1")
                .put("kind", "Eviction");
        eviction.putObject("metadata").put("namespace", pod.namespace()).put("name", pod.shortName());
        return api.send(
                "POST",
                path + "/eviction",
                eviction.set("deleteOptions", options).toString(),
                DEADLINE);
    }
}
