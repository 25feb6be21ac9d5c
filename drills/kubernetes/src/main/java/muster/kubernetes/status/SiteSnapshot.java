package muster.kubernetes.status;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.error.UserException;
import muster.kubernetes.ClusterFacts;
import muster.kubernetes.error.KubernetesError;
import org.jspecify.annotations.Nullable;

/**
 * Everything that one inspection of a site found, through the API and on the nodes.
 *
 * @param site the name of the site
 * @param context the kubeconfig's context
 * @param api the facts from an API server; null if none responded
 * @param apiDescription why no API server responded, or why another one than the kubeconfig's was used; empty if that one
 *     responded
 * @param nodes the nodes as the API server reports them, or from an earlier query if it does not respond
 * @param surveys the surveys of the servers, by node name
 * @param failures why the survey of a server failed, by node name
 * @param hasNodeAccess false if there is no access to the nodes at all
 * @param certificates the certificates for access to etcd; null if they could not be read
 * @param access what the way to the API depends on
 */
public record SiteSnapshot(
        String site,
        String context,
        @Nullable ClusterFacts api,
        String apiDescription,
        List<KnownNode> nodes,
        Map<String, NodeSurvey> surveys,
        Map<String, String> failures,
        boolean hasNodeAccess,
        @Nullable EtcdCertificates certificates,
        ApiAccess access) {

    /** Separates the reason from the suggested command in a value of {@code closed}. */
    public static final String NEXT = "; next: ";

    /** Copies the collections and preserves their order. */
    public SiteSnapshot {
        nodes = List.copyOf(nodes);
        surveys = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(surveys));
        failures = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(failures));
    }

    /** Returns whether all fields of the nodes are valid. If not, the nodes must not be stored for later use. */
    public boolean wellFormed() {
        return api == null || api.malformed().isEmpty();
    }

    /**
     * Requires that all fields of the nodes are valid.
     *
     * @throws UserException if a field is invalid; the message contains its value
     */
    public void requireWellFormed() {
        if (!wellFormed()) {
            throw new UserException(
                    KubernetesError.SITE_UNREADABLE.with(
                            Objects.requireNonNull(api).malformed().getFirst()),
                    "find out who wrote that field, and correct it with kubectl");
        }
    }

    /**
     * Returns the name of a node's etcd member, from the node's annotation or otherwise from the server's files;
     * null if it has none. K3s also stores a name beside SQLite, so the name counts only beside a write-ahead log.
     */
    public @Nullable String member(KnownNode node) {
        if (node.member() != null) {
            return node.member();
        }
        NodeSurvey survey = surveys.get(node.name());
        return survey == null || !survey.wal() ? null : survey.member();
    }

    /** Returns the datastore of the cluster. */
    public Datastore datastore() {
        return Datastore.of(api == null ? List.of() : api.nodes(), surveys.values());
    }
}
