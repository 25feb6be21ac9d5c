package muster.kubernetes.postgres;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import muster.engine.cluster.ManagerRequest;
import muster.engine.cluster.Shell;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.ApiObjects;
import muster.kubernetes.ApiRequests;
import muster.kubernetes.ApiServer;
import muster.kubernetes.ApiServers;
import muster.kubernetes.ApiUnreachable;
import muster.kubernetes.Permission;
import muster.kubernetes.error.KubernetesError;

/**
 * Requests a switchover in the same way as {@code kubectl cnpg promote}: it sets another target primary in the
 * status of the {@code Cluster}, and the instances and the operator perform the switchover
 * (cloudnative-pg.io/documentation: kubectl plugin, promote; API reference, ClusterStatus). If somebody else
 * changes the object at the same time, it is read again. The request is sent only if the cluster still has the same
 * primary and no other operation is in progress.
 */
public final class CloudNativePgSwitchover implements ManagerRequest {

    private static final String PHASE = "Switchover in progress";
    private static final String READY = "Ready";

    /** The format that CloudNativePG's own tools write: microseconds with all six digits. */
    private static final DateTimeFormatter MICROSECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss'Z'").withZone(ZoneOffset.UTC);

    private static final Duration TURN = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofMillis(200);

    /**
     * How long this request waits for the switchover. The drill's usual check of a fault's effect then continues to
     * wait, because the primary's shutdown may take up to an hour by default.
     */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final int TRIES = 5;
    private static final int OK = 200;
    private static final int FORBIDDEN = 403;
    private static final int CONFLICT = 409;
    private static final KubernetesSerialization JSON = ApiObjects.reader();

    private final ApiServers api;
    private final Switchover handover;

    /** Creates the request. It connects when it is sent. */
    public CloudNativePgSwitchover(ApiServers api, Switchover handover) {
        this.api = api;
        this.handover = handover;
    }

    /**
     * Requires that the credentials permit a switchover.
     *
     * @throws UserException if they do not; suggests the command that grants the permission
     * @throws ClusterException if no API server responds
     */
    public static void requireLeave(ApiServers api, String namespace) {
        Permission needed = Permission.SWITCHOVER.getFirst();
        boolean may = api.first(server -> {
            try (ApiServer access = ApiServer.of(api.kubeconfig(), server)) {
                return access.may(needed.verb(), needed.group(), needed.resource(), namespace);
            }
        });
        if (!may) {
            throw new UserException(
                    KubernetesError.SWITCHOVER_FORBIDDEN.with(
                            needed.verb(), needed.resource(), needed.group(), namespace),
                    Permission.grantSwitchover(namespace));
        }
    }

    @Override
    public String send() throws InterruptedException {
        boolean sent = false;
        for (int tries = 0; tries < TRIES; tries++) {
            GenericKubernetesResource cluster = read();
            CloudNativePgStatus status = new CloudNativePgStatus(cluster);
            if (sent && handover.to().equals(status.targetPrimary())) {
                return awaited();
            }
            requireStable(status);
            ApiRequests.Reply reply =
                    ask(ApiRequests.Request.patch(path() + "/status", ApiRequests.Body.MERGE_PATCH, patch(cluster)));
            sent = true;
            if (reply.status() == OK) {
                return awaited();
            }
            if (reply.status() != CONFLICT) {
                throw refused(reply);
            }
        }
        throw new ClusterException(KubernetesError.OBJECT_KEEPS_CHANGING.with(name()));
    }

    @Override
    public Shell.Result done() {
        CloudNativePgStatus status = new CloudNativePgStatus(read());
        return new Shell.Result(
                handover.to().equals(status.currentPrimary()) ? 0 : 1,
                "CloudNativePG names %s as the primary (%s)".formatted(status.currentPrimary(), status.phase()),
                "");
    }

    private String awaited() throws InterruptedException {
        long until = System.nanoTime() + LIMIT.toNanos();
        Shell.Result done = done();
        while (!done.ok() && System.nanoTime() < until) {
            Thread.sleep(PAUSE);
            done = done();
        }
        return done.describe();
    }

    private void requireStable(CloudNativePgStatus status) {
        boolean stable = CloudNativePgStatus.HEALTHY.equals(status.phase())
                && handover.from().equals(status.currentPrimary())
                && handover.from().equals(status.targetPrimary());
        if (!stable) {
            throw new ClusterException(KubernetesError.SWITCHOVER_PRIMARY_CHANGED.with(
                    name(), handover.from(), status.phase(), status.currentPrimary(), status.targetPrimary()));
        }
    }

    private String patch(GenericKubernetesResource cluster) {
        Instant now = Instant.now();
        return JSON.asJson(Map.of(
                "metadata",
                Map.of("resourceVersion", cluster.getMetadata().getResourceVersion()),
                "status",
                Map.of(
                        "targetPrimary",
                        handover.to(),
                        "targetPrimaryTimestamp",
                        MICROSECONDS.format(now),
                        "phase",
                        PHASE,
                        "phaseReason",
                        "Switching over to " + handover.to(),
                        "conditions",
                        conditions(cluster, now))));
    }

    /**
     * A merge patch replaces a list as a whole. Therefore this returns all conditions, with {@code Ready} set to
     * false.
     */
    private static List<Map<String, Object>> conditions(GenericKubernetesResource cluster, Instant now) {
        List<Map<String, Object>> conditions = new ArrayList<>();
        if (cluster.get("status", "conditions") instanceof List<?> present) {
            for (Object each : present) {
                if (each instanceof Map<?, ?> condition && !READY.equals(condition.get("type"))) {
                    Map<String, Object> copy = new HashMap<>();
                    condition.forEach((key, value) -> copy.put(String.valueOf(key), value));
                    conditions.add(copy);
                }
            }
        }
        Map<String, Object> ready = new LinkedHashMap<>();
        ready.put("type", READY);
        ready.put("status", "False");
        ready.put("reason", "ClusterIsNotReady");
        ready.put("message", "Cluster Is Not Ready");
        ready.put("lastTransitionTime", SECONDS.format(now));
        conditions.add(ready);
        return conditions;
    }

    private GenericKubernetesResource read() {
        ApiRequests.Reply reply = ask(ApiRequests.Request.get(path()));
        if (reply.status() != OK) {
            throw refused(reply);
        }
        return JSON.unmarshal(reply.text(), GenericKubernetesResource.class);
    }

    private ApiRequests.Reply ask(ApiRequests.Request request) {
        return api.first(server -> {
            try (ApiRequests access = ApiRequests.of(api.kubeconfig(), server)) {
                return access.send(request, TURN).get(TURN.toMillis(), TimeUnit.MILLISECONDS);
            } catch (ExecutionException e) {
                throw new ClusterException(
                        KubernetesError.API_SERVER_UNREACHABLE.with(ApiUnreachable.describe(server, e)));
            } catch (TimeoutException e) {
                throw new ClusterException(KubernetesError.SWITCHOVER_REQUEST_TIMED_OUT.with(server));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ClusterException(KubernetesError.INTERRUPTED.with(name()), e);
            }
        });
    }

    private ClusterException refused(ApiRequests.Reply reply) {
        String message = String.valueOf(PatroniMember.json(reply.text()).getOrDefault("message", reply.text()));
        return new ClusterException(KubernetesError.SWITCHOVER_REQUEST_FAILED.with(
                name(),
                reply.status(),
                message,
                reply.status() == FORBIDDEN ? "; next: " + Permission.grantSwitchover(handover.namespace()) : ""));
    }

    private String name() {
        return "%s/%s".formatted(handover.namespace(), handover.cluster());
    }

    private String path() {
        return "/apis/postgresql.cnpg.io/v1/namespaces/%s/clusters/%s"
                .formatted(handover.namespace(), handover.cluster());
    }
}
