package muster.engine.member;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The one list of the kinds of store. Each has its terms, its service in the lab, what it can do, and a
 * {@link muster.engine.cluster.StoreDriver} in its own module that opens it. Code asks this type, and never infers a kind from a name or from a
 * missing value. A check that needs a capability which the store lacks is undecided.
 */
public enum StoreKind {
    ETCD(
            "etcd",
            "etcd",
            "An etcd cluster.",
            Terminology.RAFT,
            Service.ETCD,
            Leader.ELECTED,
            Capability.READ_BACK,
            Capability.PREDICTION,
            Capability.CLUSTERS),
    POSTGRES(
            "postgres",
            "PostgreSQL",
            "A PostgreSQL primary and its standbys.",
            Terminology.STANDBYS,
            Service.POSTGRES,
            Leader.PROMOTED,
            Capability.READ_BACK,
            Capability.PREDICTION,
            Capability.CLUSTERS),
    KUBERNETES(
            "kubernetes",
            "kubernetes",
            "The API servers of a K3s cluster; clients read and write ConfigMaps.",
            Terminology.RAFT,
            Service.NONE,
            Leader.ELECTED,
            Capability.READ_BACK,
            Capability.PREDICTION,
            Capability.CLUSTERS),
    K3S_PODS(
            "k3s-pods",
            "k3s-pods",
            "As kubernetes; a local read asks a pod on the server's node instead.",
            Terminology.RAFT,
            Service.NONE,
            Leader.ELECTED,
            Capability.READ_BACK,
            Capability.PREDICTION,
            Capability.CLUSTERS),
    K3S_SCHEDULER(
            "k3s-scheduler",
            "k3s-scheduler",
            "The API servers of a K3s cluster; a write schedules a pod. The leader is the holder of the scheduler's lease.",
            Terminology.SCHEDULER,
            Service.NONE,
            Leader.LEASED,
            Capability.READ_BACK,
            Capability.PREDICTION,
            Capability.CLUSTERS),
    K3S_CONTROLLERS(
            "k3s-controllers",
            "k3s-controllers",
            "The API servers of a K3s cluster; a write creates an empty ReplicaSet and waits for its controller. The leader is the holder of the controller manager's lease.",
            Terminology.CONTROLLERS,
            Service.NONE,
            Leader.LEASED,
            Capability.READ_BACK,
            Capability.PREDICTION,
            Capability.CLUSTERS),

    /** A program that speaks Maelstrom's protocol, and has no leader. */
    NODES(
            "nodes",
            "nodes",
            "Your own program of Maelstrom's protocol, without a leader.",
            Terminology.PEERS,
            Service.NODES,
            Leader.NONE,
            Capability.PROGRAM),

    /** A program that speaks Maelstrom's protocol, and may show an elected leader in its messages. */
    RAFT_NODES(
            "raft-nodes",
            "raft-nodes",
            "Your own program of Maelstrom's protocol, which elects a leader.",
            Terminology.RAFT_NODES,
            Service.NODES,
            Leader.ELECTED,
            Capability.PROGRAM),

    /** A store that this version does not know, in the files of a run. They are shown as they are, with Raft's terms. */
    UNKNOWN(
            "",
            "",
            "",
            Terminology.RAFT,
            Service.NONE,
            Leader.ELECTED,
            Capability.READ_BACK,
            Capability.PREDICTION,
            Capability.CLUSTERS);

    /** The start of the version of a program that is Muster's own, and not the user's. */
    public static final String REFERENCE = "Muster's reference ";

    /** The store in which a control plane keeps its objects, and whose leader its API servers report. */
    public static final StoreKind DATASTORE = ETCD;

    /** The drill to suggest to someone who has run none. */
    public static final String FIRST_DRILL = "etcd-leader-kill";

    /** The name of the lab that is a K3s cluster, and of its folder. */
    public static final String CLUSTER_LAB = "lab-k3s";

    /** What a lab runs for a store. Several stores may share one. */
    public enum Service {
        /** Members of etcd. */
        ETCD,
        /** A PostgreSQL primary and its standbys. */
        POSTGRES,
        /** Empty machines, on which the store starts its own processes. */
        NODES,
        /** No lab has the store. */
        NONE;

        /** Why it cannot have a fault on most sites, by the fault's id. */
        public Map<String, String> impossibleFaults() {
            return switch (this) {
                case ETCD ->
                    Map.of(
                            "settings", "etcd cannot change its settings while it runs",
                            "clock-jump",
                                    "etcd reads the time directly from the kernel, so libfaketime cannot shift its clock",
                            "switchover", "etcd transfers its leadership itself when it stops; use the fault stop",
                            "disk-full",
                                    "other data may share the disk of its database, and would run out of space too");
                case POSTGRES -> Map.of("quota-full", "PostgreSQL has no space quota");
                case NODES, NONE -> Map.of();
            };
        }
    }

    /** The site that a drill needs beyond its store. */
    public enum Needs {
        /** Any site that has the store and supports the faults. */
        ANY,
        /** A K3s cluster. */
        @JsonProperty("k3s")
        K3S,
        /** A K3s cluster, by nothing but the name of a drill that does not say. The lab runs such a drill if it can, as it always did. */
        @JsonProperty("k3s-by-name")
        K3S_BY_NAME,
        /** PostgreSQL in pods under a manager, such as Patroni or CloudNativePG. */
        MANAGER;

        /** True if the members share their nodes with a control plane, or are one. */
        public boolean controlPlane() {
            return this == K3S;
        }
    }

    /** How a store gets its leader. */
    public enum Leader {
        /** A majority of the members elects it. */
        ELECTED,
        /** A person or a tool promotes it. */
        PROMOTED,
        /** It holds a lease of the control plane, which lasts 15 s. */
        LEASED,
        /** There is none. */
        NONE
    }

    /** What not every store can do. */
    public enum Capability {
        /** Each write can be found by its id after the recovery. */
        READ_BACK,
        /** The outage follows from timers that Muster knows. Needs a leader. */
        PREDICTION,
        /** A site of the user's own servers can open it. Any other store runs only in the lab. */
        CLUSTERS,
        /** The members are the user's own program. It is the subject of the test: it need not be healthy, and its messages are recorded. */
        PROGRAM
    }

    private final String id;
    private final String product;
    private final String summary;

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Terminology terms;

    private final Service service;
    private final Leader leader;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<Capability> capabilities;

    StoreKind(
            String id,
            String product,
            String summary,
            Terminology terms,
            Service service,
            Leader leader,
            Capability... capabilities) {
        this.id = id;
        this.product = product;
        this.summary = summary;
        this.terms = terms;
        this.service = service;
        this.leader = leader;
        this.capabilities = Set.of(capabilities);
    }

    /** Returns the kind with this name in a drill file or a run; {@link #UNKNOWN} if there is none. */
    public static StoreKind of(String store) {
        for (StoreKind kind : values()) {
            if (kind.id.equals(store)) {
                return kind;
            }
        }
        return UNKNOWN;
    }

    /** Its name in a drill file. */
    public String id() {
        return id;
    }

    /** Its name in a sentence, such as "PostgreSQL". */
    public String product() {
        return product;
    }

    /** What it is, for the author of a drill. */
    public String summary() {
        return summary;
    }

    public Terminology terms() {
        return terms;
    }

    public Service service() {
        return service;
    }

    /** The names of the scripts for its faults that the lab and other nodes share. */
    public List<String> faultScripts() {
        return service == Service.ETCD ? List.of("etcd-process.sh", "etcd-quota.sh") : List.of();
    }

    /** What each drill of this store needs. */
    public Needs needs() {
        return service == Service.NONE ? Needs.K3S : Needs.ANY;
    }

    public Leader leader() {
        return leader;
    }

    public boolean has(Capability capability) {
        return capabilities.contains(capability);
    }

    /** True if it has {@link Capability#PROGRAM}. */
    public boolean program() {
        return has(Capability.PROGRAM);
    }

    /** True if it lacks {@link Capability#CLUSTERS}. */
    public boolean labOnly() {
        return !has(Capability.CLUSTERS);
    }
}
