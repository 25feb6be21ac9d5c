package muster.engine.report;

import java.time.Duration;
import java.util.Optional;
import muster.engine.check.Gap;
import muster.engine.check.OutageAccount;
import muster.engine.check.OutageAttribution;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * The longest time without an acknowledged write of any client; in a run with a fault, since the first fault.
 *
 * @param writes the number of attempted writes
 * @param gap that time; empty if no write was acknowledged
 * @param account whose time it was; empty if no write was acknowledged
 * @param jitter a shorter time cannot be distinguished from ordinary jitter
 */
record Outage(long writes, Optional<Gap> gap, Optional<OutageAccount> account, Duration jitter) {

    static Outage of(Evidence evidence) {
        OperationList calls = evidence.calls();
        OperationList writes = calls.where(calls::mutates);
        Duration jitter = evidence.facts().prediction().shortestOutage();
        Optional<OutageAttribution.Attributed> found = OutageAttribution.of(evidence);
        return new Outage(
                writes.size(),
                found.map(OutageAttribution.Attributed::gap),
                found.map(OutageAttribution.Attributed::account),
                jitter);
    }

    /** True if the outage is longer than ordinary jitter. */
    boolean noticeable() {
        return gap.isPresent() && (gap.get().open() || gap.get().leastNanos() > jitter.toNanos());
    }
}
