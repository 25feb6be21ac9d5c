package muster.sites.recovery;

import muster.engine.cluster.Site;
import muster.engine.evidence.StateFolder;
import muster.engine.fault.LockRecord;
import muster.engine.fault.SiteLock;
import muster.engine.run.LeaseRenewer;

/**
 * Keeps drills away from a site during a recovery. A node refuses the lock while a recovery timer is armed on it, regardless of which
 * process armed it. The recovery continues if the lock is lost, because a halt must not stop it.
 */
public final class RecoveryLock implements AutoCloseable {

    private final SiteLock lock;
    private final LeaseRenewer renewer;

    /**
     * Takes the lock.
     *
     * @param command the command line, which others see as the lock's owner
     * @throws muster.engine.error.UserException if the site is locked, or too few of its nodes answer
     */
    public RecoveryLock(Site site, StateFolder state, String command) throws InterruptedException {
        lock = SiteLock.takeForRecovery(site, command, new LockRecord(state.heldLock()));
        renewer = new LeaseRenewer(lock, _ -> {});
    }

    @Override
    public void close() {
        try (lock) {
            renewer.close();
        }
    }
}
