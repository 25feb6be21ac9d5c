package muster.engine.fault;

import java.util.ArrayList;
import java.util.List;
import muster.engine.cluster.Site;
import muster.engine.error.CodedException;
import muster.engine.evidence.Event;

/** Recovers the faults that an earlier run left open, from the ledger alone. Idempotent, and works while the cluster is down. */
public final class LedgerRecovery {

    private final Ledger ledger;

    /**
     * @param ledger the ledger with the open entries
     */
    public LedgerRecovery(Ledger ledger) {
        this.ledger = ledger;
    }

    /**
     * The result of recovering one entry.
     *
     * @param clean true if the node is clean and the entry is marked as recovered
     * @param evidence what was observed
     */
    public record Outcome(boolean clean, String evidence) {}

    /** Marks an entry as recovered whose site, or instance of the site, no longer exists; the fault ended with it. */
    public void markGoneRecovered(Ledger.Intent intent) {
        ledger.markRecovered(new Ledger.Recovered(intent.run(), intent.injection()));
    }

    /** Reverts the fault, verifies that the node is clean, clears the recovery timer and marks the entry as recovered. */
    public Outcome replay(Site site, Ledger.Intent intent) {
        try {
            String machine = site.machineId(intent.node()).orElse(null);
            if (intent.machine() != null && !intent.machine().equals(machine)) {
                return new Outcome(
                        false,
                        "%s has the machine id %s now, but the fault was injected into %s: nothing was changed there"
                                .formatted(intent.node(), machine, intent.machine()));
            }
            // Another version of Muster may have injected the fault, so the scripts are installed again.
            site.prepare(intent.node());
        } catch (CodedException e) {
            return new Outcome(false, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Outcome(false, "interrupted before the node was contacted");
        }
        List<String> seen = new ArrayList<>();
        List<String> left = new ArrayList<>();
        FaultRecovery faultRecovery =
                new FaultRecovery(site, ledger, intent, event -> collect(event, seen, left), System::nanoTime);
        InjectionProtocol.STANDARD.close(faultRecovery);
        return left.isEmpty()
                ? new Outcome(true, String.join("; ", seen))
                : new Outcome(false, String.join("; ", left));
    }

    private static void collect(Event event, List<String> seen, List<String> left) {
        if (event instanceof Event.RecoveryVerified clean) {
            seen.add(clean.evidence());
        } else if (event instanceof Event.FaultDisarmed disarmed) {
            seen.add(disarmed.evidence());
        } else if (event instanceof Event.RecoveryFailed unclean) {
            left.add(unclean.evidence());
        }
    }
}
