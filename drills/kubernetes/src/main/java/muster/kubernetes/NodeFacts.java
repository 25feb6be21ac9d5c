package muster.kubernetes;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A node, as the API server reports it. K3s sets the labels, annotations and conditions for etcd (k3s-io/k3s,
 * {@code pkg/etcd}).
 *
 * @param name the node's name
 * @param address its cluster-internal IP address; null if it has none yet
 * @param server true if it runs the control plane or etcd
 * @param etcd true if it is labelled as running embedded etcd
 * @param ready the status of the condition {@code Ready}: {@code True}, {@code False} or {@code Unknown}; null if
 *     the node has no such condition
 * @param readyWhy the reason of that condition
 * @param heartbeat when its kubelet last renewed its lease, by the node's clock; null if it has no lease, or if the
 *     lease cannot be read
 * @param version the version of its kubelet
 * @param member the name of its etcd member; null if it has none
 * @param memberAddress the address of its etcd member; null if it has none
 * @param voter the condition {@code EtcdIsVoter}; null if it has none
 * @param machine the machine that its kubelet last reported from
 */
public record NodeFacts(
        String name,
        @Nullable String address,
        boolean server,
        boolean etcd,
        @Nullable String ready,
        @Nullable String readyWhy,
        @Nullable Instant heartbeat,
        @Nullable String version,
        @Nullable String member,
        @Nullable String memberAddress,
        @Nullable Voter voter,
        MachineIdentity machine) {

    /**
     * The condition that K3s on the etcd leader's node writes for each member, at intervals of 15 s to 5 min. It
     * cannot be written without a quorum. It describes the membership, not whether the member is alive.
     *
     * @param status {@code True} or {@code False}
     * @param reason such as {@code MemberNotLearner}
     * @param heard when the condition was last written
     */
    public record Voter(
            String status, String reason, @Nullable Instant heard) {}
}
