package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import muster.engine.call.CallCount;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * Clients are served again in the last steady step, when no fault is active: at most one call in twenty fails, and every member that is
 * called answers. A store may need the first half of that step to get there. This check applies to every run with clients that ends with a
 * steady step after a fault or an action. Undecided if the cluster was not steady before the fault, or if Muster's machine explains the
 * failures.
 *
 * @param excused the variants of a client program that make a mistake on purpose; their calls do not count
 */
@JsonTypeName(ServiceReturns.ID)
public record ServiceReturns(Set<String> excused) implements Check {

    /** The check's name in a report. */
    public static final String ID = "service-returns";

    /** Fewer failed calls can be chance. */
    private static final int NEEDED = 3;

    /** A program may refuse calls, as a follower does. It has not recovered if it acknowledges this many times fewer than at first. */
    private static final int DECLINE = 4;

    /** A decline among fewer calls can be chance. */
    private static final int NEEDED_FOR_DECLINE = 20;

    /** An idle machine pauses a JVM for a few milliseconds. */
    private static final long LONG_PAUSE_NANOS = 100_000_000;

    public ServiceReturns {
        excused = Set.copyOf(excused);
    }

    @Override
    public String id() {
        return ID;
    }

    @Override
    public String allows() {
        return "5% of failed calls";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        List<SteadyPeriod> steps = SteadyPeriod.of(evidence);
        if (steps.isEmpty() || !steps.getLast().afterChange()) {
            return new Verdict.Undecided("not measured", "No steady step followed a fault or an action.");
        }
        SteadyPeriod last = steps.getLast();
        if (!evidence.events(Event.RecoveryFailed.class).isEmpty()) {
            return new Verdict.Undecided("not measured", "A fault was not recovered.");
        }
        List<Operation> calls = sent(evidence, last.time());
        if (calls.isEmpty()) {
            return new Verdict.Undecided("not measured", "No call was sent in the last steady step.");
        }
        List<Operation> atFirst = steps.getFirst().afterChange()
                ? List.of()
                : sent(evidence, steps.getFirst().time());
        String measured = "%s of %s failed at the end"
                .formatted(Quantities.grouped(failed(calls).size()), Quantities.count(calls.size(), "call"));
        Optional<String> problem = problem(calls, atFirst);
        if (problem.isEmpty()) {
            return IncompleteRun.judged(evidence, new Verdict.Holds(measured, "The last steady step was steady."));
        }
        List<Operation> later = sent(evidence, part(last.time(), 1, 2));
        if (later.size() >= NEEDED && problem(later, atFirst).isEmpty()) {
            return IncompleteRun.judged(
                    evidence,
                    new Verdict.Holds(
                            "only in the second half of the last step",
                            "The store needed the first half of the last steady step to recover: %s."
                                    .formatted(problem.get())));
        }
        return Baseline.judged(evidence, notSteady(evidence, last, calls, atFirst, measured, problem.get()));
    }

    private Verdict notSteady(
            Evidence evidence,
            SteadyPeriod last,
            List<Operation> calls,
            List<Operation> atFirst,
            String measured,
            String problem) {
        List<Operation> failed = failed(calls);
        List<Operation> unserved = failed.size() >= NEEDED || !declined(calls, atFirst)
                ? failed
                : calls.stream().filter(call -> !call.outcome().acknowledged()).toList();
        if (unserved.size() < NEEDED) {
            return new Verdict.Undecided(
                    measured,
                    "In the last steady step, %s. That is too few to decide; make the step longer.".formatted(problem));
        }
        Optional<String> machine = machineToBlame(evidence, last, calls, unserved);
        if (machine.isPresent()) {
            return new Verdict.Undecided(
                    measured,
                    "In the last steady step, %s, but this machine was busy (%s). Repeat the run when it is quiet."
                            .formatted(problem, machine.get()));
        }
        return Verdict.Broken.ofCalls(
                evidence,
                unserved.size() == failed.size()
                        ? measured
                        : "%d of %s not served at the end"
                                .formatted(unserved.size(), Quantities.count(calls.size(), "call")),
                "The store did not recover: in the last %s, with no fault active, %s."
                        .formatted(Quantities.length(last.time().widthNanos()), problem),
                unserved.subList(unserved.size() - NEEDED, unserved.size()));
    }

    /**
     * A busy machine is to blame if it stalled, if the failures came and went, if it slowed the other calls down as well, or if the store began
     * to answer only during the step.
     */
    private static Optional<String> machineToBlame(
            Evidence evidence, SteadyPeriod step, List<Operation> calls, List<Operation> unserved) {
        Interval time = step.time();
        LongSummaryStatistics pauses = evidence.events(Event.PausesMeasured.class).stream()
                .flatMap(measured -> measured.worst().stream())
                .filter(pause -> pause.nanos() >= LONG_PAUSE_NANOS
                        && pause.atNanos() <= time.toNanos()
                        && pause.atNanos() + pause.nanos() >= time.fromNanos())
                .mapToLong(Event.Pause::nanos)
                .summaryStatistics();
        boolean stalled = pauses.getSum() * 4 >= time.widthNanos();
        boolean throughout = IntStream.range(0, 3)
                .mapToObj(third -> part(time, third, 3))
                .allMatch(third -> unserved.stream().anyMatch(call -> within(call, third)));
        List<Operation> timedOut = unserved.stream()
                .filter(call -> call.outcome() instanceof Outcome.Unknown)
                .toList();
        boolean slow = !timedOut.isEmpty()
                && medianLatency(calls.stream().filter(call -> !call.failed()).toList()) * 4
                        > Math.max(medianLatency(timedOut), 4 * LONG_PAUSE_NANOS);
        boolean returning =
                calls.stream()
                        .filter(call -> call.outcome().acknowledged())
                        .mapToLong(Operation::doneNanos)
                        .min()
                        .stream()
                        .anyMatch(first -> first > part(time, 0, 3).toNanos());
        return Optional.ofNullable(step.busyMachine())
                .or(() -> pauses.getCount() == 0
                        ? Optional.empty()
                        : Optional.of("Muster paused for up to " + Quantities.length(pauses.getMax())))
                .filter(_ -> stalled || !throughout || slow || returning);
    }

    private static Optional<String> problem(List<Operation> calls, List<Operation> atFirst) {
        List<Operation> failed = failed(calls);
        String counted = Quantities.count(calls.size(), "call");
        if (!new CallCount(calls.size(), failed.size()).steady()) {
            return Optional.of("%s of %s failed".formatted(Quantities.grouped(failed.size()), counted));
        }
        // The client of a silent member waits, and so makes too few calls to show among the others.
        return calls.stream()
                .collect(Collectors.groupingBy(
                        Operation::endpoint, TreeMap::new, Collectors.summarizingInt(call -> call.failed() ? 1 : 0)))
                .entrySet()
                .stream()
                .filter(member -> member.getValue().getCount() >= NEEDED
                        && member.getValue().getMin() == 1)
                .findFirst()
                .map(member -> "%s answered none of %s"
                        .formatted(
                                member.getKey(),
                                Quantities.count(member.getValue().getCount(), "call")))
                .or(() -> acknowledged(calls) == 0 || declined(calls, atFirst)
                        ? Optional.of(
                                "only %s of %s succeeded".formatted(Quantities.grouped(acknowledged(calls)), counted))
                        : Optional.empty());
    }

    private static boolean declined(List<Operation> calls, List<Operation> atFirst) {
        double expected = (double) calls.size() * acknowledged(atFirst) / Math.max(1, atFirst.size());
        return expected >= NEEDED_FOR_DECLINE && acknowledged(calls) * DECLINE < expected;
    }

    /** Returns a view, because a long step has too many calls to hold as objects. */
    private List<Operation> sent(Evidence evidence, Interval time) {
        OperationList calls = evidence.calls();
        return calls.where(index -> calls.sentNanos(index) >= time.fromNanos()
                && calls.sentNanos(index) < time.toNanos()
                && counts(calls.get(index)));
    }

    /** An operation with parts fails with them, so only the outermost ones count. */
    private boolean counts(Operation call) {
        return call.parent() == null && !excused.contains(call.key());
    }

    private static List<Operation> failed(List<Operation> calls) {
        return calls.stream().filter(Operation::failed).toList();
    }

    private static long acknowledged(List<Operation> calls) {
        return calls.stream().filter(call -> call.outcome().acknowledged()).count();
    }

    private static long medianLatency(List<Operation> calls) {
        return calls.stream()
                .mapToLong(Operation::latencyNanos)
                .sorted()
                .skip(calls.size() / 2)
                .findFirst()
                .orElse(0);
    }

    private static Interval part(Interval time, int index, int parts) {
        return new Interval(
                time.fromNanos() + time.widthNanos() * index / parts,
                time.fromNanos() + time.widthNanos() * (index + 1) / parts);
    }

    private static boolean within(Operation call, Interval time) {
        return call.sentNanos() < time.toNanos() && call.doneNanos() >= time.fromNanos();
    }
}
