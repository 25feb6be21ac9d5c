package muster.engine.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.Gap;
import muster.engine.check.Quantities;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;
import muster.engine.member.LeadershipView;
import muster.engine.member.Terminology;
import org.jspecify.annotations.Nullable;

/**
 * Determines the phases of a failover. The time of each phase is the interval in which it was observed, counted from the fault. A phase
 * that was not observed is undecided, with the reason, and never estimated. A phase that does not apply to the fault is marked so.
 */
final class Phases {

    private final Evidence evidence;
    private final Outage outage;
    private final long zeroNanos;
    private final Terminology terms;
    private final List<Findings.Phase> phases = new ArrayList<>();

    private Phases(Evidence evidence, Outage outage, long zeroNanos) {
        this.evidence = evidence;
        this.outage = outage;
        this.zeroNanos = zeroNanos;
        this.terms = Terminology.of(evidence.facts().store());
    }

    /** Returns the phases; none if there was no fault, neither injected nor inferred. */
    static List<Findings.Phase> of(Evidence evidence, Outage outage) {
        Optional<Interval> window = evidence.faultWindow();
        if (window.isPresent()) {
            Phases phases = new Phases(evidence, outage, window.get().fromNanos());
            phases.injected();
            return phases.rest();
        }
        return InferredFault.of(evidence)
                .map(fault -> {
                    Phases phases = new Phases(evidence, outage, fault.at().fromNanos());
                    phases.reached("fault inferred", fault.at(), fault.text());
                    return phases.rest();
                })
                .orElse(List.of());
    }

    private List<Findings.Phase> rest() {
        firstFailure();
        ordered();
        leaderChange();
        firstAcknowledged();
        redundancy();
        return List.copyOf(phases);
    }

    private void injected() {
        List<Evidence.FaultRecord> faults = evidence.faults().stream()
                .filter(fault -> fault.injected() != null)
                .toList();
        String text = faults.stream()
                .map(fault -> "%s of %s".formatted(fault.fault(), fault.member()))
                .reduce((left, right) -> left + ", " + right)
                .orElse("");
        long to = faults.stream()
                .mapToLong(fault -> Objects.requireNonNull(fault.injected()).toNanos())
                .max()
                .orElse(zeroNanos);
        reached("injected", new Interval(zeroNanos, to), text);
    }

    private void firstFailure() {
        OperationList calls = evidence.calls();
        Optional<Operation> first = calls
                .where(index -> calls.doneNanos(index) >= zeroNanos
                        && calls.doneNanos(index) < Long.MAX_VALUE
                        && !calls.answered(index))
                .stream()
                .min(Comparator.comparingLong(Operation::sentNanos));
        if (first.isEmpty()) {
            notReached("first failed call", "does not apply: no call failed");
            return;
        }
        Operation op = first.get();
        reached(
                "first failed call",
                new Interval(op.sentNanos(), op.sentNanos()),
                "sent to %s; after %s: %s"
                        .formatted(
                                op.endpoint(),
                                Quantities.length(op.doneNanos() - op.sentNanos()),
                                TrafficTable.describe(op.outcome())));
    }

    private void leaderChange() {
        LeaderChange leaderChange = new LeaderChange(evidence, zeroNanos);
        Optional<LeadershipView.AgreedLeader> old = leaderChange.before();
        if (old.isEmpty()) {
            String why = "undecided: there was no single %s before the fault".formatted(terms.leader());
            notReached(terms.leaderLost(), why);
            notReached(terms.agreed(), why);
            return;
        }
        Optional<LeaderChange.Successor> next = leaderChange.after(old.get().term());
        boolean hit = evidence.faults().stream()
                .anyMatch(fault -> fault.member().equals(old.get().leader()));
        if (next.isEmpty() && !hit) {
            String why = "does not apply: %s led before and after"
                    .formatted(old.get().leader());
            notReached(terms.leaderLost(), why);
            notReached(terms.agreed(), why);
            return;
        }
        Optional<Interval> leaderLost = leaderChange.leaderLost(old.get());
        String leader = "%s in %s %d"
                .formatted(old.get().leader(), terms.term(), old.get().term());
        if (leaderLost.isPresent()) {
            reached(terms.leaderLost(), leaderLost.get(), "no %s still reported %s".formatted(terms.member(), leader));
        } else {
            notReached(
                    terms.leaderLost(),
                    "undecided: a %s still reported %s at its last poll".formatted(terms.member(), leader));
        }
        if (next.isPresent()) {
            reached(terms.agreed(), next.get().at(), successor(next.get()));
        } else {
            notReached(terms.agreed(), "undecided: no other %s was seen".formatted(terms.leader()));
        }
    }

    private String successor(LeaderChange.Successor next) {
        return Promotions.elects(evidence)
                ? "a majority reported %s in %s %d".formatted(next.leader(), terms.term(), next.term())
                : "%s reported that it is out of recovery, on timeline %d".formatted(next.leader(), next.term());
    }

    /**
     * Adds the start of a promotion by the drill. In a store without elections, the time before it is an operator's reaction time and not
     * the store's.
     */
    private void ordered() {
        Promotions.first(evidence, zeroNanos).ifPresent(order -> {
            reached(
                    "promotion ordered",
                    new Interval(order.atNanos(), order.atNanos()),
                    "%s, by this drill, whose wait before it stands for failure detection".formatted(order.member()));
        });
    }

    private void firstAcknowledged() {
        String name = RunFigures.FIRST_WRITE;
        if (outage.gap().isEmpty()) {
            notReached(name, "undecided: no write was acknowledged");
            return;
        }
        Gap gap = outage.gap().get();
        if (!ofTheFault(gap) || (!outage.noticeable() && !hasFailedWrite(gap))) {
            notReached(name, "does not apply: writes continued");
            return;
        }
        if (gap.open()) {
            notReached(name, "undecided: no write was acknowledged again before the load ended");
            return;
        }
        Operation op = evidence.calls().find(gap.first()).orElseThrow();
        reached(name, gap.ended(), "call %d to %s%s".formatted(op.id(), op.endpoint(), answeredElsewhere(op)));
    }

    /** Names the member that served a call, if it is not the one that the client contacted first while it looked for the primary. */
    private static String answeredElsewhere(Operation op) {
        return op.outcome() instanceof Outcome.Acked acked
                        && !acked.stamp().member().equals(op.endpoint())
                ? ", served by " + acked.stamp().member()
                : "";
    }

    /** True if the gap overlaps the time from the injection to the leader change. Any other gap has a different cause. */
    private boolean ofTheFault(Gap gap) {
        long changedNanos = phases.stream()
                .map(Findings.Phase::at)
                .filter(Objects::nonNull)
                .mapToLong(Interval::toNanos)
                .max()
                .orElse(0);
        return gap.window().toNanos() >= zeroNanos && gap.window().fromNanos() <= zeroNanos + changedNanos;
    }

    /** True if a write failed within the gap. Then even a short gap counts as an interruption. */
    private boolean hasFailedWrite(Gap gap) {
        OperationList calls = evidence.calls();
        return IntStream.range(0, calls.size())
                .anyMatch(index -> calls.mutates(index)
                        && !calls.answered(index)
                        && calls.sentNanos(index) >= gap.window().fromNanos()
                        && calls.sentNanos(index) <= gap.window().toNanos());
    }

    private void redundancy() {
        String name = RunFigures.REDUNDANCY;
        List<Event.RedundancyMissed> missed = evidence.events(Event.RedundancyMissed.class);
        if (!missed.isEmpty()) {
            phases.add(new Findings.Phase(
                    name, null, "not reached: " + missed.getFirst().text(), true));
            return;
        }
        List<Event.RedundancyReached> reached = evidence.events(Event.RedundancyReached.class);
        if (reached.isEmpty()) {
            notReached(name, "undecided: the run did not wait for it");
            return;
        }
        reached(name, reached.getLast().reached(), reached.getLast().text());
    }

    private void reached(String name, Interval at, String text) {
        phase(name, new Interval(at.fromNanos() - zeroNanos, at.toNanos() - zeroNanos), text);
    }

    private void notReached(String name, String why) {
        phase(name, null, why);
    }

    private void phase(String name, @Nullable Interval at, String text) {
        phases.add(new Findings.Phase(name, at, text, false));
    }
}
