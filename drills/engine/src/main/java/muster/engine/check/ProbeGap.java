package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.List;
import muster.engine.evidence.Evidence;
import org.jspecify.annotations.Nullable;

/**
 * No outage of a probe, whole or partial, is longer than a limit.
 *
 * @param probe its name; empty for every probe of the run
 */
@JsonTypeName("probe-gap")
public record ProbeGap(String probe, Duration atMost) implements Check, Check.Limit {

    @Override
    public String id() {
        return "probe-gap";
    }

    @Override
    public String allows() {
        return "at most " + Quantities.length(atMost);
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        return ProbeMeasurement.join(
                evidence,
                ProbeMeasurement.of(evidence).stream()
                        .filter(each -> probe.isEmpty() || each.name().equals(probe))
                        .map(this::judge)
                        .toList());
    }

    private Verdict judge(ProbeMeasurement seen) {
        if (seen.doubt() != null) {
            return seen.undecided(seen.doubt());
        }
        if (seen.leastNanos() > atMost.toNanos()) {
            return seen.broken("its outage was longer than " + Quantities.length(atMost), List.of());
        }
        return fits(seen.mostNanos())
                        && seen.outages().stream().allMatch(outage -> outage.stray() || fits(outage.mostNanos()))
                ? seen.holds("no outage was longer than " + Quantities.length(atMost))
                : seen.undecided("an outage may have been shorter or longer than " + Quantities.length(atMost));
    }

    private boolean fits(@Nullable Long nanos) {
        return nanos != null && nanos <= atMost.toNanos();
    }
}
