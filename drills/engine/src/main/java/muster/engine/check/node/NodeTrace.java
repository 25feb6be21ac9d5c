package muster.engine.check.node;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.call.Interval;
import muster.engine.check.IncompleteRun;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.NodeEvent;
import muster.engine.member.Member;
import org.jspecify.annotations.Nullable;

/** The events of a program's nodes in the order of time, with the queries that several checks and pages share. */
public final class NodeTrace {
    private static final long SECOND = 1_000_000_000;

    /** Without clients, more messages than this from each node to each other one come from no timer. */
    private static final int FLOOD_PER_SECOND = 100;

    private final Evidence evidence;
    private final List<NodeEvent> events;

    public NodeTrace(Evidence evidence) {
        this.evidence = evidence;
        this.events = evidence.nodeEvents();
    }

    /** Identifies a message. */
    public record MessageId(String sender, long sentNanos) {
        public static MessageId of(NodeEvent.Sent sent) {
            return new MessageId(sent.node(), sent.atNanos());
        }

        public static MessageId of(NodeEvent.Received received) {
            return new MessageId(received.from(), received.sentNanos());
        }
    }

    /** The part of a run that shows best what a fault did to the messages. */
    public record Excerpt(FaultPeriod fault, Interval time) {}

    public List<NodeEvent> events() {
        return events;
    }

    public <E extends NodeEvent> Stream<E> of(Class<E> kind) {
        return events.stream().filter(kind::isInstance).map(kind::cast);
    }

    public List<String> nodes() {
        return evidence.facts().members().stream().map(Member::name).toList();
    }

    /** Returns the messages from one node to another, without those to services and to the sender itself. */
    public List<NodeEvent.Sent> betweenNodes() {
        Set<String> nodes = Set.copyOf(nodes());
        return of(NodeEvent.Sent.class)
                .filter(sent -> nodes.contains(sent.to()) && !sent.to().equals(sent.node()))
                .toList();
    }

    /** Returns every message by its identity. */
    public Map<MessageId, NodeEvent.Sent> sent() {
        return of(NodeEvent.Sent.class).collect(Collectors.toMap(MessageId::of, sent -> sent, (first, _) -> first));
    }

    /** Returns the delivery of each message that arrived. */
    public Map<MessageId, NodeEvent.Received> deliveries() {
        return of(NodeEvent.Received.class)
                .collect(Collectors.toMap(MessageId::of, received -> received, (first, _) -> first));
    }

    /** Counts the messages between nodes that were sent during a fault, and never arrived. */
    public long lostInFaults() {
        Map<MessageId, NodeEvent.Received> deliveries = deliveries();
        List<FaultPeriod> faults = FaultPeriod.of(evidence);
        // The arrival of a message that was under way when the record ended is not known.
        long known = of(NodeEvent.Truncated.class).findAny().isPresent() ? knownUntilNanos() - SECOND : Long.MAX_VALUE;
        return betweenNodes().stream()
                .filter(sent -> sent.atNanos() < known)
                .filter(sent -> !deliveries.containsKey(MessageId.of(sent)))
                .filter(sent -> faults.stream().anyMatch(fault -> fault.overlaps(sent.atNanos(), sent.atNanos())))
                .count();
    }

    /** Returns the leaders in the order in which they appeared. */
    public List<LeaderClaim> claims() {
        Map<String, Long> started = new HashMap<>();
        Map<String, Set<Long>> led = new HashMap<>();
        List<LeaderClaim> claims = new ArrayList<>();
        for (NodeEvent event : events) {
            if (event instanceof NodeEvent.Started) {
                started.put(event.node(), event.atNanos());
                led.remove(event.node());
            }
            Long term = switch (event) {
                case NodeEvent.Announced announced -> (Long) announced.term();
                case NodeEvent.Sent sent when sent.meaning() == NodeEvent.Meaning.LEADS -> sent.term();
                default -> null;
            };
            if (term != null
                    && led.computeIfAbsent(event.node(), _ -> new HashSet<>()).add(term)) {
                claims.add(new LeaderClaim(
                        event.node(), term, event.atNanos(), started.getOrDefault(event.node(), Long.MIN_VALUE)));
            }
        }
        return claims;
    }

    /** Returns the votes that answer a request which had reached the voter. Any other may belong to a pre-vote. */
    public List<NodeEvent.Sent> votes() {
        record Request(
                String candidate, String voter, @Nullable Long term) {}
        Map<MessageId, NodeEvent.Sent> open = new HashMap<>();
        Set<Request> arrived = new HashSet<>();
        List<NodeEvent.Sent> votes = new ArrayList<>();
        for (NodeEvent event : events) {
            if (event instanceof NodeEvent.Sent sent && sent.meaning() == NodeEvent.Meaning.ASKS_VOTE) {
                open.put(MessageId.of(sent), sent);
            } else if (event instanceof NodeEvent.Received received) {
                NodeEvent.Sent request = open.get(MessageId.of(received));
                if (request != null) {
                    arrived.add(new Request(request.node(), received.node(), request.term()));
                }
            } else if (event instanceof NodeEvent.Sent sent
                    && sent.meaning() == NodeEvent.Meaning.GRANTS_VOTE
                    && arrived.contains(new Request(sent.to(), sent.node(), sent.term()))) {
                votes.add(sent);
            }
        }
        return votes;
    }

    /** Returns the requests for votes. */
    public List<NodeEvent.Sent> voteRequests() {
        return of(NodeEvent.Sent.class)
                .filter(sent -> sent.meaning() == NodeEvent.Meaning.ASKS_VOTE)
                .toList();
    }

    /** Returns the starts of nodes that had run before. */
    public List<NodeEvent.Started> restarts() {
        Set<String> seen = new HashSet<>();
        return of(NodeEvent.Started.class)
                .filter(started -> !seen.add(started.node()))
                .toList();
    }

    /** True if nodes were started again, and none of them found a file in its folder. */
    public boolean keepsNothingOnDisk() {
        return !restarts().isEmpty() && restarts().stream().noneMatch(NodeEvent.Started::files);
    }

    /** Returns an excerpt for each fault: from just before it until the next leader, or else its first seconds. */
    public List<Excerpt> excerpts() {
        List<LeaderClaim> claims = claims();
        return FaultPeriod.of(evidence).stream()
                .map(fault -> new Excerpt(
                        fault,
                        new Interval(
                                fault.fromNanos() - SECOND / 4,
                                claims.stream()
                                        .filter(claim -> fault.overlaps(claim.atNanos(), claim.atNanos())
                                                && claim.atNanos() < fault.fromNanos() + 6 * SECOND)
                                        .findFirst()
                                        .map(claim -> claim.atNanos() + SECOND / 3)
                                        .orElse(fault.fromNanos() + 2 * SECOND))))
                .toList();
    }

    /** Returns the time until which every message is known: the end of the run, unless the nodes sent too many. */
    public long knownUntilNanos() {
        return of(NodeEvent.Truncated.class)
                .mapToLong(NodeEvent::atNanos)
                .findFirst()
                .orElseGet(() -> evidence.journal().getLast().atNanos());
    }

    /** Names the most frequent message in a sentence, if the nodes sent more than Muster records, or than any timer explains. */
    public Optional<String> flood() {
        List<NodeEvent.Sent> sent = of(NodeEvent.Sent.class).toList();
        if (sent.isEmpty()) {
            return Optional.empty();
        }
        long nanos = Math.max(SECOND, sent.getLast().atNanos() - sent.getFirst().atNanos());
        boolean truncated = of(NodeEvent.Truncated.class).findAny().isPresent();
        double perLink = (double) sent.size() * SECOND / nanos / nodes().size() / nodes().size();
        if (!truncated && (perLink < FLOOD_PER_SECOND || !evidence.ops().isEmpty())) {
            return Optional.empty();
        }
        Map.Entry<String, Long> most = Collections.max(
                sent.stream()
                        .collect(Collectors.groupingBy(NodeEvent.Sent::type, TreeMap::new, Collectors.counting()))
                        .entrySet(),
                Map.Entry.comparingByValue());
        return Optional.of(
                "The nodes flood each other: they sent %s of type \"%s\" in %s%s. Send on a timer, not in a loop."
                        .formatted(
                                Quantities.count(most.getValue(), "message"),
                                most.getKey(),
                                Quantities.length(nanos),
                                truncated
                                        ? ", and Muster records none after "
                                                + Quantities.moment(evidence, knownUntilNanos())
                                        : ""));
    }

    /** Returns the verdict; or an undecided one if it holds, but a part of the run is not known. */
    public Verdict complete(Verdict verdict) {
        if (verdict instanceof Verdict.Holds
                && of(NodeEvent.Truncated.class).findAny().isPresent()) {
            return new Verdict.Undecided(
                    verdict.measured(),
                    "It held until %s; the nodes sent more messages than Muster records."
                            .formatted(Quantities.moment(evidence, knownUntilNanos())));
        }
        return IncompleteRun.judged(evidence, unlessFailed(verdict));
    }

    /** Returns the verdict; or an undecided one if it holds, but the program's failure ended the run. */
    public Verdict unlessFailed(Verdict verdict) {
        return verdict instanceof Verdict.Holds
                        && of(NodeEvent.Failed.class).findAny().isPresent()
                ? new Verdict.Undecided(verdict.measured(), "It held until the program failed.")
                : verdict;
    }

    /** The verdict of a check that needs a leader, in a run that showed none. */
    public static Verdict noLeader() {
        return new Verdict.Undecided("not measured", "No node showed that it leads.");
    }
}
