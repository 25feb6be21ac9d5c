package muster.workloads.trace;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import muster.engine.check.Check;
import muster.engine.check.CheckFigures;
import muster.engine.check.IncompleteRun;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.FaultPeriod;
import muster.engine.check.node.LeaderClaim;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.NodeEvent;
import muster.engine.member.Quorum;
import org.jspecify.annotations.Nullable;

/**
 * A leader appears, and another one follows in time whenever a fault takes the leader and leaves a majority. A fault within another one is
 * not judged, nor the time after the record of messages ends.
 */
public record LeaderElected(Duration within) implements WorkloadCheck, Check.Limit {

    /** This many terms without a winner are no bad luck. */
    private static final int FRUITLESS_TERMS = 5;

    /** A fault that took the leader, and the leader that followed; null if none did while it was watched. */
    private record Succession(
            FaultPeriod fault,
            long watchedUntilNanos,
            LeaderClaim old,
            @Nullable LeaderClaim next) {
        long nanos() {
            return (next == null ? watchedUntilNanos : next.atNanos()) - fault.fromNanos();
        }

        String describe() {
            return "%s, the leader of term %d: %s"
                    .formatted(
                            fault.describe(),
                            old.term(),
                            next == null
                                    ? "no other node led within %s".formatted(Quantities.length(nanos()))
                                    : "%s led in term %d after %s"
                                            .formatted(next.node(), next.term(), Quantities.length(nanos())));
        }
    }

    @Override
    public String id() {
        return "leader-elected";
    }

    @Override
    public String allows() {
        return "at most %s for each".formatted(Quantities.length(within));
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        NodeTrace trace = new NodeTrace(evidence);

        if (trace.claims().isEmpty()) {
            return neverLed(evidence, trace);
        }
        List<Succession> all = successions(evidence, trace);
        boolean failed = trace.of(NodeEvent.Failed.class).findAny().isPresent();
        List<Succession> late =
                all.stream().filter(each -> each.nanos() > within.toNanos()).toList();
        if (!late.isEmpty() && !failed) {
            return new Verdict.Broken(
                    late.getFirst().next() == null
                            ? "no new leader"
                            : Quantities.length(late.getFirst().nanos()),
                    "The nodes elected no new leader within %s after the %s. A follower that hears no leader must stand for election, and again if nobody wins."
                            .formatted(
                                    Quantities.length(within),
                                    late.getFirst().fault().describe()),
                    late.stream().map(Succession::describe).toList());
        }
        if (all.isEmpty() || all.stream().anyMatch(each -> each.next() == null)) {
            return new Verdict.Undecided(
                    "not measured",
                    trace.flood()
                            .orElse("A leader appeared, but no fault took it for as long as an election may take."));
        }
        LongSummaryStatistics times = all.stream().mapToLong(Succession::nanos).summaryStatistics();
        String range = all.size() == 1
                ? Quantities.length(times.getMax())
                : "%s to %s".formatted(Quantities.length(times.getMin()), Quantities.length(times.getMax()));
        return trace.complete(new Verdict.Holds(
                range,
                "%s took the leader, and each time the others elected a new one in %s."
                        .formatted(Quantities.count(all.size(), "fault"), range)));
    }

    @Override
    public Optional<CheckFigures> counts(Evidence evidence) {
        List<CheckFigures.Row> rows = successions(evidence, new NodeTrace(evidence)).stream()
                .map(each -> new CheckFigures.Row(List.of(
                        each.fault().describe(),
                        each.next() == null
                                ? "none"
                                : "%s in term %d"
                                        .formatted(
                                                each.next().node(), each.next().term()),
                        (each.next() == null ? "more than " : "") + Quantities.length(each.nanos()))))
                .toList();
        return rows.isEmpty()
                ? Optional.empty()
                : Optional.of(new CheckFigures(List.of("Fault", "New leader", "After"), rows));
    }

    private static List<Succession> successions(Evidence evidence, NodeTrace trace) {
        List<LeaderClaim> claims = trace.claims();
        int voters = trace.nodes().size();
        long known = trace.knownUntilNanos();
        List<Succession> all = new ArrayList<>();
        for (FaultPeriod fault : FaultPeriod.of(evidence)) {
            if (fault.nested()
                    || fault.fromNanos() >= known
                    || !fault.removesMembers()
                    || !new Quorum(voters, voters - fault.members().size()).held()) {
                continue;
            }
            claims.stream()
                    .filter(claim -> claim.atNanos() < fault.fromNanos())
                    .reduce((_, later) -> later)
                    .filter(old -> fault.members().contains(old.node()))
                    .ifPresent(old -> all.add(new Succession(
                            fault,
                            Math.min(fault.untilNanos(), known),
                            old,
                            claims.stream()
                                    .filter(claim -> claim.atNanos() >= fault.fromNanos()
                                            && claim.atNanos() <= fault.untilNanos())
                                    .filter(claim -> !fault.members().contains(claim.node()))
                                    .findFirst()
                                    .orElse(null))));
        }
        return all;
    }

    private Verdict neverLed(Evidence evidence, NodeTrace trace) {
        if (IncompleteRun.why(evidence).isPresent()
                || trace.of(NodeEvent.Failed.class).findAny().isPresent()) {
            return NodeTrace.noLeader();
        }
        if (trace.of(NodeEvent.Sent.class).findAny().isEmpty()) {
            return new Verdict.Broken(
                    "no leader",
                    "The nodes sent each other no message, so none was elected. A node that hears no leader must"
                            + " raise its term and send request_vote to the others.",
                    List.of());
        }
        // A flood can delay votes beyond their term, so a failed election says nothing about the rules that it follows.
        Optional<String> flood = trace.flood();
        if (flood.isPresent()) {
            return new Verdict.Undecided("not measured", flood.get());
        }
        String types = trace.of(NodeEvent.Sent.class)
                .map(NodeEvent.Sent::type)
                .distinct()
                .limit(8)
                .collect(Collectors.joining(", "));
        long terms = trace.voteRequests().stream()
                .map(NodeEvent.Sent::term)
                .distinct()
                .count();
        if (terms >= FRUITLESS_TERMS) {
            return new Verdict.Broken(
                    "no leader",
                    ("The nodes asked for votes in %d terms, and none became leader. A node with the votes of a"
                                    + " majority must send append_entries or heartbeat with its term.")
                            .formatted(terms),
                    List.of("types of message: " + types));
        }
        Optional<Verdict> abandoned = abandonedElection(evidence, trace);
        if (abandoned.isPresent()) {
            return abandoned.get();
        }
        return new Verdict.Undecided(
                "not measured",
                ("No node showed that it leads; the types of message were: %s. Let the leader send append_entries"
                                + " or heartbeat with an integer \"term\", name its type with --leader-message, or write \"muster: leader term=3\" to stderr.")
                        .formatted(types));
    }

    /**
     * Finds a last election that nobody won. Votes may be in a form that Muster does not read, so that needs proof: too many nodes stood, or
     * all fell silent, which a leader does not.
     */
    private Optional<Verdict> abandonedElection(Evidence evidence, NodeTrace trace) {
        List<NodeEvent.Sent> requests = trace.voteRequests();
        if (requests.isEmpty()) {
            return Optional.empty();
        }
        long term = requests.stream()
                .mapToLong(sent -> Objects.requireNonNull(sent.term()))
                .max()
                .orElseThrow();
        Map<String, Long> stood = requests.stream()
                .filter(sent -> Objects.equals(sent.term(), term))
                .collect(Collectors.toMap(NodeEvent::node, NodeEvent::atNanos, Math::min, TreeMap::new));
        int voters = trace.nodes().size();
        boolean won = trace.votes().stream()
                .filter(vote -> Objects.equals(vote.term(), term))
                .collect(Collectors.groupingBy(
                        NodeEvent.Sent::to, Collectors.mapping(NodeEvent::node, Collectors.toSet())))
                .values()
                .stream()
                .anyMatch(others -> new Quorum(voters, others.size() + 1).held());
        boolean split = !new Quorum(voters, voters - stood.size() + 1).held();
        long waited = trace.knownUntilNanos() - Collections.max(stood.values());
        boolean silent = trace.betweenNodes().stream()
                .allMatch(sent -> sent.atNanos() < trace.knownUntilNanos() - within.toNanos());
        if (won || waited <= within.toNanos() || !(split || silent)) {
            return Optional.empty();
        }
        return Optional.of(new Verdict.Broken(
                "no leader",
                ("%s stood for election in term %d, %s, and nobody stood again in %s. A candidate whose timeout"
                                + " runs out must raise its term and stand again, after a random time.")
                        .formatted(
                                stood.size() == voters
                                        ? "All %d nodes".formatted(voters)
                                        : Quantities.count(stood.size(), "node"),
                                term,
                                split ? "nobody won" : "nobody took the lead",
                                Quantities.length(waited)),
                stood.entrySet().stream()
                        .map(node -> "%s stands in term %d at %s"
                                .formatted(node.getKey(), term, Quantities.moment(evidence, node.getValue())))
                        .toList()));
    }
}
