package muster.kubernetes.status;

import java.util.Collection;
import java.util.Locale;
import muster.kubernetes.NodeFacts;
import org.jspecify.annotations.Nullable;

/**
 * The datastore of the cluster. It determines which drills are possible.
 *
 * @param kind the kind of datastore
 * @param description a description, and which drills do and do not apply, with the reason
 */
public record Datastore(Kind kind, String description) {

    /** The datastores that K3s supports. */
    public enum Kind {
        /** An etcd member in each server that has the role etcd. */
        EMBEDDED_ETCD,
        /** A single file on the only server, accessed through kine. */
        SQLITE,
        EXTERNAL_POSTGRES,
        EXTERNAL_MYSQL,
        EXTERNAL_ETCD,
        /** Another external database, accessed through kine. */
        EXTERNAL,
        /** Not embedded etcd; the actual kind is unknown. */
        NOT_ETCD,
        /** Neither the API nor a server provided any information. */
        UNKNOWN
    }

    private static final String NO_QUORUM =
            "kine serves it and answers like a single etcd member without leader and quorum: etcd drills do not apply. ";

    /**
     * Determines the datastore from the nodes' labels, which K3s sets, and otherwise from the servers' files.
     *
     * @param nodes the nodes as the API server reports them; empty if it did not respond
     * @param surveys what the servers' own files contain
     */
    static Datastore of(Collection<NodeFacts> nodes, Collection<NodeSurvey> surveys) {
        if (nodes.stream().anyMatch(NodeFacts::etcd) || surveys.stream().anyMatch(NodeSurvey::wal)) {
            return of(Kind.EMBEDDED_ETCD);
        }
        String endpoint = surveys.stream()
                .map(NodeSurvey::endpoint)
                .filter(scheme -> scheme != null)
                .findFirst()
                .orElse(null);
        if (endpoint != null) {
            return of(external(endpoint));
        }
        if (surveys.stream().anyMatch(NodeSurvey::sqlite)) {
            return of(Kind.SQLITE);
        }
        return of(nodes.isEmpty() ? Kind.UNKNOWN : Kind.NOT_ETCD);
    }

    private static Kind external(@Nullable String scheme) {
        return switch (String.valueOf(scheme).toLowerCase(Locale.ROOT)) {
            case "postgres", "postgresql" -> Kind.EXTERNAL_POSTGRES;
            case "mysql" -> Kind.EXTERNAL_MYSQL;
            case "http", "https" -> Kind.EXTERNAL_ETCD;
            default -> Kind.EXTERNAL;
        };
    }

    private static Datastore of(Kind kind) {
        return new Datastore(
                kind,
                switch (kind) {
                    case EMBEDDED_ETCD ->
                        "embedded etcd, a member in each server: the etcd drills apply, and a member fails with its server";
                    case SQLITE ->
                        "SQLite, one file on the only server: there is no election and no failover, so etcd drills do not apply. k3s-api-outage, k3s-server-kill and k3s-server-reboot do. cluster-init migrates it to etcd";
                    case EXTERNAL_POSTGRES ->
                        "PostgreSQL outside the cluster. " + NO_QUORUM
                                + "To inspect its failover: muster status --servers postgresql://HOST/DATABASE";
                    case EXTERNAL_MYSQL ->
                        "MySQL or MariaDB outside the cluster. " + NO_QUORUM + "Muster does not support it";
                    case EXTERNAL_ETCD ->
                        "etcd outside the cluster: the servers hold no member, so faults on them do not reach it. "
                                + "To inspect it: muster status --endpoints https://HOST:2379";
                    case EXTERNAL -> "a database outside the cluster. " + NO_QUORUM;
                    case NOT_ETCD ->
                        "not embedded etcd, since no node has the role etcd: SQLite, or a database outside. "
                                + "A server's files show which one (--ssh, --agent). Etcd drills do not apply";
                    case UNKNOWN -> "unknown: neither an API server nor a server's files could be read";
                });
    }

    /** Returns the name for a headline. */
    public String title() {
        return switch (kind) {
            case EMBEDDED_ETCD -> "embedded etcd";
            case SQLITE -> "SQLite";
            case EXTERNAL_POSTGRES -> "external PostgreSQL";
            case EXTERNAL_MYSQL -> "external MySQL";
            case EXTERNAL_ETCD -> "external etcd";
            case EXTERNAL -> "external datastore";
            case NOT_ETCD -> "no embedded etcd";
            case UNKNOWN -> "datastore unknown";
        };
    }
}
