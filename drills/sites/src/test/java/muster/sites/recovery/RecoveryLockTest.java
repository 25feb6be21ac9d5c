package muster.sites.recovery;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import muster.engine.error.EngineError;
import muster.engine.evidence.StateFolder;
import muster.engine.fault.LockRecord;
import muster.engine.fault.ScriptedSite;
import muster.engine.fault.SiteLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoveryLockTest {

    @TempDir
    Path ours;

    @TempDir
    Path theirs;

    private final ScriptedSite site = ScriptedSite.working(3);

    @Test
    void recovery_keepsDrillsAwayUntilItEnds() throws InterruptedException {
        StateFolder state = new StateFolder(ours);

        try (var _ = new RecoveryLock(site, state, "muster reconcile")) {
            assertThatThrownBy(this::drill).satisfies(error(EngineError.SITE_LOCKED));
            assertThat(state.heldLock()).exists();
        }

        assertThat(state.heldLock()).doesNotExist();
        drill().close();
    }

    @Test
    void runningDrill_keepsTheRecoveryAway() throws InterruptedException {
        StateFolder state = new StateFolder(ours);

        try (var _ = drill()) {
            assertThatThrownBy(() -> new RecoveryLock(site, state, "muster reconcile"))
                    .satisfies(error(EngineError.SITE_LOCKED));
        }

        assertThat(state.heldLock()).doesNotExist();
    }

    @Test
    void lostLock_isLeftToItsNewOwner() throws InterruptedException {
        RecoveryLock recovery = new RecoveryLock(site, new StateFolder(ours), "muster reconcile");
        site.leasesRunOut();

        try (var _ = drill()) {
            recovery.close();

            assertThatThrownBy(() -> new RecoveryLock(site, new StateFolder(ours), "muster reconcile"))
                    .satisfies(error(EngineError.SITE_LOCKED));
        }
    }

    private SiteLock drill() throws InterruptedException {
        return SiteLock.take(site, "muster run", new LockRecord(new StateFolder(theirs).heldLock()));
    }
}
