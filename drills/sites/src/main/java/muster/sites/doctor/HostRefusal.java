package muster.sites.doctor;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.run.monitor.ClusterStatus;
import muster.etcd.ListedEtcdMember;
import muster.postgres.status.PostgresStatus;
import muster.sites.error.SiteError;
import muster.sites.registry.PlainHosts;
import muster.sites.status.HostStatusCollector;
import muster.sites.status.HostsStatus;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether plain hosts can be added as a site, and explains why not.
 *
 * @param name the new site's name
 * @param hosts the hosts from the command line
 * @param hasNodeAccess true if SSH access is configured
 */
record HostRefusal(String name, PlainHosts hosts, boolean hasNodeAccess) {

    private static final String REFUSED = "Connection refused";

    /** The code of the finding that authentication is enabled. */
    private static final String READS_DENIED = "reads-denied";

    /** @throws UserException if a host does not have etcd's systemd unit, or if another process serves etcd's port */
    void requireUnits(HostStatusCollector.Units units) {
        units.surveys().forEach((place, survey) -> {
            String mistaken =
                    place.isFaultTarget() ? survey.findMismatch(place.unit() + ".service", place.port()) : null;
            if (mistaken != null) {
                throw new UserException(
                        SiteError.SITE_NOT_ADDED.with(name, place.host(), mistaken),
                        Suggestion.of(
                                "find the unit's name for --etcd-unit: ssh %s 'systemctl status $(pidof etcd)'",
                                place.host()));
            }
        });
    }

    /** @throws UserException if etcd requires authentication, which Muster does not support */
    void requireReadable(HostsStatus status) {
        ClusterStatus etcd = status.etcd();
        if (etcd != null
                && etcd.findings().stream().anyMatch(finding -> finding.code().equals(READS_DENIED))) {
            throw new UserException(
                    SiteError.SITE_WITH_AUTHENTICATION.with(name),
                    "muster status --endpoints URL,… --user NAME (read-only)");
        }
    }

    /** @throws UserException if no etcd member or no PostgreSQL server answers */
    void requireAnswers(HostsStatus status) {
        ClusterStatus etcd = status.etcd();
        if (etcd != null && etcd.exit() == 3) {
            String why = describeEtcd(etcd);
            if (!hasNodeAccess && why.contains(REFUSED)) {
                throw new UserException(
                        SiteError.NO_MEMBER_ANSWERS.with(name, why),
                        "if they listen on localhost only, add --ssh CONFIG to connect through SSH");
            }
            throw new UserException(
                    SiteError.ETCD_PORTS_CLOSED.with(name, why, closedPorts(status)), etcdctl("endpoint", "status"));
        }
        PostgresStatus postgres = status.postgres();
        if (postgres != null && postgres.exit() == 3) {
            Map<String, List<String>> words = new LinkedHashMap<>();
            postgres.servers()
                    .forEach(row -> words.computeIfAbsent(row.state(), missing -> new ArrayList<>())
                            .add(row.server()));
            throw new UserException(
                    SiteError.NO_POSTGRES_ANSWERS.with(name, grouped(words)),
                    Suggestion.of("psql %s", postgres.servers().getFirst().endpoint()));
        }
    }

    /**
     * Requires that {@code --etcd} lists all members of one cluster, because the predictions depend on the size of the quorum.
     *
     * @param reporter the URL of the member that returned the member list
     * @param listed the member list
     * @param identities the ID that each member reports; empty for members that do not answer
     */
    void requireAll(String reporter, List<ListedEtcdMember> listed, List<String> identities) {
        Map<String, String> known = new HashMap<>();
        for (int i = 0; i < identities.size(); i++) {
            String identity = identities.get(i);
            String url = hosts.etcd().get(i).url();
            if (identity.isEmpty()) {
                continue;
            }
            String other = known.put(identity, url);
            if (other != null) {
                throw UserException.usage(SiteError.SAME_MEMBER_TWICE.with(name, other, url), urls(listed));
            }
            if (listed.stream().noneMatch(each -> each.id().equals(identity))) {
                throw UserException.usage(SiteError.MEMBER_OF_ANOTHER_CLUSTER.with(name, url, reporter), urls(listed));
            }
        }
        if (listed.size() != identities.size()) {
            throw UserException.usage(
                    SiteError.MEMBER_MISSING.with(name, listed.size(), identities.size()), urls(listed));
        }
    }

    /** Requires one peer port for all members, because all hosts get the same packet filter. */
    int requirePeerPort(List<ListedEtcdMember> listed) {
        List<Integer> ports = listed.stream()
                .flatMap(each -> each.peers().stream())
                .map(peer -> URI.create(peer).getPort())
                .distinct()
                .toList();
        if (ports.size() != 1 || ports.getFirst() <= 0) {
            throw new UserException(
                    SiteError.DIFFERENT_PEER_PORTS.with(name, ports), "muster status --endpoints URL,… (read-only)");
        }
        return ports.getFirst();
    }

    UserException noList() {
        return new UserException(SiteError.MEMBERS_UNKNOWN.with(name), etcdctl("member", "list"));
    }

    /** Describes the members' states and prints equal states once. Replaces the names of etcdctl's flags with those of this command. */
    private String describeEtcd(ClusterStatus etcd) {
        Map<String, List<String>> words = new LinkedHashMap<>();
        for (int i = 0; i < etcd.members().size(); i++) {
            String output = etcd.members().get(i).state().replaceAll("--(cacert|cert|key)\\b", "--etcd-$1");
            words.computeIfAbsent(output, missing -> new ArrayList<>())
                    .add(hosts.etcd().get(i).url());
        }
        return grouped(words);
    }

    private static String grouped(Map<String, List<String>> words) {
        return words.entrySet().stream()
                .map(each -> "%s: %s".formatted(String.join(", ", each.getValue()), each.getKey()))
                .collect(Collectors.joining("; "));
    }

    private static String closedPorts(HostsStatus status) {
        return status.notChecked().isEmpty() ? "" : "; " + status.notChecked().getFirst();
    }

    private Suggestion urls(List<ListedEtcdMember> listed) {
        List<String> urls = listed.stream()
                .flatMap(each -> each.clients().stream().limit(1))
                .distinct()
                .toList();
        return urls.size() == listed.size()
                ? Suggestion.of("muster site add %s --etcd %s …", name, String.join(",", urls))
                : etcdctl("member", "list");
    }

    private Suggestion etcdctl(String... question) {
        ShellCommand command = ShellCommand.of(
                "etcdctl",
                "--endpoints",
                hosts.etcd().stream().map(PlainHosts.Server::url).collect(Collectors.joining(",")));
        return Suggestion.of(
                "%s",
                command.with(file("--cacert", hosts.cacert()))
                        .with(file("--cert", hosts.cert()))
                        .with(file("--key", hosts.key()))
                        .with(question));
    }

    private static List<String> file(String flag, @Nullable String path) {
        return path == null ? List.of() : List.of(flag, path);
    }
}
