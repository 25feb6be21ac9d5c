package muster.etcd;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import muster.engine.command.Suggestion;
import muster.engine.history.StatusSample;
import org.jspecify.annotations.Nullable;

/** Derives the problems of a cluster from its members' answers. Performs no I/O. */
final class EtcdDiagnosis {

    private static final String FULL = "NOSPACE";
    private static final String CORRUPT = "CORRUPT";

    private final Membership membership;
    private final RaftView raft;
    private final EtcdCommands commands;
    private final MemberNames names;
    private final List<EtcdFinding> findings = new ArrayList<>();

    private EtcdDiagnosis(Membership membership, RaftView raft, EtcdCommands commands, MemberNames names) {
        this.membership = membership;
        this.raft = raft;
        this.commands = commands;
        this.names = names;
    }

    /** Returns the findings, the most severe first. */
    static List<EtcdFinding> of(Membership membership, RaftView raft, EtcdCommands commands, MemberNames names) {
        EtcdDiagnosis diagnosis = new EtcdDiagnosis(membership, raft, commands, names);
        membership.members().forEach(diagnosis::member);
        membership.strays().forEach(diagnosis::stray);
        diagnosis.alarms();
        diagnosis.data();
        diagnosis.twoClusters();
        diagnosis.majority();
        diagnosis.findings.sort(Comparator.comparing(EtcdFinding::kind));
        return List.copyOf(diagnosis.findings);
    }

    private void member(MemberView member) {
        EtcdMemberStatus status = member.status();
        MemberAnswer answer = member.answer();
        if (status != null) {
            answering(member, status);
            return;
        }
        if (member.answers()) {
            // It refuses this user its status. The remark on the whole cluster says so.
            return;
        }
        if (member.foreign()) {
            add(
                    EtcdFinding.Kind.OTHER_CLUSTER,
                    "%s belongs to another cluster (%s), not to this one. Stop it, move its data directory away, and replace the member"
                            .formatted(member.name(), cluster(Objects.requireNonNull(answer))),
                    raft.serving()
                            ? remove(member)
                            : Suggestion.of(
                                    "stop etcd at %s, and start the members that have the data of this cluster",
                                    member.address()));
        } else if (!member.started()) {
            add(
                    EtcdFinding.Kind.NEVER_STARTED,
                    "a member was added at %s and never started%s"
                            .formatted(
                                    String.join(", ", member.entry().peers()),
                                    member.votes() ? "; it counts as a voter" : "; it is a learner and has no vote"),
                    raft.serving() ? remove(member) : join(member));
        } else if (answer != null && answer.reply() instanceof StatusReply.Failed failed) {
            String why = EtcdStatusText.why(failed.why());
            Suggestion next = switch (failed.why()) {
                case StatusSample.ConnectionRefused _
                when why.startsWith(ConnectionErrors.UNKNOWN_HOST) -> Suggestion.of("correct the name of the host");
                case StatusSample.ConnectionRefused _, StatusSample.TimedOut _ ->
                    commands.start(member.name(), member.address());
                case StatusSample.InvalidResponse _, StatusSample.MemberState _ -> null;
            };
            add(EtcdFinding.Kind.MEMBER_DOWN, "%s: %s".formatted(member.name(), why), next);
        }
    }

    private void answering(MemberView member, EtcdMemberStatus status) {
        if (!member.votes() && (status.leader() != 0 || raft.leaderId() == 0)) {
            add(EtcdFinding.Kind.LEARNER, "%s is a learner and has no vote yet".formatted(member.name()), null);
            return;
        }
        if (raft.followers().contains(member)) {
            return;
        }
        MemberView leader = raft.leader();
        long behind =
                leader == null ? 0 : Objects.requireNonNull(leader.status()).index() - status.index();
        if (behind > RaftView.CATCHING_UP) {
            add(
                    EtcdFinding.Kind.CATCHING_UP,
                    "%s is %d entries behind the leader and cannot acknowledge new writes yet"
                            .formatted(member.name(), behind),
                    Suggestion.of("wait, then check again: muster status"));
        } else if (raft.leaderId() != 0) {
            add(
                    EtcdFinding.Kind.NO_LEADER,
                    "%s answers clients and %s: it may not reach its peers"
                            .formatted(
                                    member.name(),
                                    status.leader() == 0
                                            ? "has no leader"
                                            : "follows %s in term %d"
                                                    .formatted(names.of(status.leader()), status.term())),
                    commands.connect(String.join(", ", member.entry().peers())));
        }
    }

    private void stray(Membership.UnassignedAnswer unassigned) {
        MemberAnswer answer = unassigned.answer();
        String name = answer.asked().name();
        switch (unassigned.reason()) {
            case SAME_MEMBER ->
                add(EtcdFinding.Kind.SAME_MEMBER, "%s and %s are one member".formatted(counted(answer), name), null);
            case OTHER_CLUSTER ->
                add(
                        EtcdFinding.Kind.OTHER_CLUSTER,
                        "%s belongs to another cluster (%s), not to this one".formatted(name, cluster(answer)),
                        Suggestion.of("query each cluster separately: muster status --endpoints %s", url(answer)));
            case NOT_LISTED -> notListed(answer);
            case UNKNOWN_ADDRESS ->
                add(
                        EtcdFinding.Kind.UNKNOWN_ADDRESS,
                        "%s does not answer, and no member has this address. To let it join again, move its data directory away and add it as a learner"
                                .formatted(name),
                        etcdctl(
                                "member",
                                "add",
                                EtcdAddress.of(answer.asked().client()).host(),
                                "--learner",
                                "--peer-urls=" + peerUrl(answer)));
        }
    }

    /** Returns the peer URL for a new member: the scheme and the port are those of the others. */
    private String peerUrl(MemberAnswer answer) {
        String like = membership.members().stream()
                .flatMap(member -> member.entry().peers().stream())
                .findFirst()
                .orElse("http://host:2380");
        String host = EtcdAddress.of(answer.asked().client()).host();
        return like.replaceFirst(
                "//.*:",
                Matcher.quoteReplacement(
                        "//%s:".formatted(host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host)));
    }

    /** A member with entries that the cluster lacks was not removed: the cluster was reset, or started empty after a loss of data. */
    private void notListed(MemberAnswer answer) {
        String name = answer.asked().name();
        EtcdMemberStatus status = answer.status();
        Optional<MemberView> newest = membership.members().stream()
                .filter(member -> member.status() != null)
                .max(Comparator.comparingLong(EtcdDiagnosis::applied));
        long more = status == null || newest.isEmpty() ? 0 : status.applied() - applied(newest.get());
        if (more > 0) {
            add(
                    EtcdFinding.Kind.TWO_CLUSTERS,
                    "%s does not know %s, which has %d more entries: either %s lost its data and started a new cluster, or it was reset"
                            .formatted(
                                    newest.get().name(),
                                    name,
                                    more,
                                    newest.get().name()),
                    Suggestion.of(
                            "decide which data to keep, and stop etcd at the other: %s or %s",
                            newest.get().address(), url(answer)));
        } else {
            add(
                    EtcdFinding.Kind.REMOVED,
                    "%s answers, and the cluster has removed it".formatted(name),
                    Suggestion.of(
                            "stop etcd at %s, and move its data directory away before it joins again", url(answer)));
        }
    }

    private static long applied(MemberView member) {
        return Objects.requireNonNull(member.status()).applied();
    }

    private void alarms() {
        Map<String, List<String>> raised = new LinkedHashMap<>();
        for (MemberView member : membership.members()) {
            EtcdMemberStatus status = member.status();
            if (status != null) {
                status.alarms(names)
                        .forEach(alarm -> raised.computeIfAbsent(alarm, missing -> new ArrayList<>())
                                .add(member.name()));
            }
        }
        raised.forEach((alarm, members) -> {
            if (alarm.equals(FULL)) {
                add(
                        EtcdFinding.Kind.DATABASE_FULL,
                        "etcd accepts no writes until its database has space again (alarm NOSPACE)",
                        freeSpace());
            } else if (alarm.startsWith(CORRUPT)) {
                add(
                        EtcdFinding.Kind.CORRUPT,
                        "%s, as %s reports. Stop that member, empty its data directory, and replace it"
                                .formatted(alarm, String.join(", ", members)),
                        membership.members().stream()
                                .filter(member -> alarm.endsWith(" " + member.name()))
                                .findFirst()
                                .map(this::remove)
                                .orElse(null));
            } else {
                add(EtcdFinding.Kind.ERROR, "%s: %s".formatted(String.join(", ", members), alarm), null);
            }
        });
    }

    /** Compares the revisions of members that have applied the same entries. These determine the data completely. */
    private void data() {
        Map<Long, Map<Long, List<String>>> revisions = new TreeMap<>();
        for (MemberView member : membership.members()) {
            EtcdMemberStatus status = member.status();
            if (status != null && Objects.requireNonNull(member.answer()).settled()) {
                revisions
                        .computeIfAbsent(status.applied(), missing -> new TreeMap<>())
                        .computeIfAbsent(status.revision(), missing -> new ArrayList<>())
                        .add(member.name());
            }
        }
        revisions.forEach((applied, found) -> {
            if (found.size() > 1) {
                add(
                        EtcdFinding.Kind.DIFFERENT_DATA,
                        "after raft entry %d, %s: their data differs"
                                .formatted(
                                        applied,
                                        found.entrySet().stream()
                                                .map(each -> "%s %s revision %d"
                                                        .formatted(
                                                                String.join(", ", each.getValue()),
                                                                each.getValue().size() == 1 ? "has" : "have",
                                                                each.getKey()))
                                                .collect(Collectors.joining(" and "))),
                        replace(found.values()));
            }
        });
    }

    /** Suggests to remove a member whose data no other member has. If there is none, a person must choose. */
    private Suggestion replace(Collection<List<String>> groups) {
        int most = groups.stream().mapToInt(List::size).max().orElse(0);
        return groups.stream()
                .filter(group -> group.size() == 1 && most > 1)
                .flatMap(group -> membership.members().stream()
                        .filter(member -> member.name().equals(group.getFirst())))
                .findFirst()
                .map(this::remove)
                .orElseGet(() -> Suggestion.of("decide which data to keep, and replace the other members"));
    }

    /** After {@code --force-new-cluster}, the other members can go on as a cluster of their own with the same id. */
    private void twoClusters() {
        List<MemberAnswer> serving = new ArrayList<>();
        membership.members().stream()
                .filter(member -> member.status() != null)
                .map(member -> Objects.requireNonNull(member.answer()))
                .filter(MemberAnswer::serves)
                .forEach(serving::add);
        membership.strays().stream()
                .filter(unassigned -> unassigned.reason() == Membership.Reason.NOT_LISTED)
                .map(Membership.UnassignedAnswer::answer)
                .filter(MemberAnswer::serves)
                .forEach(serving::add);
        for (MemberAnswer one : serving) {
            for (MemberAnswer other : serving) {
                if (!one.list().isEmpty() && !one.list().has(other.id())) {
                    add(
                            EtcdFinding.Kind.TWO_CLUSTERS,
                            "%s serves without %s, which serves too: each misses the writes of the other"
                                    .formatted(one.asked().name(), other.asked().name()),
                            Suggestion.of(
                                    "decide which data to keep, and stop etcd at the other: %s or %s",
                                    url(one), url(other)));
                    return;
                }
            }
        }
    }

    private void majority() {
        if (raft.serving()) {
            boolean denied = membership.members().stream()
                    .map(MemberView::answer)
                    .filter(Objects::nonNull)
                    .noneMatch(MemberAnswer::serves);
            if (denied) {
                add(EtcdFinding.Kind.READS_DENIED, "authentication is on, and etcd does not let this user read", null);
            }
            return;
        }
        if (membership.members().stream().noneMatch(MemberView::answers)) {
            return;
        }
        boolean lost = raft.lost(membership.members());
        add(
                lost ? EtcdFinding.Kind.NO_QUORUM : EtcdFinding.Kind.NOT_SERVING,
                lost
                        ? "writes have stopped: %d of %d voters must follow one leader, and %d do"
                                .formatted(
                                        raft.quorum().needed(),
                                        raft.quorum().voters(),
                                        raft.followers().size())
                        : "no member served a linearizable read",
                null);
    }

    private Suggestion remove(MemberView member) {
        return etcdctl("member", "remove", member.entry().id());
    }

    /** Without a majority, a member that was never started cannot be removed: it must start. */
    private Suggestion join(MemberView member) {
        String peers = membership.members().stream()
                .filter(MemberView::started)
                .map(each -> each.entry().name() + "="
                        + String.join(",", each.entry().peers()))
                .collect(Collectors.joining(","));
        String own = String.join(",", member.entry().peers());
        return Suggestion.of(
                "start etcd there, with its client URLs: etcd --name new --listen-peer-urls %s --initial-advertise-peer-urls %s --initial-cluster %s --initial-cluster-state existing",
                own, own, "%s,new=%s".formatted(peers, own));
    }

    private Suggestion freeSpace() {
        long revision = membership.members().stream()
                .map(MemberView::status)
                .filter(Objects::nonNull)
                .mapToLong(EtcdMemberStatus::revision)
                .min()
                .orElse(0);
        return commands.etcdctl(
                answering(),
                List.of(List.of("compact", String.valueOf(revision)), List.of("defrag"), List.of("alarm", "disarm")));
    }

    private Suggestion etcdctl(String... words) {
        return commands.etcdctl(answering(), List.of(List.of(words)));
    }

    private List<String> answering() {
        return membership.members().stream()
                .filter(member -> member.answers() && member.votes())
                .map(MemberView::address)
                .toList();
    }

    /** Returns the name under which the member of an answer is counted. */
    private String counted(MemberAnswer answer) {
        String id = answer.id();
        return membership.members().stream()
                .filter(member -> member.entry().id().equals(id))
                .map(MemberView::name)
                .findFirst()
                .orElse(id);
    }

    private static String cluster(MemberAnswer answer) {
        return Long.toHexString(answer.cluster());
    }

    private static String url(MemberAnswer answer) {
        return answer.asked().client().toString();
    }

    private void add(EtcdFinding.Kind kind, String message, @Nullable Suggestion next) {
        findings.add(new EtcdFinding(kind, message, next));
    }
}
