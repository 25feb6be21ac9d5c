package muster.kubernetes.status;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import muster.engine.check.Quantities;
import muster.engine.command.Suggestion;
import muster.engine.member.Quorum;
import muster.engine.run.monitor.ClusterStatus;
import muster.kubernetes.ClusterFacts;
import muster.kubernetes.LeaseFacts;
import muster.kubernetes.NodeFacts;
import org.jspecify.annotations.Nullable;

/** Derives the status of a site from a snapshot. Performs no I/O. */
public final class SiteDiagnosis {

    /**
     * Smaller clock differences are not reported: the API server's time has a resolution of one second, and the
     * network adds a delay.
     */
    private static final long CLOCK_SECONDS = 3;

    private final SiteSnapshot snapshot;
    private final @Nullable ClusterFacts api;
    private final @Nullable ClusterStatus etcd;
    private final List<ListedMember> listed;
    private final Map<String, String> endpoints;
    private final Map<String, NodeFacts> facts = new HashMap<>();
    private final List<String> findings = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> unseen = new ArrayList<>();
    private final List<String> next = new ArrayList<>();

    private SiteDiagnosis(SiteSnapshot snapshot, @Nullable ClusterStatus etcd, List<ListedMember> listed) {
        this.snapshot = snapshot;
        this.api = snapshot.api();
        this.etcd = etcd;
        this.listed = listed;
        this.endpoints = new HashMap<>();
        if (etcd != null) {
            etcd.members().forEach(row -> endpoints.put(row.member(), row.endpoint()));
        }
        if (api != null) {
            api.nodes().forEach(node -> facts.put(node.name(), node));
        }
    }

    /**
     * Returns the status.
     *
     * @param etcd the status of each etcd member, by node name; null if etcd was not queried
     * @param listed the members in etcd's member list; empty if it is unknown
     */
    public static SiteStatus of(SiteSnapshot snapshot, @Nullable ClusterStatus etcd, List<ListedMember> listed) {
        return new SiteDiagnosis(snapshot, etcd, listed).status();
    }

    private SiteStatus status() {
        Datastore datastore = Datastore.of(facts.values(), snapshot.surveys().values());
        List<SiteStatus.NodeRow> nodes =
                snapshot.nodes().stream().map(this::row).toList();
        List<SiteStatus.LeaseRow> leases =
                api == null ? List.of() : api.leases().stream().map(this::row).toList();
        checkApi();
        checkNodeAccess(datastore);
        checkMembers();
        checkQuorum();
        SiteCertificates certificates = new SiteCertificates(snapshot, api == null ? Instant.now() : api.now());
        for (SiteCertificates.Ending ending : certificates.ending()) {
            (ending.urgent() ? findings : warnings).add(ending.message());
            next.add(ending.next().text());
        }
        List<String> notExamined = new ArrayList<>(certificates.notExamined());
        if (etcd == null) {
            notExamined.add("free space");
        }
        notExamined.add("backups");
        String summary = summary(nodes);
        return new SiteStatus(
                snapshot.site(),
                snapshot.context(),
                api == null ? null : api.server().toString(),
                api == null ? null : api.version(),
                summary,
                datastore,
                tolerance(datastore),
                nodes,
                leases,
                etcd,
                findings,
                warnings,
                unseen,
                notExamined,
                next.stream().distinct().toList());
    }

    private SiteStatus.NodeRow row(KnownNode node) {
        NodeFacts nodeFacts = facts.get(node.name());
        NodeSurvey survey = snapshot.surveys().get(node.name());
        @Nullable Long heartbeat = nodeFacts == null ? null : age(nodeFacts.heartbeat());
        if (nodeFacts != null && !"True".equals(nodeFacts.ready())) {
            findings.add("%s is not ready: %s%s"
                    .formatted(
                            node.name(),
                            nodeFacts.readyWhy() == null ? "no reason is given" : nodeFacts.readyWhy(),
                            heartbeat == null ? "" : ", last kubelet heartbeat %d s ago".formatted(heartbeat)));
        }
        if (survey != null && !survey.unit().equals("active")) {
            findings.add("%s: k3s.service is %s".formatted(node.name(), survey.unit()));
            next.add("ssh %s journalctl -u k3s -n 50".formatted(node.name()));
        }
        NodeFacts.Voter voter = nodeFacts == null ? null : nodeFacts.voter();
        if (voter != null && !voter.status().equals("True")) {
            findings.add("%s: its etcd member has no vote: %s".formatted(node.name(), voter.reason()));
        }
        return new SiteStatus.NodeRow(
                node.name(),
                node.server(),
                nodeFacts == null ? null : nodeFacts.ready(),
                heartbeat,
                nodeFacts == null ? null : nodeFacts.version(),
                survey == null ? null : survey.unit(),
                survey == null ? null : Long.valueOf(survey.restarts()),
                snapshot.member(node),
                endpoints.get(node.name()),
                voter == null ? null : new SiteStatus.VoterRow(voter.status(), voter.reason(), age(voter.heard())));
    }

    private SiteStatus.LeaseRow row(LeaseFacts lease) {
        @Nullable Long renewed = age(lease.renewed());
        boolean expired = lease.holder() != null
                && renewed != null
                && lease.durationSeconds() != null
                && renewed > lease.durationSeconds();
        // An API server that has stopped leaves its lease behind. Kubernetes deletes it an hour later.
        if (expired && !lease.name().startsWith("apiserver-")) {
            findings.add("%s: %s let its lease expire, renewed %d s ago, valid for %d s"
                    .formatted(lease.name(), lease.holder(), renewed, lease.durationSeconds()));
        }
        return new SiteStatus.LeaseRow(
                lease.name(),
                lease.holder(),
                node(lease.holder()),
                renewed,
                age(lease.acquired()),
                lease.transitions(),
                expired);
    }

    /**
     * The identity of a holder consists of its host name, an underscore and a unique suffix (client-go,
     * leaderelection).
     */
    private static @Nullable String node(@Nullable String holder) {
        if (holder == null) {
            return null;
        }
        int end = holder.indexOf('_');
        return end < 0 ? holder : holder.substring(0, end);
    }

    private void checkApi() {
        if (api == null) {
            findings.add(snapshot.apiDescription());
            Suggestion address = snapshot.access().addressAdvice();
            if (address != null) {
                next.add(address.text());
            }
            unseen.add("readiness, heartbeats, leases and EtcdIsVoter: no API server answers");
            return;
        }
        if (!snapshot.apiDescription().isEmpty()) {
            findings.add(snapshot.apiDescription());
        }
        unseen.addAll(api.notChecked());
        unseen.addAll(api.malformed());
        if (Math.abs(api.aheadSeconds()) > CLOCK_SECONDS) {
            findings.add("the API server's clock is %d s %s ours; ages use its clock"
                    .formatted(Math.abs(api.aheadSeconds()), api.aheadSeconds() > 0 ? "ahead of" : "behind"));
        }
    }

    private void checkNodeAccess(Datastore datastore) {
        snapshot.failures().forEach((node, why) -> unseen.add(why.startsWith(node) ? why : node + ": " + why));
        boolean members = datastore.kind() == Datastore.Kind.EMBEDDED_ETCD;
        if (!snapshot.hasNodeAccess()) {
            unseen.add(
                    members
                            ? "etcd members: they require a client certificate from the servers, and no node access is configured (--ssh, --agent)"
                            : "the servers' own files: no node access is configured (--ssh, --agent)");
            return;
        }
        if (members && etcd == null) {
            unseen.add("etcd members: no server has a client certificate that can be read and is valid");
        }
        if (snapshot.nodes().isEmpty()) {
            unseen.add(
                    "the servers: their names are not known; without quorum: muster recover etcd --servers N1,N2,N3");
        }
    }

    private void checkMembers() {
        List<String> annotated = snapshot.nodes().stream()
                .map(snapshot::member)
                .filter(name -> name != null)
                .map(String::valueOf)
                .toList();
        List<String> names = listed.stream().map(ListedMember::name).toList();
        for (ListedMember member : listed) {
            // Without the API, a node that was not reached is not known to have no member.
            if (api != null
                    && !annotated.contains(member.name())
                    && !member.name().isEmpty()) {
                findings.add("etcd has a member %s that belongs to no node".formatted(member.name()));
            }
        }
        if (!names.isEmpty()) {
            for (String name : annotated) {
                if (!names.contains(name)) {
                    findings.add("a node reports the member %s, which etcd does not have".formatted(name));
                }
            }
        }
        long voters = listed.stream().filter(member -> !member.learner()).count();
        if (voters > 1 && voters % 2 == 0) {
            findings.add("%d voters tolerate no more losses than %d would".formatted(voters, voters - 1));
        }
    }

    /** The status of etcd suggests to start the servers. This step is for servers that have lost their data. */
    private void checkQuorum() {
        if (etcd == null || etcd.quorum().held()) {
            return;
        }
        String servers = snapshot.nodes().stream()
                .filter(KnownNode::server)
                .map(KnownNode::name)
                .collect(Collectors.joining(","));
        next.add(Suggestion.of(
                        "if too few servers can start: muster recover etcd --servers %s --ssh CONFIG --dry-run",
                        servers)
                .text());
    }

    private String summary(List<SiteStatus.NodeRow> nodes) {
        if (etcd != null) {
            if (api == null) {
                return etcd.quorumLost() ? "NO QUORUM, no API" : "no API server answers";
            }
            return etcd.exit() == 0 && !findings.isEmpty()
                    ? Quantities.count(findings.size(), "problem") + ", none in etcd"
                    : etcd.summary();
        }
        if (api == null) {
            return "no API server answers";
        }
        long ready = nodes.stream().filter(row -> "True".equals(row.ready())).count();
        return "%d of %d nodes ready".formatted(ready, nodes.size());
    }

    private String tolerance(Datastore datastore) {
        return switch (datastore.kind()) {
            case EMBEDDED_ETCD -> etcd == null || !etcd.votersKnown() ? labelled() : counted(etcd);
            case SQLITE -> "none: with its only server the API is gone until that server is back";
            case EXTERNAL_POSTGRES, EXTERNAL_MYSQL, EXTERNAL_ETCD, EXTERNAL ->
                "servers: all but one may fail, since they hold no data. The database's fault tolerance is unknown";
            case NOT_ETCD, UNKNOWN -> "not known";
        };
    }

    private String labelled() {
        if (api == null) {
            return "not known: no member list, and no API server answers";
        }
        long voters = facts.values().stream().filter(NodeFacts::etcd).count();
        return "not known: %s the role etcd, and EtcdIsVoter shows membership, not liveness"
                .formatted(voters == 1 ? "1 node has" : voters + " nodes have");
    }

    private static String counted(ClusterStatus etcd) {
        Quorum quorum = etcd.quorum();
        String arithmetic = "%s, %d %s the leader, quorum %d"
                .formatted(
                        Quantities.count(quorum.voters(), "voter"),
                        quorum.reachable(),
                        quorum.reachable() == 1 ? "follows" : "follow",
                        quorum.needed());
        if (!quorum.held() && !etcd.quorumLost()) {
            return arithmetic + ": whether the members that do not answer have a quorum is not known";
        }
        if (!quorum.held()) {
            return arithmetic
                    + ": writes have stopped, and the API with them; running pods continue, and nothing is scheduled";
        }
        if (quorum.tolerates() == 0) {
            return arithmetic + ": no server may fail; the next failure stops the API";
        }
        return "%s: %d more %s may fail; a further failure stops the API, but running pods continue"
                .formatted(arithmetic, quorum.tolerates(), quorum.tolerates() == 1 ? "server" : "servers");
    }

    private @Nullable Long age(@Nullable Instant then) {
        if (then == null || api == null) {
            return null;
        }
        return Math.max(0, Duration.between(then, api.now()).toSeconds());
    }
}
