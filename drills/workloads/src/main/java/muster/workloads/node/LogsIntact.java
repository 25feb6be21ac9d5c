package muster.workloads.node;

import static muster.workloads.node.NodeKafka.COMMIT;
import static muster.workloads.node.NodeKafka.FINAL_POLL;
import static muster.workloads.node.NodeKafka.LIST;
import static muster.workloads.node.NodeKafka.POLL;
import static muster.workloads.node.NodeKafka.SEND;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.CheckFigures;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.evidence.Evidence;
import muster.engine.json.Json;
import muster.workloads.node.NodeKafka.LogEntry;

/** In the logs of {@link NodeKafka}, no offset has two messages, offsets grow, and no message is invented, skipped or lost. */
record LogsIntact() implements WorkloadCheck {
    @Override
    public String id() {
        return "logs-intact";
    }

    @Override
    public String allows() {
        return "no lost or skipped message; one message for each offset; offsets that grow";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        SeenLogs logs = new SeenLogs(evidence);
        return logs.malformed()
                .or(logs::sharedOffset)
                .or(logs::invented)
                .or(logs::backwards)
                .or(logs::unanswered)
                .or(logs::lost)
                .or(logs::skipped)
                .or(logs::uncommitted)
                .orElseGet(logs::intact);
    }

    @Override
    public Optional<CheckFigures> counts(Evidence evidence) {
        SeenLogs logs = new SeenLogs(evidence);
        return Optional.of(NodeConvergence.figures(
                evidence,
                List.of(
                        CheckFigures.row("sends repeated after no answer", Quantities.grouped(logs.retries())),
                        CheckFigures.row("duplicates in the logs", Quantities.grouped(logs.duplicates())))));
    }

    /** What the replies of one run show of the logs. */
    private static final class SeenLogs {
        private final Evidence evidence;
        private final List<LogEntry> entries = new ArrayList<>();
        private final List<Operation> malformed = new ArrayList<>();
        /** For each key and offset: what the first reply had there. */
        private final Map<String, NavigableMap<Long, LogEntry>> logs = new TreeMap<>();

        SeenLogs(Evidence evidence) {
            this.evidence = evidence;
            for (String function : List.of(SEND, POLL, FINAL_POLL)) {
                for (Operation call : NodeWorkload.acknowledged(evidence, function)) {
                    NodeKafka.entries(call).ifPresentOrElse(entries::addAll, () -> malformed.add(call));
                }
            }
            entries.forEach(entry -> log(entry).putIfAbsent(entry.offset(), entry));
        }

        private NavigableMap<Long, LogEntry> log(LogEntry entry) {
            return logs.computeIfAbsent(entry.key(), _ -> new TreeMap<>());
        }

        private List<LogEntry> placed() {
            return logs.values().stream().flatMap(log -> log.values().stream()).toList();
        }

        Optional<Verdict> malformed() {
            return malformed.stream()
                    .findFirst()
                    .map(call -> NodeWorkload.broken(
                            "a malformed reply",
                            call.name().equals(SEND)
                                    ? "A send_ok has no integer in its field \"offset\". In Go, omitempty drops a 0."
                                    : "A poll_ok has the wrong form. Its field \"msgs\" maps each key to a list of [offset, message].",
                            call));
        }

        Optional<Verdict> sharedOffset() {
            for (LogEntry entry : entries) {
                LogEntry first = log(entry).getOrDefault(entry.offset(), entry);
                if (first.message() != entry.message()) {
                    return broken(
                            "an offset with two messages",
                            "Two messages, %d and %d, have %s. Give out each offset once: by a cas in lin-kv, or on one node that owns the key."
                                    .formatted(first.message(), entry.message(), place(entry)),
                            first.call(),
                            entry.call());
                }
            }
            return Optional.empty();
        }

        /** A message may be in its log once for each send that was not refused. */
        Optional<Verdict> invented() {
            Map<String, Integer> left = new HashMap<>();
            NodeWorkload.calls(evidence, SEND).stream()
                    .filter(send -> !(send.outcome() instanceof Outcome.Refused))
                    .forEach(send -> left.merge(send.argument(), 1, Integer::sum));
            for (LogEntry entry : placed()) {
                if (left.merge(Json.write(entry.key()) + " " + entry.message(), -1, Integer::sum) < 0) {
                    return broken(
                            "an invented message",
                            "No send explains the message %d at %s. Append once for each send, and return only offsets whose message is stored."
                                    .formatted(entry.message(), place(entry)),
                            entry.call());
                }
            }
            return Optional.empty();
        }

        Optional<Verdict> backwards() {
            Map<String, LogEntry> latest = new HashMap<>();
            for (LogEntry entry : entries) {
                LogEntry before = entry.call().name().equals(SEND)
                        ? latest.put(entry.call().client() + " " + entry.key(), entry)
                        : null;
                if (before != null && entry.offset() < before.offset()) {
                    return broken(
                            "offsets go back",
                            "The offsets do not grow: a client's send got %s, after its last had got %d. Append only at the end."
                                    .formatted(place(entry), before.offset()),
                            before.call(),
                            entry.call());
                }
            }
            return inPolls((entry, due) -> entry.offset() >= due
                    ? Optional.empty()
                    : broken(
                            "offsets go back",
                            "The offsets do not grow: a poll returned %s where at least %d was due. Return messages in order, from the asked offset on."
                                    .formatted(place(entry), due),
                            entry.call()));
        }

        Optional<Verdict> skipped() {
            return inPolls((entry, due) -> log(entry).subMap(due, entry.offset()).values().stream()
                    .findFirst()
                    .flatMap(missed -> broken(
                            "a skipped message",
                            "A poll skipped the message at %s, and returned offset %d. Begin at the asked offset, and stop at one whose message is not stored yet."
                                    .formatted(place(missed), entry.offset()),
                            missed.call(),
                            entry.call())));
        }

        /** Tests each polled message, given the lowest offset that could stand in its place. */
        private Optional<Verdict> inPolls(BiFunction<LogEntry, Long, Optional<Verdict>> test) {
            Map<Long, Map<String, Long>> next = new HashMap<>();
            for (LogEntry entry : entries) {
                if (!entry.call().name().equals(SEND)) {
                    Long due = next.computeIfAbsent(entry.call().id(), _ -> asked(entry.call()))
                            .put(entry.key(), entry.offset() + 1);
                    Optional<Verdict> verdict = test.apply(entry, Objects.requireNonNullElse(due, 0L));
                    if (verdict.isPresent()) {
                        return verdict;
                    }
                }
            }
            return Optional.empty();
        }

        Optional<Verdict> unanswered() {
            return Stream.of(SEND, POLL, COMMIT, LIST)
                    .filter(function ->
                            NodeWorkload.acknowledged(evidence, function).isEmpty()
                                    && !NodeWorkload.calls(evidence, function).isEmpty())
                    .findFirst()
                    .map(function -> NodeWorkload.noneAcknowledged(evidence, function));
        }

        /** The nodes whose final polls went on until one returned nothing. */
        private List<String> drained() {
            return NodeWorkload.acknowledged(evidence, FINAL_POLL).stream()
                    .filter(poll -> NodeKafka.entries(poll).orElseThrow().isEmpty())
                    .map(Operation::endpoint)
                    .toList();
        }

        Optional<Verdict> lost() {
            for (String node : drained()) {
                Set<String> kept = entries.stream()
                        .filter(entry -> entry.call().name().equals(FINAL_POLL)
                                && entry.call().endpoint().equals(node))
                        .map(SeenLogs::place)
                        .collect(Collectors.toSet());
                List<LogEntry> lost = placed().stream()
                        .filter(entry -> !kept.contains(place(entry)))
                        .toList();
                if (!lost.isEmpty()) {
                    return broken(
                            "%d of %d lost".formatted(lost.size(), placed().size()),
                            "The last polls of %s lack %s, the first at %s. Store each message where every node finds it, and poll from the asked offset on."
                                    .formatted(node, Quantities.count(lost.size(), "message"), place(lost.getFirst())),
                            lost.getFirst().call());
                }
            }
            return Optional.empty();
        }

        /** A consumer that went on at such an offset would miss messages. Kafka itself lists the offset after the committed one. */
        Optional<Verdict> uncommitted() {
            Map<String, Long> highest = new HashMap<>();
            Deque<Operation> commits = new ArrayDeque<>(NodeWorkload.calls(evidence, COMMIT));
            for (Operation list : NodeWorkload.acknowledged(evidence, LIST)) {
                while (!commits.isEmpty() && commits.getFirst().sentNanos() <= list.doneNanos()) {
                    asked(commits.removeFirst()).forEach((key, offset) -> highest.merge(key, offset, Math::max));
                }
                if (NodeKafka.offsets(list.result().orElse("{}")).entrySet().stream()
                        .anyMatch(listed -> listed.getValue() > highest.getOrDefault(listed.getKey(), 0L) + 1)) {
                    return broken(
                            "an offset that nobody committed",
                            "A listed offset is beyond all that were committed, so a consumer would skip messages. Keep committed offsets apart from the logs' ends.",
                            list);
                }
            }
            return Optional.empty();
        }

        Verdict intact() {
            String measured = "%s, %s"
                    .formatted(
                            Quantities.count(placed().size(), "message"), Quantities.count(duplicates(), "duplicate"));
            if (entries.isEmpty()
                    || drained().size() < evidence.facts().members().size()) {
                return new Verdict.Undecided(
                        measured,
                        "The last polls did not reach the end of the logs on every node, so a loss would not show.");
            }
            return NodeWorkload.held(
                    evidence,
                    measured,
                    "No message was lost or skipped; %s after no answer left %s."
                            .formatted(
                                    Quantities.count(retries(), "repeated send"),
                                    Quantities.count(duplicates(), "duplicate")));
        }

        long retries() {
            List<Operation> sends = NodeWorkload.calls(evidence, SEND);
            return sends.size()
                    - sends.stream().map(Operation::argument).distinct().count();
        }

        long duplicates() {
            return placed().size()
                    - placed().stream().map(LogEntry::message).distinct().count();
        }

        private static Map<String, Long> asked(Operation call) {
            return NodeKafka.offsets(Objects.requireNonNull(call.argument()));
        }

        private static String place(LogEntry entry) {
            return "offset %d of key %s".formatted(entry.offset(), NodeWorkload.brief(entry.key()));
        }

        private static Optional<Verdict> broken(String measured, String why, Operation... calls) {
            return Optional.of(NodeWorkload.broken(measured, why, calls));
        }
    }
}
