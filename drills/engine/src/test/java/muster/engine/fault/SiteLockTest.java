package muster.engine.fault;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteLockTest {

    @TempDir
    Path state;

    private final ScriptedSite site = ScriptedSite.working(3);

    @Test
    void unresponsiveNode_doesNotPreventRenewalOnOthers() throws InterruptedException {
        CountDownLatch answers = new CountDownLatch(1);
        try (SiteLock lock = SiteLock.take(site, "a drill", new LockRecord(state.resolve("lock")))) {
            site.mute("n1", answers);

            assertThat(lock.renew(Thread::startVirtualThread)).isEmpty();
            assertThat(site.renewed()).containsExactlyInAnyOrder("n2", "n3");
            answers.countDown();
        }
    }

    @Test
    void lockExpiredOnMajority_isReportedWithNode() throws InterruptedException {
        try (SiteLock lock = SiteLock.take(site, "a drill", new LockRecord(state.resolve("lock")))) {
            assertThat(lock.renew(Thread::startVirtualThread)).isEmpty();
            site.leasesRunOut();
            assertThat(lock.renew(Thread::startVirtualThread)).contains("n3: the lock's lease has run out");
        }
    }

    @Test
    void lockWithoutMajority_isRefused() {
        ScriptedSite two = ScriptedSite.working(2);
        CountDownLatch answers = new CountDownLatch(0);
        two.mute("n2", answers);

        assertThatThrownBy(() -> SiteLock.take(two, "a drill", new LockRecord(state.resolve("lock"))))
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.TOO_FEW_NODES_LOCKED)
                        .with("locked", 1)
                        .with("count", 2)
                        .with("majority", 2)
                        .containing("reason", "n2"));
    }
}
