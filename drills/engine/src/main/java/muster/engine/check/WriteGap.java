package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import muster.engine.call.Interval;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * Limits the write outage: the longest time between two consecutive acknowledged writes of any clients, since the first fault. The result
 * is an interval (see {@link Gaps}), widened by Muster's own scheduling delays at its ends. A single acknowledged write ends the outage.
 * Muster's own time does not count (see {@link OutageAccount}).
 *
 * <p>Undecided if the interval contains the limit, if scheduling delays were not measured, or if the cluster was not steady before the
 * fault (see {@link Baseline}). Also undecided if there were fewer than ten write attempts per length of the limit during the fault,
 * because a gap of that length could then go unnoticed between two attempts.
 *
 * @param atMost the longest allowed outage
 */
@JsonTypeName("write-gap")
public record WriteGap(DurationLimit atMost) implements Check, Check.Limit {

    private static final int ATTEMPTS_PER_LIMIT = 10;

    @Override
    public String id() {
        return "write-gap";
    }

    @Override
    public String allows() {
        return switch (atMost) {
            case DurationLimit.Predicted predicted -> "at most the prediction";
            case DurationLimit.Fixed fixed -> "at most " + Quantities.length(fixed.length());
        };
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        if (!atMost.known(evidence)) {
            return new Verdict.Undecided(
                    "not measured", "Nothing is predicted for this store. Give a fixed limit, such as at-most: 2s.");
        }
        OperationList calls = evidence.calls();
        OperationList writes = calls.where(calls::mutates);
        if (writes.isEmpty()) {
            return new Verdict.Undecided("not measured", "No write was attempted.");
        }
        if (evidence.worstStallNanos().isEmpty()) {
            return new Verdict.Undecided(
                    "not measured", "Muster's own pauses were not measured, so a gap may be one of them.");
        }
        Optional<OutageAttribution.Attributed> gap = OutageAttribution.of(evidence);
        if (gap.isEmpty()) {
            return new Verdict.Undecided(
                    "not measured", "None of %s was acknowledged.".formatted(Quantities.count(writes.size(), "write")));
        }
        return Baseline.judged(
                evidence,
                IncompleteRun.judged(evidence, evaluate(evidence, writes, gap.get())),
                Baseline.gap(evidence, writes, atMost.in(evidence), "write"));
    }

    private Verdict evaluate(Evidence evidence, OperationList writes, OutageAttribution.Attributed outage) {
        Gap gap = outage.gap();
        String own = outage.account().nanos(OutageAccount.Cause::ofMuster) > 0 ? ", without Muster's own time" : "";
        Duration limit = atMost.in(evidence);
        String measured = gap.describe();
        long early = Baseline.earlyNanos(evidence, gap);
        if (gap.leastNanos() > limit.toNanos() && gap.leastNanos() - early <= limit.toNanos()) {
            return new Verdict.Undecided(
                    measured,
                    "Writes stopped %s before the fault. After the fault, the outage was within the limit of %s."
                            .formatted(Quantities.length(early), Quantities.length(limit)));
        }
        if (gap.leastNanos() > limit.toNanos()) {
            return new Verdict.Broken(
                    measured,
                    "No write was acknowledged for %s; %s was allowed."
                            .formatted(measured + own, Quantities.length(limit)),
                    Stream.concat(Stream.of(between(evidence, gap)), doneLast(evidence, gap).stream())
                            .toList());
        }
        if (gap.open()) {
            return new Verdict.Undecided(
                    measured,
                    "No write was acknowledged after %s, until the load ended."
                            .formatted(Quantities.moment(evidence, gap.window().fromNanos())));
        }
        Optional<String> sparse = tooSparse(evidence, writes, limit);
        if (sparse.isPresent()) {
            return new Verdict.Undecided(measured, sparse.get());
        }
        if (gap.mostNanos() > limit.toNanos()) {
            return new Verdict.Undecided(
                    measured,
                    "It lasted between %s and %s, so it may or may not exceed the limit of %s."
                            .formatted(
                                    Quantities.length(gap.leastNanos()),
                                    Quantities.length(gap.mostNanos()),
                                    Quantities.length(limit)));
        }
        return new Verdict.Holds(
                measured,
                "The longest time between two acknowledged writes was %s; %s was allowed."
                        .formatted(measured + own, Quantities.length(limit)));
    }

    private static String between(Evidence evidence, Gap gap) {
        return "the last write before it was acknowledged at %s, %s"
                .formatted(
                        Quantities.moment(evidence, gap.window().fromNanos()),
                        gap.open()
                                ? "and none after it"
                                : "the first one after it, number %d, at %s"
                                        .formatted(
                                                gap.first(),
                                                Quantities.moment(
                                                        evidence, gap.window().toNanos())));
    }

    /**
     * Returns the last injection or recovery before the end of the gap. A server's restart can cause a longer outage than its failure, so
     * the report names the one that caused the gap.
     */
    private static Optional<String> doneLast(Evidence evidence, Gap gap) {
        Map<Long, String> done = new TreeMap<>();
        for (Evidence.FaultRecord fault : evidence.faults()) {
            String what = "%s of %s".formatted(fault.fault(), fault.member());
            if (fault.injected() != null) {
                done.put(fault.injected().fromNanos(), what);
            }
            if (fault.recovered() != null) {
                done.put(fault.recovered().fromNanos(), "the recovery of " + what);
            }
        }
        return done.entrySet().stream()
                .filter(each -> each.getKey() <= gap.window().toNanos())
                .reduce((earlier, later) -> later)
                .map(last -> "last step before it ended: %s, from %s on"
                        .formatted(last.getValue(), Quantities.moment(evidence, last.getKey())));
    }

    private static Optional<String> tooSparse(Evidence evidence, OperationList writes, Duration limit) {
        Optional<Interval> fault = evidence.faultWindow();
        Interval window = fault.orElseGet(() -> new Interval(
                writes.getFirst().dueNanos(),
                Math.max(writes.getFirst().dueNanos(), writes.getLast().dueNanos())));
        long attempts = writes.where(index ->
                        writes.sentNanos(index) >= window.fromNanos() && writes.sentNanos(index) <= window.toNanos())
                .size();
        long needed = Math.max(
                ATTEMPTS_PER_LIMIT,
                Math.ceilDiv(window.widthNanos() * ATTEMPTS_PER_LIMIT, Math.max(1, limit.toNanos())));
        if (attempts >= needed) {
            return Optional.empty();
        }
        return Optional.of("Only %s attempted while %s; %d are needed to measure a gap of %s."
                .formatted(
                        attempts == 1 ? "1 write was" : "%d writes were".formatted(attempts),
                        fault.isPresent() ? "a fault was active" : "the load ran",
                        needed,
                        Quantities.length(limit)));
    }
}
