package muster.workloads.trace;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.FaultPeriod;
import muster.engine.check.node.LeaderClaim;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.NodeEvent;
import muster.engine.member.Quorum;

/**
 * No leader is elected in a minority: between its candidacy and its first sign as leader, it has heard from enough nodes to make a majority.
 * This needs no knowledge of the messages that carry the votes.
 */
public record MajorityElects() implements WorkloadCheck {

    /** How far back the votes may lie if the start of the candidacy is not known. */
    private static final Duration CANDIDACY = Duration.ofSeconds(2);

    @Override
    public String id() {
        return "majority-elects";
    }

    @Override
    public String allows() {
        return "no leader without a majority";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        NodeTrace trace = new NodeTrace(evidence);

        List<LeaderClaim> claims = trace.claims();
        if (claims.isEmpty()) {
            return NodeTrace.noLeader();
        }
        int voters = trace.nodes().size();
        Map<String, List<NodeEvent>> byNode = trace.events().stream().collect(Collectors.groupingBy(NodeEvent::node));
        for (LeaderClaim claim : claims) {
            Set<String> reached = reached(claim, byNode.getOrDefault(claim.node(), List.of()));
            Quorum quorum = new Quorum(voters, reached.size());
            if (!quorum.held()) {
                return new Verdict.Broken(
                        "%d of %d".formatted(reached.size(), voters),
                        "%s became the leader of term %d without a majority: with itself, it had heard from %d of %d nodes, and needs %d."
                                .formatted(claim.node(), claim.term(), reached.size(), voters, quorum.needed()),
                        List.of(claim.describe(evidence), "it could have the votes of " + String.join(", ", reached)));
            }
        }
        String measured = Quantities.count(claims.size(), "election");
        return FaultPeriod.of(evidence).stream().anyMatch(FaultPeriod::removesMembers)
                ? trace.complete(new Verdict.Holds(measured, "Each leader had heard from a majority."))
                : new Verdict.Undecided(measured, "No fault left a minority by itself.");
    }

    private static Set<String> reached(LeaderClaim claim, List<NodeEvent> own) {
        long from = own.stream()
                .filter(event -> event.atNanos() >= claim.startedNanos() && event.atNanos() < claim.atNanos())
                .filter(event -> event instanceof NodeEvent.Sent sent
                        && sent.meaning() == NodeEvent.Meaning.ASKS_VOTE
                        && Objects.equals(sent.term(), claim.term()))
                .mapToLong(NodeEvent::atNanos)
                .findFirst()
                .orElse(claim.atNanos() - CANDIDACY.toNanos());
        Set<String> reached = new TreeSet<>(Set.of(claim.node()));
        for (NodeEvent event : own) {
            if (event instanceof NodeEvent.Received received
                    && event.atNanos() >= from
                    && event.atNanos() <= claim.atNanos()) {
                reached.add(received.from());
            }
        }
        return reached;
    }
}
