package muster.kubernetes.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import muster.engine.run.monitor.ClusterStatus;
import org.jspecify.annotations.Nullable;

/**
 * The status of a site. Ages are computed with the API server's clock, in seconds.
 *
 * @param site the name of the site
 * @param context the kubeconfig's context
 * @param server the URL of the API server that responded; null if none did
 * @param version the version of that server; null if none responded
 * @param summary the state in a few words
 * @param datastore the datastore, and which drills it permits
 * @param tolerance a description of the failures that the cluster tolerates
 * @param nodes one row for each node
 * @param leases one row for each lease of the control plane
 * @param etcd the status of each etcd member; null if they could not be queried, or if there are none
 * @param findings the problems
 * @param warnings what will be a problem in more than a day; it does not change the exit code
 * @param notChecked what could not be checked, and why
 * @param notExamined what this kind of look does not see; it does not change the exit code
 * @param next suggested commands; empty if there is nothing to do
 */
public record SiteStatus(
        String site,
        String context,
        @Nullable String server,
        @Nullable String version,
        String summary,
        Datastore datastore,
        String tolerance,
        List<NodeRow> nodes,
        List<LeaseRow> leases,
        @Nullable ClusterStatus etcd,
        List<String> findings,
        List<String> warnings,
        @JsonProperty("unseen") List<String> notChecked,
        List<String> notExamined,
        List<String> next) {

    public SiteStatus {
        nodes = List.copyOf(nodes);
        leases = List.copyOf(leases);
        findings = List.copyOf(findings);
        warnings = List.copyOf(warnings);
        notChecked = List.copyOf(notChecked);
        notExamined = List.copyOf(notExamined);
        next = List.copyOf(next);
    }

    /**
     * The status of one node.
     *
     * @param node the node's name
     * @param server true if it runs the control plane or etcd
     * @param ready the status of its condition {@code Ready}; null if the API server did not report it
     * @param heartbeatSeconds the time since its kubelet last renewed its lease; null if unknown
     * @param version the version of its kubelet
     * @param unit the systemd state of {@code k3s.service}; null if not queried
     * @param restarts how often systemd has restarted that unit automatically; null if not queried
     * @param member the name of its etcd member; null if it has none
     * @param endpoint the address at which that member was queried; null if it was not
     * @param voter the condition {@code EtcdIsVoter}, which describes the membership and not whether the member is
     *     alive; null if there is none
     */
    public record NodeRow(
            String node,
            boolean server,
            @Nullable String ready,
            @Nullable Long heartbeatSeconds,
            @Nullable String version,
            @Nullable String unit,
            @Nullable Long restarts,
            @Nullable String member,
            @Nullable String endpoint,
            @Nullable VoterRow voter) {}

    /**
     * The condition {@code EtcdIsVoter}.
     *
     * @param status {@code True} or {@code False}
     * @param reason the reason of the condition
     * @param ageSeconds the time since the condition was written; null if unknown
     */
    public record VoterRow(
            String status, String reason, @Nullable Long ageSeconds) {}

    /**
     * The status of one lease.
     *
     * @param lease the name of the lease
     * @param holder the identity of its holder; null if there is none
     * @param node the node that the holder's identity names; null if there is none
     * @param renewedSeconds the time since the lease was last renewed
     * @param heldSeconds the time since the holder acquired the lease
     * @param transitions how often the lease changed its holder
     * @param expired true if the holder did not renew it in time
     */
    public record LeaseRow(
            String lease,
            @Nullable String holder,
            @Nullable String node,
            @Nullable Long renewedSeconds,
            @Nullable Long heldSeconds,
            int transitions,
            boolean expired) {}

    /** Returns whether neither an API server nor a node responded. */
    public boolean unreachable() {
        return server == null && etcd == null && nodes.stream().allMatch(row -> row.unit() == null);
    }

    /**
     * Returns the exit code: 0 if healthy, 1 if there are problems, 2 if there are none but some checks were not
     * possible, 3 if nothing responded.
     */
    public int exit() {
        if (unreachable()) {
            return 3;
        }
        int members = etcd == null ? 0 : etcd.exit();
        if (server == null || !findings.isEmpty() || members == 1 || members == 3) {
            return 1;
        }
        return notChecked.isEmpty() && members == 0 ? 0 : 2;
    }
}
