package muster.etcd;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.call.Outcome;
import muster.engine.command.Advice;
import muster.engine.command.Suggestion;
import muster.engine.run.monitor.ClusterStatus;
import muster.engine.run.monitor.Endpoints;
import org.jspecify.annotations.Nullable;

/**
 * Inspects an etcd cluster, once or repeatedly. The voters come from etcd's own member list, so one address is enough to describe the cluster.
 * Remembers when each member last answered. Read-only.
 */
public final class EtcdInspector {

    private final Endpoints endpoints;
    private final EtcdStore store;
    private final EtcdCommands commands;
    private final MemberSurvey survey;
    private final MemberProbes probes;
    private final Map<String, Long> lastResponseNanos = new HashMap<>();
    private List<ListedEtcdMember> listed = List.of();

    /**
     * @param endpoints the addresses to ask
     * @param store the connections
     * @param commands the commands that the status suggests
     */
    public EtcdInspector(Endpoints endpoints, EtcdStore store, EtcdCommands commands) {
        this.endpoints = endpoints;
        this.store = store;
        this.commands = commands;
        this.survey = new MemberSurvey(endpoints.members(), store.query());
        this.probes = new MemberProbes(store.query());
    }

    /**
     * Returns the current state of the cluster.
     *
     * @param deadline how long a member may take for each response
     * @throws InterruptedException if this thread is interrupted
     */
    public ClusterStatus inspect(Duration deadline) throws InterruptedException {
        return inspect(deadline, EtcdHosts.UNSEEN);
    }

    /** Returns the same, with what a shell on the members' hosts has shown. */
    public ClusterStatus inspect(Duration deadline, EtcdHosts hosts) throws InterruptedException {
        Membership membership = Membership.of(survey.ask(deadline));
        listed = membership.listed()
                ? membership.members().stream().map(MemberView::entry).toList()
                : List.of();
        MemberNames names = new MemberNames();
        for (MemberView member : membership.members()) {
            if (!member.entry().id().isEmpty()) {
                names.register(Long.parseUnsignedLong(member.entry().id(), 16), member.name());
            }
        }
        RaftView raft = RaftView.of(membership.members());
        ProbedMembers probed = probes.probe(membership, !hosts.certificatesRead(), deadline);
        EtcdSteps steps = new EtcdSteps(membership, commands);
        ResourceDiagnosis resources = new ResourceDiagnosis(membership, probed, hosts, steps);
        List<EtcdFinding> findings = new ArrayList<>(EtcdDiagnosis.of(membership, raft, probed, commands, names));
        findings.addAll(resources.findings());
        List<String> notExamined = new ArrayList<>(resources.notExamined());
        if (!hosts.certificatesRead()) {
            CertificateDiagnosis certificates =
                    new CertificateDiagnosis(membership, probed, store.credentials(), Instant.now());
            findings.addAll(certificates.findings());
            notExamined.addAll(certificates.notExamined());
        }
        findings.sort(Comparator.comparing(EtcdFinding::kind));
        List<Advice> advised = advised(findings);
        List<String> notChecked = notChecked(membership);
        EtcdStatusText text = new EtcdStatusText(membership, raft, findings, names);
        return new ClusterStatus(
                endpoints.name(),
                store.name(),
                text.versions(),
                endpoints.timers(),
                raft.quorum(),
                membership.listed(),
                text.summary(notChecked),
                raft.leaderId() == 0 ? null : names.of(raft.leaderId()),
                rows(membership, raft),
                text.leadership(),
                served(membership, raft, deadline),
                raft.serving(),
                raft.serving() || !steps.possible() ? List.of() : localReads(membership, deadline),
                findings.stream().map(EtcdFinding::reported).toList(),
                notChecked,
                notExamined,
                next(advised, membership),
                advised.stream()
                        .map(Advice::lastResort)
                        .filter(Objects::nonNull)
                        .toList());
    }

    /** Returns etcd's own member list from the last inspection; empty if no member reported it. */
    public List<ListedEtcdMember> listed() {
        return listed;
    }

    private static List<String> notChecked(Membership membership) {
        List<String> notChecked = new ArrayList<>();
        String silent = membership.members().stream()
                .filter(MemberView::unasked)
                .map(MemberView::name)
                .collect(Collectors.joining(", "));
        if (!silent.isEmpty()) {
            notChecked.add("not asked: " + silent);
        }
        boolean answered = membership.members().stream().anyMatch(MemberView::answers);
        if (answered && !membership.listed()) {
            notChecked.add(
                    membership.members().stream().anyMatch(member -> member.answers() && member.votes())
                            ? "cluster membership: no member returned the member list"
                            : "cluster membership and quorum: a learner tells neither");
        }
        return notChecked;
    }

    /** Returns the advice of the most severe finding that has one, and that of the findings which do not depend on it. */
    private static List<Advice> advised(List<EtcdFinding> findings) {
        List<Advice> advised = new ArrayList<>();
        boolean taken = false;
        boolean disk = false;
        for (EtcdFinding finding : findings) {
            Advice advice = finding.advice();
            EtcdFinding.Kind kind = finding.kind();
            boolean slow = kind == EtcdFinding.Kind.SLOW_DISK;
            if (advice != null && (kind.independent() ? !(slow && disk) : !taken)) {
                advised.add(advice);
                taken |= !kind.independent();
                disk |= slow;
            }
        }
        return advised;
    }

    private List<String> next(List<Advice> advised, Membership membership) {
        List<String> next = new ArrayList<>();
        List<String> unasked = membership.members().stream()
                .filter(MemberView::unasked)
                .map(MemberView::address)
                .toList();
        advised.forEach(advice -> next.add(advice.next().text()));
        if (!unasked.isEmpty()) {
            Stream<String> asked =
                    endpoints.members().stream().map(member -> member.client().toString());
            next.add(commands.inspect(Stream.concat(asked, unasked.stream()).toList())
                    .text());
        } else if (!membership.listed() && membership.members().stream().allMatch(member -> !member.votes())) {
            next.add(Suggestion.of("ask a voter: %s", commands.inspect(List.of("URL")))
                    .text());
        }
        return next;
    }

    private List<ClusterStatus.Row> rows(Membership membership, RaftView raft) {
        List<ClusterStatus.Row> rows = new ArrayList<>();
        membership.members().forEach(member -> rows.add(row(member, raft)));
        membership.strays().stream()
                .filter(unassigned -> unassigned.reason() != Membership.Reason.SAME_MEMBER)
                .forEach(unassigned -> rows.add(row(unassigned)));
        return rows;
    }

    private ClusterStatus.Row row(MemberView member, RaftView raft) {
        long now = System.nanoTime();
        MemberAnswer answer = member.answer();
        EtcdMemberStatus status = member.status();
        if (member.answers()) {
            lastResponseNanos.put(member.name(), now);
        }
        @Nullable Long lastResponse = lastResponseNanos.get(member.name());
        EtcdMemberStatus leader = raft.leader() == null ? null : raft.leader().status();
        String role = EtcdStatusText.role(member);
        return new ClusterStatus.Row(
                member.name(),
                member.entry().id().isEmpty() ? null : member.entry().id(),
                member.address(),
                member.answers(),
                role,
                answer != null && answer.reply() instanceof StatusReply.Failed failed
                        ? EtcdStatusText.why(failed.why())
                        : role,
                status == null ? null : status.term(),
                status == null ? null : status.index(),
                status == null || leader == null ? null : Long.valueOf(Math.max(0, leader.index() - status.applied())),
                status == null ? null : status.databaseBytes(),
                status == null ? null : status.version(),
                status == null ? List.of() : status.alarms(new MemberNames()),
                answer == null ? null : answer.tookNanos(),
                lastResponse == null ? null : now - lastResponse);
    }

    private static ClusterStatus.Row row(Membership.UnassignedAnswer unassigned) {
        MemberAnswer answer = unassigned.answer();
        String role = EtcdStatusText.role(unassigned.reason());
        return new ClusterStatus.Row(
                answer.asked().name(),
                null,
                answer.asked().client().toString(),
                false,
                role,
                answer.reply() instanceof StatusReply.Failed failed ? EtcdStatusText.why(failed.why()) : role,
                null,
                null,
                null,
                null,
                null,
                List.of(),
                answer.tookNanos(),
                null);
    }

    private static String served(Membership membership, RaftView raft, Duration deadline) {
        List<MemberView> answering =
                membership.members().stream().filter(MemberView::answers).toList();
        if (raft.serving()) {
            return answering.stream()
                    .filter(member -> answer(member).serves())
                    .findFirst()
                    .map(member -> "linearizable reads, such as one at %s".formatted(member.name()))
                    .orElse("etcd answers; this user may not read");
        }
        return answering.stream()
                .filter(MemberView::votes)
                .findFirst()
                .map(voter -> "no linearizable read: " + reason(answer(voter).read(), deadline))
                .orElse(
                        answering.isEmpty()
                                ? "nothing: no member answers"
                                : "unknown: only a voter serves linearizable reads");
    }

    private static MemberAnswer answer(MemberView member) {
        return Objects.requireNonNull(member.answer());
    }

    private static String reason(Outcome read, Duration deadline) {
        return switch (read) {
            case Outcome.Acked _, Outcome.AckedLocally _ -> "a learner has no vote";
            case Outcome.Refused refused -> refused.why();
            case Outcome.Unknown unknown
            when unknown.why().contains("deadline exceeded") ->
                ConnectionErrors.silent(deadline).why();
            case Outcome.Unknown unknown -> unknown.why();
        };
    }

    private List<String> localReads(Membership membership, Duration deadline) throws InterruptedException {
        List<String> lines = new ArrayList<>();
        for (MemberView member : membership.members()) {
            if (member.status() == null) {
                continue;
            }
            lines.add(
                    switch (store.serveLocally(answer(member).asked(), deadline)) {
                        case Outcome.Acked acked ->
                            "serializable reads still answer at %s (revision %d), possibly stale"
                                    .formatted(member.name(), acked.stamp().position());
                        case Outcome.AckedLocally acked ->
                            "serializable reads still answer at %s, possibly stale: %s"
                                    .formatted(member.name(), acked.warning());
                        case Outcome.Refused refused -> "%s: %s".formatted(member.name(), refused.why());
                        case Outcome.Unknown unknown -> "%s: %s".formatted(member.name(), unknown.why());
                    });
        }
        return lines;
    }
}
