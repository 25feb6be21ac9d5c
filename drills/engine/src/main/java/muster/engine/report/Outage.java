package muster.engine.report;

import java.time.Duration;
import java.util.Optional;
import muster.engine.check.Gap;
import muster.engine.check.Gaps;
import muster.engine.check.Quantities;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * The longest time without an acknowledged write of any client; in a run with a fault, since the first fault.
 *
 * @param writes the number of attempted writes
 * @param gap that time; empty if no write was acknowledged
 * @param jitter a shorter time cannot be distinguished from ordinary jitter
 */
record Outage(long writes, Optional<Gap> gap, Duration jitter) {

    static Outage of(Evidence evidence) {
        OperationList calls = evidence.calls();
        OperationList writes = calls.where(calls::mutates);
        Duration jitter = evidence.facts().prediction().shortestOutage();
        return new Outage(writes.size(), Gaps.longest(writes, evidence.judged(), evidence::stallNanosAt), jitter);
    }

    /** True if the outage is longer than ordinary jitter. */
    boolean noticeable() {
        return gap.isPresent() && (gap.get().open() || gap.get().leastNanos() > jitter.toNanos());
    }

    /** Describes the length: as one number if the uncertainty is small, otherwise as two. */
    String length() {
        Gap known = gap.orElseThrow();
        if (known.open()) {
            return "more than " + Quantities.length(known.leastNanos());
        }
        long uncertainty = known.mostNanos() - known.leastNanos();
        return uncertainty * 10 <= known.mostNanos()
                ? Quantities.length(known.leastNanos() + uncertainty / 2)
                : "%s to %s".formatted(Quantities.length(known.leastNanos()), Quantities.length(known.mostNanos()));
    }
}
