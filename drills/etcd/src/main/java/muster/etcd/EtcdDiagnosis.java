package muster.etcd;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import muster.engine.cluster.CertificateExpiry;
import muster.engine.command.Advice;
import muster.engine.command.Suggestion;
import muster.engine.member.StatusSample;
import org.jspecify.annotations.Nullable;

/** Derives the problems of a cluster from its members' answers. Performs no I/O. */
final class EtcdDiagnosis {

    private final Membership membership;
    private final RaftView raft;
    private final ProbedMembers probed;
    private final EtcdSteps steps;
    private final MemberNames names;
    private final List<EtcdFinding> findings = new ArrayList<>();

    private EtcdDiagnosis(
            Membership membership, RaftView raft, ProbedMembers probed, EtcdCommands commands, MemberNames names) {
        this.membership = membership;
        this.raft = raft;
        this.probed = probed;
        this.steps = new EtcdSteps(membership, commands);
        this.names = names;
    }

    /** Returns the findings, the most severe first. */
    static List<EtcdFinding> of(
            Membership membership, RaftView raft, ProbedMembers probed, EtcdCommands commands, MemberNames names) {
        EtcdDiagnosis diagnosis = new EtcdDiagnosis(membership, raft, probed, commands, names);
        membership.members().forEach(diagnosis::member);
        membership.strays().forEach(diagnosis::stray);
        diagnosis.findings.addAll(new DataDiagnosis(membership, probed, diagnosis.steps, names).findings());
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
        } else if (member.foreign()) {
            foreign(member, Objects.requireNonNull(answer));
        } else if (!member.started()) {
            neverStarted(member);
        } else if (answer == null && !member.votes()) {
            learner(member, "");
        } else if (answer != null && !member.answers() && answer.reply() instanceof StatusReply.Failed failed) {
            down(member, failed);
        }
    }

    private void foreign(MemberView member, MemberAnswer answer) {
        add(
                EtcdFinding.Kind.OTHER_CLUSTER,
                "%s belongs to another cluster (%s), not to this one: it was started with an empty or another data directory, or another server has its address"
                        .formatted(member.name(), cluster(answer)),
                raft.serving()
                        ? Advice.afterCheck(
                                steps.log(member),
                                "the data that %s had in this cluster is lost".formatted(member.name()),
                                steps.remove(member.entry().id()))
                        : Advice.of(Suggestion.of(
                                "stop etcd at %s, and start the members that have the data of this cluster",
                                member.address())));
    }

    private void neverStarted(MemberView member) {
        String added =
                "a member was added at " + String.join(", ", member.entry().peers());
        String vote = member.votes() ? "it counts as a voter" : "it is a learner and has no vote";
        if (probed.connected(member)) {
            // A member tells its name only after it has received the cluster's data.
            add(EtcdFinding.Kind.NEVER_STARTED, "%s and is still joining; %s".formatted(added, vote), waiting());
        } else if (raft.serving()) {
            Advice remove = Advice.proven(steps.remove(member.entry().id()), "it holds no data");
            add(
                    EtcdFinding.Kind.NEVER_STARTED,
                    "%s and never started; %s. Start it, or remove it: %s".formatted(added, vote, remove.proof()),
                    remove);
        } else {
            add(
                    EtcdFinding.Kind.NEVER_STARTED,
                    "%s and never started; %s".formatted(added, vote),
                    member.votes() ? Advice.of(steps.join(member)) : null);
        }
    }

    private void down(MemberView member, StatusReply.Failed failure) {
        String seen = "%s: %s".formatted(member.name(), EtcdStatusText.why(failure.why()));
        if (failure.why() instanceof StatusSample.InvalidResponse) {
            // The text names what to change.
            add(EtcdFinding.Kind.MEMBER_DOWN, seen, null);
        } else if (failure.cause() == StatusReply.Cause.UNKNOWN_HOST) {
            add(EtcdFinding.Kind.MEMBER_DOWN, seen, Advice.of(Suggestion.of("correct the name of the host")));
        } else if (probed.of(member).accepts()) {
            boolean expired = CertificateExpiry.of(probed.of(member).peerChain(), Instant.now())
                    .filter(expiry -> expiry.left().isNegative())
                    .isPresent();
            add(
                    EtcdFinding.Kind.MEMBER_DOWN,
                    seen
                            + (expired
                                    ? ". It runs, and cannot join its peers: its peer certificate has expired"
                                    : ", but its port is open: it runs, and is paused, overloaded, or cannot join its peers"),
                    Advice.of(steps.log(member)));
        } else if (probed.connected(member)) {
            add(
                    EtcdFinding.Kind.MEMBER_DOWN,
                    seen + ", but its peers are connected to it: it listens elsewhere, or a firewall is in the way",
                    Advice.of(steps.log(member)));
        } else if (failure.cause() == StatusReply.Cause.PORT_CLOSED) {
            add(EtcdFinding.Kind.MEMBER_DOWN, seen, Advice.of(steps.start(member)));
        } else {
            add(
                    EtcdFinding.Kind.MEMBER_DOWN,
                    seen + ": its machine is off, or the network does not reach it",
                    Advice.of(steps.log(member)));
        }
    }

    private void answering(MemberView member, EtcdMemberStatus status) {
        if (raft.followers().contains(member)) {
            return;
        }
        MemberView leader = raft.leader();
        long behind =
                leader == null ? 0 : Objects.requireNonNull(leader.status()).index() - status.index();
        boolean follows = status.leader() == raft.leaderId() && status.term() == raft.term();
        if (!member.votes() && (follows || raft.leaderId() == 0)) {
            if (behind > RaftView.CATCHING_UP) {
                add(
                        EtcdFinding.Kind.LEARNER,
                        "%s is a learner, %d entries behind the leader, and has no vote yet"
                                .formatted(member.name(), behind),
                        waiting());
            } else {
                learner(member, leader == null ? "" : ", has caught up,");
            }
        } else if (follows && behind > RaftView.CATCHING_UP) {
            add(
                    EtcdFinding.Kind.CATCHING_UP,
                    "%s is %d entries behind the leader and cannot acknowledge new writes yet"
                            .formatted(member.name(), behind),
                    waiting());
        } else if (raft.leaderId() != 0) {
            add(
                    EtcdFinding.Kind.NO_LEADER,
                    "%s answers clients and %s: an election is under way, it does not reach its peers, or they reject it"
                            .formatted(
                                    member.name(),
                                    status.leader() == 0
                                            ? "has no leader"
                                            : "follows %s in term %d"
                                                    .formatted(names.of(status.leader()), status.term())),
                    Advice.of(steps.log(member)));
        }
    }

    /** etcd refuses to promote a learner that is behind, so the step is safe also for one that was not asked. */
    private void learner(MemberView member, String progress) {
        boolean promotable = raft.serving() && membership.listed();
        add(
                EtcdFinding.Kind.LEARNER,
                "%s is a learner%s and has no vote until it is promoted".formatted(member.name(), progress),
                promotable
                        ? Advice.of(steps.etcdctl(
                                "member", "promote", member.entry().id()))
                        : null);
    }

    private Advice waiting() {
        return Advice.of(Suggestion.of("wait, then check again: %s", steps.again()));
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
                        Advice.of(Suggestion.of(
                                "query each cluster separately: %s",
                                steps.commands().inspect(List.of(url(answer))))));
            case NOT_LISTED -> notListed(answer);
            case UNKNOWN_ADDRESS ->
                add(
                        EtcdFinding.Kind.UNKNOWN_ADDRESS,
                        "%s does not answer, and no member has this address: it is mistyped, or its member was removed or left out by a reset"
                                .formatted(name),
                        Advice.afterCheck(
                                steps.etcdctl("member", "list"),
                                "%s was a member and is to join again".formatted(name),
                                steps.rejoin(answer)));
        }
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
                    choose(newest.get().address(), url(answer)));
        } else {
            add(
                    EtcdFinding.Kind.REMOVED,
                    "%s answers, and is not in the member list: it was removed, or the cluster was reset or started anew without it"
                            .formatted(name),
                    Advice.afterCheck(
                            Suggestion.of("stop etcd at %s, so that no client reads its old data", url(answer)),
                            "the cluster has the right data, and %s is to join again".formatted(name),
                            steps.rejoin(answer)));
        }
    }

    private static long applied(MemberView member) {
        return Objects.requireNonNull(member.status()).applied();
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
                            choose(url(one), url(other)));
                    return;
                }
            }
        }
    }

    private static Advice choose(String one, String other) {
        return Advice.of(Suggestion.of("decide which data to keep, and stop etcd at the other: %s or %s", one, other));
    }

    private void majority() {
        if (raft.serving()) {
            boolean denied = membership.members().stream()
                    .map(MemberView::answer)
                    .filter(Objects::nonNull)
                    .noneMatch(MemberAnswer::serves);
            if (denied) {
                add(
                        EtcdFinding.Kind.READS_DENIED,
                        "authentication is on, and etcd does not let this user read; --user names another",
                        null);
            }
            return;
        }
        // A learner serves no linearizable read, also in a healthy cluster.
        if (!steps.possible()) {
            return;
        }
        if (membership.listed() && raft.lost(membership.members())) {
            add(
                    EtcdFinding.Kind.NO_QUORUM,
                    "writes have stopped: %d of %d voters must follow one leader, and %d do"
                            .formatted(
                                    raft.quorum().needed(),
                                    raft.quorum().voters(),
                                    raft.followers().size()),
                    regain());
        } else {
            add(EtcdFinding.Kind.NOT_SERVING, "no member served a linearizable read", regain());
        }
    }

    /** Returns the way back to a majority: the cure of a member, and only then going on from the survivor with the longest log. */
    private Advice regain() {
        List<MemberView> voters =
                membership.members().stream().filter(MemberView::votes).toList();
        List<MemberView> answering = voters.stream().filter(MemberView::answers).toList();
        Suggestion first = findings.stream()
                .filter(finding -> finding.kind().concernsQuorum())
                .sorted(Comparator.comparing(EtcdFinding::kind))
                .map(EtcdFinding::advice)
                .filter(Objects::nonNull)
                .map(Advice::next)
                .findFirst()
                .orElseGet(() -> raft.leaderId() == 0
                        ? steps.log(answering.getFirst())
                        : Suggestion.of("%s --timeout 10s", steps.again()));
        // A voter that was not asked, or that is known to run, may still be part of a majority.
        List<MemberView> absent = voters.stream()
                .filter(voter -> !voter.answers() && !voter.unasked() && !voter.foreign())
                .filter(voter -> !probed.of(voter).accepts() && !probed.connected(voter))
                .filter(voter -> voter.answer() == null
                        || !(voter.answer().reply()
                                instanceof StatusReply.Failed(StatusSample.InvalidResponse _, var _)))
                .toList();
        Optional<MemberView> survivor = answering.stream()
                .filter(voter -> voter.status() != null)
                .max(Comparator.comparingLong(
                        voter -> Objects.requireNonNull(voter.status()).index()));
        return membership.listed()
                        && survivor.isPresent()
                        && !has(EtcdFinding.Kind.TWO_CLUSTERS)
                        && voters.size() - absent.size() < raft.quorum().needed()
                ? steps.orAlone(
                        first,
                        survivor.get(),
                        absent.stream().map(MemberView::name).toList())
                : Advice.of(first);
    }

    private boolean has(EtcdFinding.Kind kind) {
        return findings.stream().anyMatch(finding -> finding.kind() == kind);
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

    private void add(EtcdFinding.Kind kind, String message, @Nullable Advice advice) {
        findings.add(new EtcdFinding(kind, message, advice));
    }
}
