package muster.workloads.trace;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.LeaderClaim;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.NodeEvent;

/**
 * Raft's election safety: a term has at most one leader. Where the votes can be read from the messages, a node that votes twice in a term
 * breaks it too, even if luck prevented a second leader.
 */
public record OneLeaderPerTerm() implements WorkloadCheck {

    private record Ballot(String voter, long term) {}

    private record Vote(String candidate, long atNanos) {}

    @Override
    public String id() {
        return "one-leader-per-term";
    }

    @Override
    public String allows() {
        return "one leader, and one vote of each node";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        NodeTrace trace = new NodeTrace(evidence);

        List<LeaderClaim> claims = trace.claims();
        List<NodeEvent.Sent> votes = trace.votes();
        Optional<Verdict> twice = secondVote(evidence, trace, votes);
        Map<Long, LeaderClaim> leaders = new HashMap<>();
        for (LeaderClaim claim : claims) {
            LeaderClaim first = leaders.putIfAbsent(claim.term(), claim);
            if (first != null && !first.node().equals(claim.node())) {
                boolean forgot = claim.startedNanos() > first.atNanos() && trace.keepsNothingOnDisk();
                return new Verdict.Broken(
                        "two in term " + claim.term(),
                        "%s and %s both led in term %d. %s"
                                .formatted(
                                        first.node(),
                                        claim.node(),
                                        claim.term(),
                                        forgot
                                                ? "The program keeps nothing on disk, so it began its terms again after a restart."
                                                : twice.map(Verdict::why)
                                                        .orElse(
                                                                "A leader needs the votes of a majority, and a node has one vote in each term.")),
                        List.of(first.describe(evidence), claim.describe(evidence)));
            }
        }
        return twice.orElseGet(() ->
                claims.isEmpty() ? NodeTrace.noLeader() : trace.complete(holds(trace, leaders.size(), votes.size())));
    }

    private static Verdict holds(NodeTrace trace, int leaders, int votes) {
        String counted = Quantities.count(leaders, "leader");
        if (votes > 0) {
            return new Verdict.Holds(
                    "%s, %s".formatted(counted, Quantities.count(votes, "vote")),
                    "No term had two leaders, and no node voted twice in a term.");
        }
        String unseen = trace.voteRequests().isEmpty()
                ? "no message is a request_vote with a term"
                : "no answer to a request_vote has its term and vote_granted: true";
        return new Verdict.Holds(
                "%s; votes not checked: %s".formatted(counted, unseen),
                "No term had two leaders. Votes were not checked: %s.".formatted(unseen));
    }

    /** A candidate votes for itself, whether it stands before or after it has voted for another node. */
    private static Optional<Verdict> secondVote(Evidence evidence, NodeTrace trace, List<NodeEvent.Sent> granted) {
        Map<Ballot, Vote> votes = new HashMap<>();
        List<NodeEvent.Started> starts = trace.of(NodeEvent.Started.class).toList();
        List<NodeEvent.Sent> all = Stream.concat(trace.voteRequests().stream(), granted.stream())
                .sorted(Comparator.comparingLong(NodeEvent::atNanos))
                .toList();
        for (NodeEvent.Sent sent : all) {
            Ballot ballot = new Ballot(sent.node(), Objects.requireNonNull(sent.term()));
            Vote second =
                    new Vote(sent.meaning() == NodeEvent.Meaning.ASKS_VOTE ? sent.node() : sent.to(), sent.atNanos());
            Vote first = votes.putIfAbsent(ballot, second);
            if (first != null && !first.candidate().equals(second.candidate())) {
                boolean restarted = starts.stream()
                        .anyMatch(start -> start.node().equals(sent.node())
                                && start.atNanos() > first.atNanos()
                                && start.atNanos() < second.atNanos());
                return Optional.of(broken(evidence, ballot, first, second, restarted));
            }
        }
        return Optional.empty();
    }

    private static Verdict broken(Evidence evidence, Ballot ballot, Vote first, Vote second, boolean restarted) {
        return new Verdict.Broken(
                "two votes in term " + ballot.term(),
                (restarted
                                ? "%s forgot its vote at a restart, and voted twice in term %d. Write the term and the vote to disk before you answer."
                                : second.candidate().equals(ballot.voter())
                                        ? "%s voted twice in term %d: it gave its vote away, and then stood itself. Raise the term before you stand for election."
                                        : "%s voted twice in term %d. A node has one vote in each term, and a candidate has given it to itself.")
                        .formatted(ballot.voter(), ballot.term()),
                Stream.of(first, second)
                        .map(vote -> "%s votes for %s at %s"
                                .formatted(
                                        ballot.voter(), vote.candidate(), Quantities.moment(evidence, vote.atNanos())))
                        .toList());
    }
}
