package muster.nodes;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import muster.engine.evidence.NodeEvent;

/**
 * Finds the message that shows whether a restarted node still knows its vote: a rival's request for the term in which it voted last. A
 * correct node refuses that request, so a late copy of it changes nothing. Thread-safe.
 */
final class LateVoteRequests {

    /** The requests that are kept for each node. */
    private static final int KEPT = 256;

    private static final int LINE_LIMIT = 4_096;

    /** A candidate's request, with the line that the program wrote. */
    record VoteRequest(NodeEvent.Sent sent, String line) {}

    private record LastVote(long term, String candidate) {}

    private final Map<String, Deque<VoteRequest>> requests = new HashMap<>();
    private final Map<String, LastVote> votes = new HashMap<>();

    /** Notes a message from one node to another. */
    synchronized void add(NodeEvent.Sent sent, String line) {
        Long term = sent.term();
        if (term == null) {
            return;
        }
        if (sent.meaning() == NodeEvent.Meaning.GRANTS_VOTE) {
            votes.put(sent.node(), new LastVote(term, sent.to()));
        } else if (sent.meaning() == NodeEvent.Meaning.ASKS_VOTE) {
            votes.put(sent.node(), new LastVote(term, sent.node()));
            Deque<VoteRequest> kept = requests.computeIfAbsent(sent.to(), _ -> new ArrayDeque<>());
            if (line.length() <= LINE_LIMIT) {
                kept.addFirst(new VoteRequest(sent, line));
            }
            if (kept.size() > KEPT) {
                kept.removeLast();
            }
        }
    }

    /** Returns the rivals' requests to a node, one of each; none if it has not voted. */
    synchronized List<VoteRequest> to(String node) {
        LastVote vote = votes.get(node);
        if (vote == null) {
            return List.of();
        }
        Set<String> candidates = new HashSet<>(List.of(vote.candidate()));
        return requests.getOrDefault(node, new ArrayDeque<>()).stream()
                .filter(request -> Objects.equals(request.sent().term(), vote.term()))
                .filter(request -> candidates.add(request.sent().node()))
                .toList();
    }
}
