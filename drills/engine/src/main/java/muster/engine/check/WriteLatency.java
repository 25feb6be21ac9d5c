package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import muster.engine.evidence.Evidence;

/**
 * How long a write took during a fault: the median of those that were acknowledged. Undecided if fewer than ten were, or if
 * writes took longer than allowed already before the first fault.
 *
 * @param atMost the longest median that is allowed
 */
@JsonTypeName("write-latency")
public record WriteLatency(Duration atMost) implements Check, Check.Limit {

    @Override
    public String id() {
        return "write-latency";
    }

    @Override
    public String allows() {
        return "at most %s for the median write".formatted(Quantities.length(atMost));
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        List<LatencyPeriod> periods = LatencyPeriod.of(evidence);
        Optional<LatencyPeriod> slowest = periods.stream()
                .filter(period -> !period.faults().isEmpty())
                .max(Comparator.comparingLong(LatencyPeriod::medianNanos));
        if (slowest.isEmpty()) {
            return new Verdict.Undecided(
                    "not measured",
                    "Fewer than %d writes were acknowledged during a fault.".formatted(LatencyPeriod.NEEDED));
        }
        List<LatencyPeriod> quiet =
                periods.stream().filter(period -> period.faults().isEmpty()).toList();
        String measured = Quantities.length(slowest.get().medianNanos())
                + quiet.stream()
                        .min(Comparator.comparingLong(LatencyPeriod::medianNanos))
                        .map(period -> "; %s without a fault".formatted(Quantities.length(period.medianNanos())))
                        .orElse("");
        String why = "With %s, the median latency of %s was at most %s."
                .formatted(
                        slowest.get().faults(),
                        Quantities.count(slowest.get().writes(), "write"),
                        Quantities.length(slowest.get().medianNanos()));
        Verdict verdict = exceeds(slowest.get())
                ? new Verdict.Broken(measured, why, List.of())
                : IncompleteRun.judged(evidence, new Verdict.Holds(measured, why));
        return Baseline.judged(
                evidence,
                verdict,
                quiet.stream()
                        .limit(1)
                        .filter(this::exceeds)
                        .findFirst()
                        .map(period -> "the median write took %s".formatted(Quantities.length(period.medianNanos()))));
    }

    private boolean exceeds(LatencyPeriod period) {
        return period.medianNanos() > atMost.toNanos();
    }

    @Override
    public Optional<CheckFigures> counts(Evidence evidence) {
        return Optional.of(new CheckFigures(
                List.of("Active faults", "Writes", "Median", "p99"),
                LatencyPeriod.of(evidence).stream()
                        .map(period -> CheckFigures.row(
                                period.faults().isEmpty() ? "none" : period.faults(),
                                Quantities.grouped(period.writes()),
                                Quantities.length(period.medianNanos()),
                                Quantities.length(period.p99Nanos())))
                        .toList()));
    }
}
