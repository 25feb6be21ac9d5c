package muster.kubernetes.postgres;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.error.KubernetesError;

/**
 * Rejects drills on PostgreSQL under the control of a manager. The manager would promote or restart the servers
 * that the drill stops, and both would conflict.
 */
public final class ManagerRefusal {

    private ManagerRefusal() {}

    /**
     * Requires that no manager controls a cluster.
     *
     * @param namespace the namespace of its pods
     * @param name the name of the cluster or of its StatefulSet
     * @throws UserException if a manager controls it; suggests the manager's own command for the same purpose
     */
    public static void requireUnmanaged(KubernetesClient client, String namespace, String name) {
        find(client, namespace, name).ifPresent(kept -> {
            throw refusal(kept.group());
        });
    }

    /**
     * Returns the cluster with this name if a manager controls it.
     *
     * @param namespace the namespace of its pods
     * @param name the name of the cluster or of its StatefulSet
     */
    public static Optional<ManagedCluster> find(KubernetesClient client, String namespace, String name) {
        return PostgresPods.inspect(client, namespace, Instant.now()).groups().stream()
                .filter(group -> group.manager().promotes() && called(group, name))
                .findFirst()
                .map(group -> new ManagedCluster(group, running(client, group)));
    }

    private static List<ManagedPod> running(KubernetesClient client, PostgresGroup group) {
        return switch (group.manager().kind()) {
            case PATRONI -> Patroni.running(client, group.namespace(), group.name());
            case CLOUD_NATIVE_PG -> CloudNativePg.running(client, group.namespace(), group.name());
            case OTHER, MUSTER, STATEFUL_SET -> List.of();
        };
    }

    private static boolean called(PostgresGroup group, String name) {
        // The name of a StatefulSet's pod consists of the set's name, a hyphen and an ordinal.
        return group.name().equals(name)
                || group.pods().stream()
                        .anyMatch(pod -> pod.name().startsWith(name + "-")
                                && pod.name().substring(name.length() + 1).matches("\\d+"));
    }

    /**
     * Describes the other PostgreSQL clusters, as an addition to an error message; empty if there are none or if
     * they cannot be read.
     */
    public static String others(KubernetesClient client) {
        List<PostgresGroup> groups = PostgresPods.inspect(client, Instant.now()).groups();
        return groups.isEmpty()
                ? ""
                : "; there is "
                        + groups.stream()
                                .map(group -> "%s, managed by %s"
                                        .formatted(
                                                group.title(), group.manager().title()))
                                .collect(Collectors.joining("; "));
    }

    static UserException refusal(PostgresGroup group) {
        return new UserException(
                KubernetesError.MANAGED_BY_OPERATOR.with(
                        group.title(), group.manager().title()),
                group.manager()
                        .drill()
                        .map(drill -> Suggestion.of("muster run %s --site NAME --statefulset %s", drill, group.title()))
                        .orElseGet(() -> managerCommand(group)));
    }

    /** Returns the manager's own commands for a switchover and for a failover. */
    public static Suggestion managerCommand(PostgresGroup group) {
        String primary = group.pods().stream()
                .filter(pod -> pod.name().equals(group.primary()) || "primary".equals(pod.role()))
                .map(PostgresPod::name)
                .findFirst()
                .orElse("POD");
        String standby = group.pods().stream()
                .map(PostgresPod::name)
                .filter(pod -> !pod.equals(primary))
                .findFirst()
                .orElse("STANDBY");
        return Suggestion.of(
                "for a switchover: %s; for a failover: %s",
                group.manager().switchover(group.namespace(), group.name(), standby, primary),
                group.manager().failover(group.namespace(), primary));
    }
}
