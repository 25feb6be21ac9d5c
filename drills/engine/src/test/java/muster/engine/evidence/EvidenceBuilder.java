package muster.engine.evidence;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import muster.engine.call.Interval;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.member.Member;
import muster.engine.member.Prediction;
import muster.engine.member.StatusSample;
import muster.engine.member.Timers;
import org.jspecify.annotations.Nullable;

/** Builds evidence for tests. Times are milliseconds since the start of the run, unless a parameter's name gives another unit. */
public final class EvidenceBuilder {

    /** The default timers of etcd. */
    public static final Timers STOCK = new Timers(Duration.ofMillis(100), Duration.ofSeconds(1));

    private static final long MILLI = 1_000_000;

    private final List<JournalEntry> journal = new ArrayList<>();
    private final List<Operation> ops = new ArrayList<>();
    private final List<RecoveredWrite> found = new ArrayList<>();
    private final List<StatusSample> samples = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();
    private final List<NodeEvent> nodeEvents = new ArrayList<>();
    private final List<ProbeCalls> probes = new ArrayList<>();
    private RunFacts facts;

    private EvidenceBuilder(int members) {
        facts = new RunFacts(
                "etcd-leader-kill/2026-11-21T02-03-04Z",
                "etcd-leader-kill",
                "The etcd leader dies",
                "lab",
                "etcd",
                "3.4.23",
                "1.0.0",
                Instant.parse("2026-11-21T02:03:04Z"),
                IntStream.rangeClosed(1, members)
                        .mapToObj(i -> new Member("m" + i, "n" + i, URI.create("http://198.18.1." + i + ":2379")))
                        .toList(),
                STOCK,
                new Prediction.OneElection(STOCK),
                "3 voters, quorum 2, tolerates 1; this kills 1",
                List.of("a connection is given up after 0.2 s"),
                null);
        event(0, new Event.RunStarted(facts));
    }

    /** A run with members m1, m2, … that has started and has no other events. */
    public static EvidenceBuilder members(int members) {
        return new EvidenceBuilder(members);
    }

    /** Sets the prediction. */
    public EvidenceBuilder predicts(Prediction prediction) {
        return facts(old -> with(old, old.drill(), prediction));
    }

    /** Sets the drill's name. */
    public EvidenceBuilder drill(String name) {
        return facts(old -> with(old, name, old.prediction()));
    }

    private static RunFacts with(RunFacts old, String drill, Prediction prediction) {
        return new RunFacts(
                drill + "/2026-11-21T02-03-04Z",
                drill,
                old.title(),
                old.site(),
                old.store(),
                old.storeVersion(),
                old.musterVersion(),
                old.started(),
                old.members(),
                old.timers(),
                prediction,
                old.arithmetic(),
                old.instrument(),
                old.latencyCaveat());
    }

    private EvidenceBuilder facts(UnaryOperator<RunFacts> change) {
        facts = change.apply(facts);
        journal.set(0, new JournalEntry(0, 0, facts.started(), new Event.RunStarted(facts)));
        return this;
    }

    /** Adds an event to the journal. */
    public EvidenceBuilder event(long atMillis, Event event) {
        Instant wall = Instant.parse("2026-11-21T02:03:04Z").plusMillis(atMillis);
        journal.add(new JournalEntry(journal.size(), atMillis * MILLI, wall, event));
        return this;
    }

    /** Adds the kill of a member and its verification. */
    public EvidenceBuilder killed(int injection, String member, long atMillis) {
        event(
                atMillis,
                new Event.FaultIntended(injection, "kill", member, "n" + member.substring(1), "start " + member));
        event(atMillis + 2, new Event.FaultInjected(injection, span(atMillis, atMillis + 2)));
        return event(
                atMillis + 5,
                new Event.FaultVerified(injection, span(atMillis + 2, atMillis + 5), member + " refuses connections"));
    }

    /** Adds the recovery of a fault and its verification. */
    public EvidenceBuilder recovered(int injection, long atMillis) {
        event(atMillis, new Event.RecoveryStarted(injection));
        event(atMillis + 20, new Event.FaultRecovered(injection, span(atMillis, atMillis + 20)));
        return event(atMillis + 40, new Event.RecoveryVerified(injection, "it runs"));
    }

    /** Adds a measurement in which the longest pause of Muster itself was this long. */
    public EvidenceBuilder stalled(long worstMillis) {
        long at = journal.getLast().atNanos() / MILLI;
        return event(
                at,
                new Event.PausesMeasured(20_000, 300_000, List.of(new Event.Pause(at * MILLI, worstMillis * MILLI))));
    }

    /** Adds a read-back that finds these writes. */
    public EvidenceBuilder readBack(long atMillis, long... ops) {
        for (long op : ops) {
            found(op, 1);
        }
        return event(atMillis, new Event.ReadBack(found.size(), "at m1"));
    }

    /** Adds a write that the read-back found. The operation must have been added before. */
    public EvidenceBuilder found(long op, long copies) {
        @Nullable String value = ops.get((int) op).argument();
        found.add(new RecoveredWrite(op, value == null ? "" : value, copies, new LogPosition("m1", 5, 100 + op)));
        return this;
    }

    /** Ends the run. */
    public EvidenceBuilder ended(long atMillis) {
        return event(atMillis, new Event.RunEnded());
    }

    /** Adds an operation unchanged. Its id must be its index. */
    public EvidenceBuilder op(Operation op) {
        ops.add(op);
        return this;
    }

    /** Adds a recovered write unchanged. */
    public EvidenceBuilder found(RecoveredWrite one) {
        found.add(one);
        return this;
    }

    /** Adds a status sample unchanged. */
    public EvidenceBuilder statusSample(StatusSample sample) {
        samples.add(sample);
        return this;
    }

    /** Adds an acknowledged write. */
    public EvidenceBuilder acked(String endpoint, long sentMillis, long doneMillis) {
        return write(endpoint, sentMillis, doneMillis, new Outcome.Acked("v" + ops.size(), stamp(endpoint)));
    }

    /** Adds a write that is acknowledged with PostgreSQL's warning that it may not have been replicated. */
    public EvidenceBuilder ackedLocally(String endpoint, long sentMillis, long doneMillis) {
        return write(
                endpoint,
                sentMillis,
                doneMillis,
                new Outcome.AckedLocally(
                        "v" + ops.size(),
                        stamp(endpoint),
                        "canceling wait for synchronous replication due to user request"));
    }

    /** Adds writes that were salvaged from a member on the losing side. The operations must have been added before. */
    public EvidenceBuilder salvaged(long atMillis, String member, long... writes) {
        List<RecoveredWrite> there = Arrays.stream(writes)
                .mapToObj(op -> new RecoveredWrite(
                        op,
                        Objects.requireNonNull(ops.get((int) op).argument()),
                        1,
                        new LogPosition(member, 1, 100 + op)))
                .toList();
        return event(atMillis, new Event.Salvaged(member, there, "salvage/%s.sql".formatted(member)));
    }

    /** Adds a refused write. */
    public EvidenceBuilder refused(String endpoint, long sentMillis, long doneMillis) {
        return write(endpoint, sentMillis, doneMillis, new Outcome.Refused("connection refused"));
    }

    /** Adds a write that gets no answer. */
    public EvidenceBuilder unknown(String endpoint, long sentMillis, long doneMillis) {
        return write(endpoint, sentMillis, doneMillis, new Outcome.Unknown("no answer within 1 s"));
    }

    private EvidenceBuilder write(String endpoint, long sentMillis, long doneMillis, Outcome outcome) {
        return call(Operation.Kind.WRITE, endpoint, sentMillis, doneMillis, outcome);
    }

    /** Adds a local read that the member answers or refuses. */
    public EvidenceBuilder localRead(String endpoint, long sentMillis, boolean answered) {
        Outcome outcome =
                answered ? new Outcome.Acked(null, stamp(endpoint)) : new Outcome.Refused("connection refused");
        return call(Operation.Kind.LOCAL_READ, endpoint, sentMillis, sentMillis + 1, outcome);
    }

    private EvidenceBuilder call(
            Operation.Kind kind, String endpoint, long sentMillis, long doneMillis, Outcome outcome) {
        long id = ops.size();
        return op(new Operation(
                id,
                (int) (id % 8),
                id,
                kind,
                "k" + id % 4,
                kind == Operation.Kind.WRITE ? "v" + id : null,
                null,
                endpoint,
                sentMillis * MILLI,
                sentMillis * MILLI,
                doneMillis * MILLI,
                outcome,
                null));
    }

    /** Adds acknowledged writes at m1, one per step, each 1 ms long. */
    public EvidenceBuilder steadyWrites(long fromMillis, long toMillis, long stepMillis) {
        for (long at = fromMillis; at < toMillis; at += stepMillis) {
            acked("m1", at, at + 1);
        }
        return this;
    }

    /** Adds refused writes at m1, one per step, each 1 ms long. */
    public EvidenceBuilder refusedWrites(long fromMillis, long toMillis, long stepMillis) {
        for (long at = fromMillis; at < toMillis; at += stepMillis) {
            refused("m1", at, at + 1);
        }
        return this;
    }

    /** Adds status samples of a member, one per step, that name this leader; null means no leader. */
    public EvidenceBuilder says(
            String member, @Nullable String leader, long term, long fromMillis, long toMillis, long stepMillis) {
        for (long at = fromMillis; at < toMillis; at += stepMillis) {
            statusSample(new StatusSample(member, at * MILLI, (at + 1) * MILLI, state(member, leader, term)));
        }
        return this;
    }

    /** Adds status samples of a member that refuses connections, one per step. */
    public EvidenceBuilder dead(String member, long fromMillis, long toMillis, long stepMillis) {
        for (long at = fromMillis; at < toMillis; at += stepMillis) {
            statusSample(new StatusSample(
                    member, at * MILLI, (at + 1) * MILLI, new StatusSample.ConnectionRefused("connection refused")));
        }
        return this;
    }

    /** The status that an etcd member reports. */
    public static StatusSample.RaftSample state(String member, @Nullable String leader, long term) {
        StatusSample.Role role = leader == null
                ? StatusSample.Role.NO_LEADER
                : leader.equals(member) ? StatusSample.Role.LEADER : StatusSample.Role.FOLLOWER;
        return new StatusSample.RaftSample(member, role, leader, term, 1_284, 1_284, "3.4.23", 1_200_000, List.of());
    }

    /** Adds a steady step. */
    public EvidenceBuilder steady(String step, long fromMillis, long toMillis) {
        return event(fromMillis, new Event.StepStarted(step, "steady", ""))
                .event(toMillis, new Event.StepEnded(step, ""));
    }

    /** Adds what a node of a program did. */
    public EvidenceBuilder node(NodeEvent event) {
        nodeEvents.add(event);
        return this;
    }

    /** Adds a message between nodes that arrives 1 ms later. */
    public EvidenceBuilder delivered(NodeEvent.Sent sent) {
        return node(sent).node(new NodeEvent.Received(sent.to(), sent.atNanos() + MILLI, sent.node(), sent.atNanos()));
    }

    /** Adds a message of an election. */
    public EvidenceBuilder message(long at, String from, String to, NodeEvent.Meaning meaning, long term) {
        return delivered(new NodeEvent.Sent(from, at * MILLI, to, meaning.name(), term, meaning, null, null, null));
    }

    /** Adds a request for a vote, and the vote. */
    public EvidenceBuilder vote(long at, String candidate, String voter, long term) {
        return message(at, candidate, voter, NodeEvent.Meaning.ASKS_VOTE, term)
                .message(at + 2, voter, candidate, NodeEvent.Meaning.GRANTS_VOTE, term);
    }

    /** Adds a vote, and the first heartbeat of its winner. */
    public EvidenceBuilder elect(long at, String candidate, String voter, long term) {
        return vote(at, candidate, voter, term).message(at + 4, candidate, voter, NodeEvent.Meaning.LEADS, term);
    }

    /** Adds a message with a Lamport clock. */
    public EvidenceBuilder stamped(long at, String from, String to, long clock) {
        return delivered(new NodeEvent.Sent(from, at * MILLI, to, "ping", null, null, null, null, Map.of("", clock)));
    }

    /** Adds a call of a client program with one variant. */
    public EvidenceBuilder function(long sentMillis, long doneMillis, String member, String call, Outcome outcome) {
        String[] words = call.split(" ", 2);
        long id = ops.size();
        long sent = sentMillis * MILLI;
        String values = words.length > 1 ? words[1] : null;
        return op(new Operation(
                id,
                0,
                id,
                Operation.Kind.FUNCTION,
                "main",
                values,
                null,
                member,
                sent,
                sent,
                doneMillis * MILLI,
                outcome,
                null,
                words[0],
                null));
    }

    /** Adds the calls of a probe. */
    public EvidenceBuilder probe(ProbeCalls calls) {
        probes.add(calls);
        return this;
    }

    /** Adds a doubt about the run's files. */
    public EvidenceBuilder doubt(String doubt) {
        doubts.add(doubt);
        return this;
    }

    /** Builds the evidence. */
    public Evidence build() {
        List<StatusSample> ordered = samples.stream()
                .sorted(java.util.Comparator.comparingLong(StatusSample::askedNanos))
                .toList();
        return new Evidence(facts, journal, ops, found, ordered, doubts, List.of(), nodeEvents, probes);
    }

    private LogPosition stamp(String endpoint) {
        return new LogPosition(endpoint, 4, 100 + ops.size());
    }

    private static Interval span(long fromMillis, long toMillis) {
        return new Interval(fromMillis * MILLI, toMillis * MILLI);
    }
}
