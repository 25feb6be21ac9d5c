package muster.kubernetes.doctor;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import muster.engine.run.monitor.ClusterStatus;
import muster.kubernetes.Permission;
import muster.kubernetes.status.ListedMember;
import muster.kubernetes.status.SiteSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * The collected data about a site, before the checks.
 *
 * @param snapshot the state that the API and the servers report
 * @param access the kind of access to the nodes; null if there is none
 * @param etcd the status of each etcd member; null if etcd was not queried
 * @param listed the members in etcd's member list; empty if it is unknown
 * @param checkups the checkups by node name
 * @param failures why the checkup of a node failed, by node name
 * @param granted whether each permission is granted; empty if no API server responded
 * @param namespace why the namespace for the workload cannot be used; null if it can be used, or if this is unknown
 * @param snapshotListing the etcd snapshots that K3s lists
 */
public record SiteExamination(
        SiteSnapshot snapshot,
        @Nullable String access,
        @Nullable ClusterStatus etcd,
        List<ListedMember> listed,
        Map<String, NodeCheckup> checkups,
        Map<String, String> failures,
        Map<Permission, Boolean> granted,
        @Nullable String namespace,
        SnapshotListing snapshotListing) {

    /** Copies the collections and sorts the maps with node names. */
    public SiteExamination {
        listed = List.copyOf(listed);
        checkups = new TreeMap<>(checkups);
        failures = new TreeMap<>(failures);
        granted = new LinkedHashMap<>(granted);
    }
}
