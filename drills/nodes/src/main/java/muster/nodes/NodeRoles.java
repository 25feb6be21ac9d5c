package muster.nodes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import muster.engine.evidence.NodeEvent;
import muster.engine.member.StatusSample;

/** Infers each node's role from the messages so far. A program cannot be asked: an unknown request would end it. Thread-safe. */
final class NodeRoles {
    /** What is known about one process of the program. */
    private static final class Known {
        long term;
        long leadsIn = -1;
        long claimedNanos;
        boolean sends;

        /** When the newest message that arrived from each peer was sent. */
        final Map<String, Long> heard = new HashMap<>();
    }

    private final Map<String, Known> nodes = new TreeMap<>();
    private boolean leaderSeen;

    synchronized void accept(NodeEvent event) {
        Known known = nodes.computeIfAbsent(event.node(), _ -> new Known());
        switch (event) {
            case NodeEvent.Started _ -> nodes.put(event.node(), new Known());
            case NodeEvent.Received received -> known.heard.merge(received.from(), received.sentNanos(), Math::max);
            case NodeEvent.Announced announced -> leads(known, announced.term(), event.atNanos());
            case NodeEvent.Sent sent -> {
                known.sends |= sent.atNanos() >= known.claimedNanos;
                known.term = Math.max(known.term, Objects.requireNonNullElse(sent.term(), 0L));
                if (sent.meaning() == NodeEvent.Meaning.LEADS && sent.term() != null) {
                    leads(known, sent.term(), event.atNanos());
                    known.sends = true;
                }
            }
            case NodeEvent.Failed _, NodeEvent.Served _, NodeEvent.Truncated _ -> {}
        }
    }

    private void leads(Known known, long term, long atNanos) {
        leaderSeen = true;
        if (term > known.leadsIn) {
            known.leadsIn = term;
            known.claimedNanos = atNanos;
            known.term = Math.max(known.term, term);
            known.sends = false;
        }
    }

    /** Forgets a process that has ended. */
    synchronized void ended(String node) {
        nodes.remove(node);
    }

    synchronized boolean leaderSeen() {
        return leaderSeen;
    }

    /** A node follows the leader of the highest term that it has heard from since that one's election. */
    synchronized StatusSample.RaftSample sample(String node, String version) {
        Known own = nodes.getOrDefault(node, new Known());
        String leader = null;
        long term = own.term;
        for (Map.Entry<String, Known> entry : nodes.entrySet()) {
            Known other = entry.getValue();
            boolean self = entry.getKey().equals(node);
            boolean heard = self
                    || !other.sends
                    || own.heard.getOrDefault(entry.getKey(), Long.MIN_VALUE) >= other.claimedNanos;
            if (heard
                    && other.leadsIn == other.term
                    && (other.leadsIn > term || (other.leadsIn == term && (leader == null || self)))) {
                leader = entry.getKey();
                term = other.leadsIn;
            }
        }
        StatusSample.Role role = leader == null
                ? StatusSample.Role.NO_LEADER
                : leader.equals(node) ? StatusSample.Role.LEADER : StatusSample.Role.FOLLOWER;
        return new StatusSample.RaftSample(node, role, leader, term, 0, 0, version, 0, List.of());
    }
}
