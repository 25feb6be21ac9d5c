package muster.workloads.node;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.IncompleteRun;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.NodeTrace;
import muster.engine.cluster.Request;
import muster.engine.command.ForeignText;
import muster.engine.evidence.Evidence;
import muster.engine.member.StoreKind;
import muster.engine.workload.Binding;
import muster.engine.workload.Caller;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.Workload;
import muster.workloads.trace.ProgramRuns;

/** A workload for a program that speaks Maelstrom's protocol. It sends only the requests that its kind has there. */
public interface NodeWorkload extends Workload {
    /** The most clients that a drill may ask for. Each node has at least one. */
    int MOST_CLIENTS = 64;

    /** How long Maelstrom's clients wait for an answer. */
    Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    /** Its own checks, the one that says most first. */
    List<WorkloadCheck> ownChecks();

    /** Returns the names of a request's fields, in the order of the values of a call. */
    default List<String> fields(String function) {
        return List.of();
    }

    /** The field of the reply that has the result, for each type of request where that is not {@code value} or {@code messages}. */
    default Map<String, String> resultFields() {
        return Map.of();
    }

    @Override
    default List<WorkloadCheck> checks() {
        return Stream.concat(ownChecks().stream(), Stream.of(new ProgramRuns())).toList();
    }

    @Override
    default Map<String, Binding> bindings() {
        Binding binding = (_, function, values) -> {
            String type = function.replaceFirst("^final-", "");
            return request((type + " " + resultFields().getOrDefault(type, "")).strip(), fields(type), values);
        };
        return Map.of(StoreKind.NODES.id(), binding, StoreKind.RAFT_NODES.id(), binding);
    }

    /** Returns a request with the JSON of each field. */
    static Request request(String type, List<String> fields, List<String> values) {
        return new Request(
                type,
                IntStream.range(0, fields.size())
                        .boxed()
                        .flatMap(index -> Stream.of(fields.get(index), values.get(index)))
                        .toList());
    }

    /** A crash or a flood explains all other verdicts, and an undecided main check says more than one that holds. */
    @Override
    default Optional<String> headline(Evidence evidence) {
        if (new ProgramRuns().evaluate(evidence) instanceof Verdict.Broken crash) {
            return Optional.of(crash.why());
        }
        List<Verdict> verdicts =
                ownChecks().stream().map(check -> check.evaluate(evidence)).toList();
        Optional<String> broken = verdicts.stream()
                .filter(Verdict.Broken.class::isInstance)
                .map(Verdict::why)
                .findFirst();
        Optional<String> flood = new NodeTrace(evidence).flood();
        if (flood.isPresent() && !verdicts.stream().allMatch(Verdict.Holds.class::isInstance)) {
            return Optional.of(flood.get() + broken.map(why -> " " + why).orElse(""));
        }
        return Optional.of(verdicts.getFirst())
                .filter(main -> main instanceof Verdict.Undecided && broken.isEmpty())
                .map(Verdict::why);
    }

    /** One iteration of a client. */
    @FunctionalInterface
    interface Iteration {
        void run(Caller caller) throws InterruptedException;
    }

    /** Runs the clients until the last steady step ends. Each stays with one node, and has one request open. */
    static void runClients(ProgramContext context, Iteration iteration) throws InterruptedException {
        int clients = Math.max(context.clients(), context.members().size());
        context.parallel(IntStream.range(0, clients)
                .<ProgramContext.Task>mapToObj(client -> () -> {
                    Caller caller = context.connect(
                            client,
                            context.members().get(client % context.members().size()));
                    while (context.running()) {
                        iteration.run(caller);
                        Thread.sleep(Duration.ofNanos(ThreadLocalRandom.current()
                                .nextLong(2_000_000_000L * clients / context.ratePerSecond())));
                    }
                })
                .toList());
    }

    /** Runs one iteration on each node, all at the same time. */
    static void onEachNode(ProgramContext context, Iteration iteration) throws InterruptedException {
        context.parallel(IntStream.range(0, context.members().size())
                .<ProgramContext.Task>mapToObj(node -> () -> iteration.run(
                        context.connect(MOST_CLIENTS + node, context.members().get(node))))
                .toList());
    }

    /** The verdict on a program that acknowledged no call of a function. */
    static Verdict noneAcknowledged(Evidence evidence, String function) {
        return noneAcknowledged(evidence, calls(evidence, function), function);
    }

    /** The verdict on a program that acknowledged none of these calls, with its most frequent answer. */
    static Verdict noneAcknowledged(Evidence evidence, List<Operation> calls, String function) {
        if (calls.isEmpty() || IncompleteRun.why(evidence).isPresent()) {
            return new Verdict.Undecided(
                    "not measured", "No %s was acknowledged before the run ended.".formatted(function));
        }
        String answer = Collections.max(
                        calls.stream()
                                .collect(Collectors.groupingBy(
                                        NodeWorkload::answer, TreeMap::new, Collectors.counting()))
                                .entrySet(),
                        Map.Entry.comparingByValue())
                .getKey();
        return new Verdict.Broken(
                "0 of %d".formatted(calls.size()),
                "No %s was acknowledged; most ended with \"%s\". Answer each with %s_ok and in_reply_to."
                        .formatted(function, answer, function),
                List.of());
    }

    /** Returns the start of a text that a program has sent. */
    static String brief(String text) {
        return ForeignText.line(text.length() <= 60 ? text : text.substring(0, 57) + "...");
    }

    /** Returns a broken verdict whose witness is some calls with their answers. */
    static Verdict broken(String measured, String why, Operation... calls) {
        return new Verdict.Broken(
                measured,
                why,
                Stream.of(calls)
                        .distinct()
                        .map(call -> "call %d to %s: %s -> %s"
                                .formatted(
                                        call.id(),
                                        call.endpoint(),
                                        brief(call.name() + " " + Objects.requireNonNullElse(call.argument(), ""))
                                                .strip(),
                                        brief(answer(call))))
                        .toList());
    }

    /** Returns the result of a call, or why it has none. */
    static String answer(Operation call) {
        return switch (call.outcome()) {
            case Outcome.Refused refused -> refused.why();
            case Outcome.Unknown unknown -> unknown.why();
            case Outcome.Acked _, Outcome.AckedLocally _ -> call.result().orElse("nothing");
        };
    }

    /** The verdict on calls that show no mistake: it holds if the run was complete. */
    static Verdict held(Evidence evidence, String measured, String why) {
        return new NodeTrace(evidence).unlessFailed(IncompleteRun.judged(evidence, new Verdict.Holds(measured, why)));
    }

    /** Returns the acknowledged calls of one function, in the order of sending. */
    static List<Operation> acknowledged(Evidence evidence, String function) {
        return calls(evidence, function).stream()
                .filter(call -> call.outcome().acknowledged())
                .toList();
    }

    /** Returns the calls of one function, in the order of sending. */
    static List<Operation> calls(Evidence evidence, String function) {
        return evidence.ops().stream().filter(op -> op.name().equals(function)).toList();
    }
}
