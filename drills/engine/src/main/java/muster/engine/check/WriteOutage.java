package muster.engine.check;

import java.util.Objects;
import java.util.Optional;
import muster.engine.call.Interval;
import muster.engine.evidence.Evidence;

/**
 * The time in which no write could succeed, as proved by the verified faults.
 *
 * @param window that time
 * @param cause the reason, as a phrase that follows "with"
 */
record WriteOutage(Interval window, String cause) {

    /** The name of the fault that fills the store's quota. This package does not depend on the fault classes. */
    static final String QUOTA_FULL = "quota-full";

    /** Returns the proved outage of a run; empty if there is none. */
    static Optional<WriteOutage> of(Evidence evidence) {
        Optional<QuorumLoss> loss = QuorumLoss.of(evidence);
        if (loss.isPresent()) {
            String cause = "%d of %d members dead"
                    .formatted(
                            loss.get().dead().size(), evidence.facts().members().size());
            return Optional.of(new WriteOutage(loss.get().window(), cause));
        }
        return evidence.faults().stream()
                .filter(fault -> fault.fault().equals(QUOTA_FULL) && fault.verified() != null)
                .findFirst()
                .map(fault -> new Interval(
                        Objects.requireNonNull(fault.verified()).toNanos(), QuorumLoss.recoveryBegins(evidence)))
                .filter(window -> window.toNanos() > window.fromNanos())
                .map(window -> new WriteOutage(window, "the store full"));
    }
}
