package muster.engine.fault;

import java.util.function.Consumer;
import java.util.function.LongSupplier;
import muster.engine.cluster.Site;
import muster.engine.evidence.Event;

/**
 * The run, site and lock under which faults are injected.
 *
 * @param run the run's name
 * @param site the site of the target members
 * @param token the token of the site's lock; the nodes compare it before they execute anything
 * @param ledger the record of open faults
 * @param journal receives every event; if it throws, the announced action must not happen
 * @param clock nanoseconds since the run's time zero
 * @param unannounced true if nothing on the nodes or in the ledger may show which fault will be injected
 */
public record InjectionContext(
        String run,
        Site site,
        String token,
        Ledger ledger,
        Consumer<Event> journal,
        LongSupplier clock,
        boolean unannounced) {

    /** Creates the context of announced faults. */
    public InjectionContext(
            String run, Site site, String token, Ledger ledger, Consumer<Event> journal, LongSupplier clock) {
        this(run, site, token, ledger, journal, clock, false);
    }

    /** Returns the same context for faults that are never injected, so that the run's events do not mention them. */
    InjectionContext withoutEvents() {
        return new InjectionContext(run, site, token, ledger, _ -> {}, clock, unannounced);
    }
}
