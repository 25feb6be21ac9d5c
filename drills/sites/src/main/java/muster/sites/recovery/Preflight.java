package muster.sites.recovery;

import java.util.List;
import muster.engine.error.UserException;
import muster.engine.fault.Ledger;
import muster.engine.run.HaltFlag;
import muster.engine.run.StateLock;
import muster.sites.SiteContext;
import muster.sites.error.SiteError;

/** The checks before every drill. */
public final class Preflight {

    private Preflight() {}

    /**
     * Checks that a drill may start.
     *
     * @throws UserException if drills are halted, if another drill is running, or if an earlier one left something open
     */
    public static void require(SiteContext context) {
        new HaltFlag(context.state()).refuseIfSet();
        // Check this first, because the open faults of a running drill are not leftovers.
        StateLock.heldBy(context.state()).ifPresent(holder -> {
            throw new UserException(
                    SiteError.ANOTHER_DRILL_RUNS.with(holder), "wait until it ends, or stop it: muster halt \"why\"");
        });
        List<Ledger.Intent> left = Ledger.openIn(context.state().ledger());
        if (!left.isEmpty()) {
            throw OpenFaults.refusal(left);
        }
        OpenReconciliation.refuse(context);
    }
}
