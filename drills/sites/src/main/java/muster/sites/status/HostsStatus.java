package muster.sites.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import muster.engine.run.monitor.ClusterStatus;
import muster.postgres.status.PostgresStatus;
import org.jspecify.annotations.Nullable;

/**
 * The status of a site with plain hosts.
 *
 * @param site the site's name
 * @param units the state of the systemd units on each host; empty if there is no access to the hosts
 * @param etcd the status of the etcd members; null if there are none
 * @param postgres the status of the PostgreSQL servers; null if there are none, or if they could not be queried
 * @param sharedNodes describes the members and servers that share a node
 * @param findings the problems that the stores' own status does not include
 * @param notChecked what could not be checked, and why
 * @param next the commands to run next; empty if the site is healthy
 */
public record HostsStatus(
        String site,
        List<UnitRow> units,
        @Nullable ClusterStatus etcd,
        @Nullable PostgresStatus postgres,
        @JsonProperty("fates") List<String> sharedNodes,
        List<String> findings,
        @JsonProperty("unseen") List<String> notChecked,
        List<String> next) {

    public HostsStatus {
        units = List.copyOf(units);
        sharedNodes = List.copyOf(sharedNodes);
        findings = List.copyOf(findings);
        notChecked = List.copyOf(notChecked);
        next = List.copyOf(next);
    }

    /**
     * One systemd unit on one host.
     *
     * @param host the host's name for SSH
     * @param unit the unit's name without {@code .service}
     * @param state the state that systemd reports
     * @param pid the main process; null if there is none
     * @param restarts how often systemd restarted the unit
     */
    public record UnitRow(
            String host,
            String unit,
            String state,
            @Nullable Long pid,
            long restarts) {}

    /**
     * Returns the exit code: 0 healthy, 1 degraded or worse, 2 healthy except for parts that could not be checked, 3 if nothing answers.
     */
    public int exit() {
        int own = findings.isEmpty() ? (notChecked.isEmpty() ? 0 : 2) : 1;
        return StoreStatuses.worse(new StoreStatuses(etcd, postgres).exit(), own);
    }
}
