package muster.kubernetes.postgres;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state that Patroni stores in the annotations of Kubernetes objects: the leader lock in a ConfigMap
 * {@code SCOPE-leader} or in Endpoints {@code SCOPE}, the settings in {@code SCOPE-config} of the same kind, and
 * each member's status on its pod (patroni.readthedocs.io: Kubernetes; zalando/patroni,
 * {@code patroni/dcs/kubernetes.py}).
 */
final class Patroni {

    /** The default name of the label that contains the scope on each pod. */
    static final String SCOPE = "cluster-name";

    private static final String APPLICATION = "application";
    private static final String SPILO_ROLE = "spilo-role";
    private static final String ROLE = "role";

    private Patroni() {}

    /**
     * Returns whether a pod is a Patroni member. It is one if it has the label of Patroni's examples or of Spilo,
     * or the status annotation that Patroni writes regardless of the labels.
     */
    static boolean member(Pod pod) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        if (labels == null || !labels.containsKey(SCOPE)) {
            return false;
        }
        String application = labels.getOrDefault(APPLICATION, "");
        return application.equals("spilo")
                || application.equals("patroni")
                || PatroniMember.of(pod).map(PatroniMember::api).isPresent();
    }

    static @Nullable String role(Map<String, String> labels) {
        return labels.getOrDefault(SPILO_ROLE, labels.get(ROLE));
    }

    /** Returns the running members. */
    static List<ManagedPod> running(KubernetesClient client, String namespace, String scope) {
        Stream<Pod> members = client.pods().inNamespace(namespace).withLabel(SCOPE, scope).list().getItems().stream()
                .filter(Patroni::member);
        return ManagedPod.running(members, PatroniMember::api, synchronous(client, namespace, scope));
    }

    /** Returns the synchronous standbys, from the annotation {@code sync_standby} of {@code SCOPE-sync}. */
    private static Set<String> synchronous(KubernetesClient client, String namespace, String scope) {
        @Nullable HasMetadata sync = findConfigMapOrEndpoints(client, namespace, scope + "-sync", scope + "-sync");
        return Set.copyOf(
                List.of(annotations(sync).getOrDefault("sync_standby", "").split(",")));
    }

    /**
     * Reads the status of a cluster.
     *
     * @param pods the pods of its members
     * @param now the time by the API server's clock, or by the local clock if that is unknown
     */
    static ManagerStatus read(KubernetesClient client, String namespace, String scope, List<Pod> pods, Instant now) {
        @Nullable HasMetadata lock = findConfigMapOrEndpoints(client, namespace, scope + "-leader", scope);
        Map<String, String> annotations = annotations(lock);
        if (!annotations.containsKey("renewTime")) {
            return ManagerStatus.unread(
                    "Patroni's leader lock of %s is neither in a ConfigMap nor in Endpoints".formatted(scope));
        }
        ManagerStatus managerStatus = judge(annotations, now);
        String name = scope + "-config";
        HasMetadata config = lock instanceof ConfigMap
                ? client.configMaps().inNamespace(namespace).withName(name).get()
                : client.endpoints().inNamespace(namespace).withName(name).get();
        return managerStatus
                .and(settings(scope, annotations(config).get("config")))
                .and(PatroniMember.describe(pods));
    }

    /** Returns the ConfigMap, or the Endpoints if Patroni is configured to use those. */
    private static @Nullable HasMetadata findConfigMapOrEndpoints(
            KubernetesClient client, String namespace, String map, String endpoints) {
        ConfigMap found =
                client.configMaps().inNamespace(namespace).withName(map).get();
        return found != null
                ? found
                : client.endpoints().inNamespace(namespace).withName(endpoints).get();
    }

    private static Map<String, String> annotations(@Nullable HasMetadata object) {
        Map<String, String> annotations =
                object == null ? null : object.getMetadata().getAnnotations();
        return annotations == null ? Map.of() : annotations;
    }

    private static ManagerStatus settings(String scope, @Nullable String json) {
        if (json == null) {
            return ManagerStatus.unread("Patroni's settings of %s: there is no %1$s-config".formatted(scope));
        }
        Map<String, Object> settings = PatroniMember.json(json);
        if (settings.isEmpty()) {
            return ManagerStatus.unread("Patroni's settings of %s cannot be read".formatted(scope));
        }
        String synchronous = String.valueOf(settings.getOrDefault("synchronous_mode", "false"));
        boolean paused = "true".equals(String.valueOf(settings.get("pause")));
        String text = "settings: %s, synchronous mode %s"
                .formatted(
                        paused ? "paused" : "not paused",
                        switch (synchronous) {
                            case "false", "off" -> "off";
                            case "true" -> "on";
                            default -> synchronous;
                        });
        List<String> findings = paused
                ? List.of("Patroni is paused: no automatic failover until it is resumed (patronictl resume %s)"
                        .formatted(scope))
                : List.of();
        return new ManagerStatus(null, List.of(text), findings, List.of());
    }

    private static ManagerStatus judge(Map<String, String> lock, Instant now) {
        String leader = lock.get("leader");
        List<String> words = new ArrayList<>();
        List<String> findings = new ArrayList<>();
        Long age = age(lock.get("renewTime"), now);
        String ttl = lock.getOrDefault("ttl", "30");
        words.add("leader lock: held by %s, renewed %s, ttl %s s, %s transitions"
                .formatted(
                        leader == null ? "nobody" : leader,
                        age == null ? "at an unknown time" : "%d s ago".formatted(age),
                        ttl,
                        lock.getOrDefault("transitions", "0")));
        if (leader == null) {
            findings.add("Patroni's leader lock has no holder, so Patroni has no primary");
        } else if (age != null && ttl.matches("\\d{1,6}") && age > Long.parseLong(ttl)) {
            findings.add(
                    "Patroni's leader lock of %s has expired: renewed %d s ago, ttl %s s".formatted(leader, age, ttl));
        }
        return new ManagerStatus(leader, words, findings, List.of());
    }

    private static @Nullable Long age(@Nullable String renewed, Instant now) {
        if (renewed == null) {
            return null;
        }
        try {
            return Math.max(
                    0,
                    Duration.between(OffsetDateTime.parse(renewed).toInstant(), now)
                            .toSeconds());
        } catch (DateTimeException e) {
            return null;
        }
    }
}
