package muster.sites.registry;

import java.util.List;
import muster.engine.application.ProbeSettings;
import muster.engine.json.FormatVersion;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of one site.
 *
 * @param name the site's name
 * @param kubeconfig the absolute path of the kubeconfig file; null for plain hosts
 * @param context the context in that file; null for plain hosts
 * @param ssh the absolute path of the configuration for {@code ssh -F}; null if there is no SSH access to the nodes
 * @param agent true if the node agent provides the access to the nodes; null, as in a file of an earlier version, if it does not
 * @param allowance the allowed faults; null if drills are forbidden
 * @param hosts the hosts; null for a K3s cluster
 * @param probes those that run beside every drill, without any secret; null if there are none
 */
@FormatVersion(1)
public record SiteEntry(
        String name,
        @Nullable String kubeconfig,
        @Nullable String context,
        @Nullable String ssh,
        @Nullable Boolean agent,
        @Nullable Allowance allowance,
        @Nullable PlainHosts hosts,
        @Nullable List<ProbeSettings> probes) {

    /** Creates a site without probes. */
    public SiteEntry(
            String name,
            @Nullable String kubeconfig,
            @Nullable String context,
            @Nullable String ssh,
            @Nullable Boolean agent,
            @Nullable Allowance allowance,
            @Nullable PlainHosts hosts) {
        this(name, kubeconfig, context, ssh, agent, allowance, hosts, null);
    }

    /**
     * The limits for drills.
     *
     * @param nodes the names of the allowed nodes; empty for all
     * @param faults the IDs of the allowed faults, as in a drill; empty for all
     * @param hours the allowed time of day, such as {@code 09:00-17:00}; null for always
     * @param zone the time zone of {@code hours}; null if there is no limit
     */
    public record Allowance(
            List<String> nodes,
            List<String> faults,
            @Nullable String hours,
            @Nullable String zone) {

        public Allowance {
            nodes = List.copyOf(nodes);
            faults = List.copyOf(faults);
        }

        /** Describes the limits on one line. */
        public String describe() {
            return "%s, %s, %s"
                    .formatted(
                            nodes.isEmpty() ? "every node" : "nodes " + String.join(" ", nodes),
                            faults.isEmpty() ? "every fault" : "faults " + String.join(" ", faults),
                            hours == null ? "at any hour" : "%s (%s)".formatted(hours, zone));
        }
    }

    /** Returns the kind of access to the nodes: {@code ssh}, {@code agent} or {@code no}. */
    public String accessKind() {
        if (ssh != null) {
            return "ssh";
        }
        return Boolean.TRUE.equals(agent) ? "agent" : "no";
    }

    /** Returns a copy with other limits for drills. */
    public SiteEntry with(@Nullable Allowance other) {
        return new SiteEntry(name, kubeconfig, context, ssh, agent, other, hosts, probes);
    }

    public List<ProbeSettings> keptProbes() {
        return probes == null ? List.of() : probes;
    }

    /** Returns a copy with other probes. */
    public SiteEntry keeping(List<ProbeSettings> others) {
        return new SiteEntry(name, kubeconfig, context, ssh, agent, allowance, hosts, others.isEmpty() ? null : others);
    }
}
