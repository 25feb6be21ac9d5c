package muster.sites.doctor;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import muster.engine.error.CodedException;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.engine.run.monitor.StatusProbe;
import muster.etcd.EtcdStore;
import muster.etcd.ListedEtcdMember;
import muster.kubernetes.MachineCheck;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.ssh.SshAccess;
import muster.sites.HostCluster;
import muster.sites.HostEndpoints;
import muster.sites.SiteContext;
import muster.sites.registry.PlainHosts;
import muster.sites.registry.SiteEntry;
import muster.sites.status.HostStatusCollector;
import muster.sites.status.HostsStatus;
import org.jspecify.annotations.Nullable;

/**
 * Adds a site with plain hosts. It queries the hosts once, and reads the settings that have no flag from etcd's member list. It injects no
 * faults.
 */
public final class HostRegistration {

    private static final Duration DEADLINE = Duration.ofSeconds(3);

    private final SiteContext context;

    public HostRegistration(SiteContext context) {
        this.context = context;
    }

    /**
     * Queries the hosts and saves the site.
     *
     * @param name the site's name
     * @param named the hosts from the command line
     * @param ssh the SSH configuration; null if there is none
     * @throws UserException if no server answers, or if the cluster has other etcd members than those listed
     */
    public AddedSite add(String name, PlainHosts named, @Nullable Path ssh) throws InterruptedException {
        PlainHosts typed = ssh == null ? named : named.on(machineIds(named, ssh));
        try (NodeAccess access = HostCluster.nodeAccess(context, entry(name, typed, ssh))) {
            HostEndpoints hostEndpoints = new HostEndpoints(access);
            PlainHosts found = typed.with(hostEndpoints.found(typed.etcd()), 0);
            HostRefusal refusal = new HostRefusal(name, found, ssh != null);
            HostsStatus status;
            try (HostStatusCollector collector = new HostStatusCollector(context, entry(name, found, ssh))) {
                refusal.requireUnits(collector.units());
                status = collector.inspect();
            }
            refusal.requireAnswers(status);
            refusal.requireReadable(status);
            SiteEntry entry =
                    entry(name, found.etcd().isEmpty() ? found : withPeers(found, hostEndpoints, refusal), ssh);
            context.registry().put(entry);
            return new AddedSite(entry, notices(found, status));
        }
    }

    /**
     * Returns the machine ID for each host name. Later commands reject any other machine. A host without a working login is omitted here,
     * and reported later.
     */
    private Map<String, String> machineIds(PlainHosts hosts, Path ssh) throws InterruptedException {
        Map<String, String> machineIds = new HashMap<>();
        try (NodeAccess access = new SshAccess(ssh, context.state().connections(), MachineCheck.ANY)) {
            for (String node : hosts.nodes()) {
                try {
                    String machineId = access.machine(node).machineId();
                    if (machineId != null) {
                        machineIds.put(node, machineId);
                    }
                } catch (CodedException _) {
                    // The following status query reports the reason.
                }
            }
        }
        return machineIds;
    }

    private static List<String> notices(PlainHosts hosts, HostsStatus status) {
        List<String> notices = new ArrayList<>();
        if (!hosts.tunnelled().isEmpty()) {
            notices.add(
                    "%s: etcd listens on localhost only, so Muster connects through an SSH tunnel. The tunnel adds latency and hides refused connections"
                            .formatted(hosts.tunnelled().stream()
                                    .map(PlainHosts.Server::node)
                                    .collect(Collectors.joining(", "))));
        }
        notices.addAll(status.findings());
        status.notChecked().forEach(unseen -> notices.add("not seen: " + unseen));
        return notices;
    }

    private static SiteEntry entry(String name, PlainHosts hosts, @Nullable Path ssh) {
        return new SiteEntry(name, null, null, ssh == null ? null : ssh.toString(), false, null, hosts);
    }

    private static PlainHosts withPeers(PlainHosts hosts, HostEndpoints hostEndpoints, HostRefusal refusal)
            throws InterruptedException {
        List<Member> members = hostEndpoints.members(hosts.etcd(), _ -> true);
        try (EtcdStore store = new EtcdStore(members, HostCluster.access(hosts))) {
            List<String> identities = identities(store, members);
            for (int i = 0; i < members.size(); i++) {
                List<ListedEtcdMember> listed =
                        store.list(members.get(i), DEADLINE).listed();
                if (!listed.isEmpty()) {
                    refusal.requireAll(hosts.etcd().get(i).url(), listed, identities);
                    return hosts.with(hosts.etcd(), refusal.requirePeerPort(listed));
                }
            }
        }
        throw refusal.noList();
    }

    /** Returns the ID that each member reports; empty for members that do not answer. */
    private static List<String> identities(EtcdStore store, List<Member> members) throws InterruptedException {
        return StatusProbe.pollAll(store, members, System.nanoTime(), DEADLINE).statusSamples().stream()
                .map(sample -> sample.state() == null
                        ? ""
                        : Objects.requireNonNull(sample.state()).id())
                .toList();
    }
}
