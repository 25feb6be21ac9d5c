package muster.engine.fault;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A drill may take over a lock before its lease expires if the owner used the same state directory and no longer runs. */
class LockRecordTest {

    @TempDir
    Path folder;

    private final ScriptedSite site = ScriptedSite.working(3);

    @Test
    void lockOfKilledDrill_isFreeForSameStateDirectory() throws InterruptedException {
        LockRecord held = held("ours");
        SiteLock killed = SiteLock.take(site, "a drill", held);

        assertThatThrownBy(() -> SiteLock.take(site, "another", held("theirs")))
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.SITE_LOCKED));
        SiteLock next = SiteLock.take(site, "the next", held);

        assertThat(killed.renew(Thread::startVirtualThread))
                .as("the killed one, if it lived")
                .isPresent();
        assertThat(next.renew(Thread::startVirtualThread)).isEmpty();
    }

    @Test
    void record_existsOnlyWhileLockIsHeld() throws InterruptedException {
        LockRecord held = held("ours");
        try (SiteLock other = SiteLock.take(site, "a drill", held("theirs"))) {
            assertThat(other.renew(Thread::startVirtualThread)).isEmpty();
            assertThatThrownBy(() -> SiteLock.take(site, "another", held)).isInstanceOf(UserException.class);
            assertThat(held.exists()).as("after a refusal").isFalse();
        }
        SiteLock lock = SiteLock.take(site, "a drill", held);
        assertThat(held.exists()).isTrue();
        lock.close();
        assertThat(held.exists()).isFalse();
        assertThat(held.release(site)).isEmpty();
    }

    @Test
    void release_keepsLockTakenByAnotherDrill() throws InterruptedException {
        LockRecord ours = held("ours");
        SiteLock killed = SiteLock.take(site, "a drill", ours);
        site.leasesRunOut();
        SiteLock theirs = SiteLock.take(site, "another", held("theirs"));

        assertThat(ours.release(site)).contains("a drill");

        assertThat(killed.renew(Thread::startVirtualThread)).isPresent();
        assertThat(theirs.renew(Thread::startVirtualThread)).isEmpty();
    }

    @Test
    void lockOnReplacedSite_isForgotten() throws InterruptedException {
        LockRecord held = held("ours");
        held.note(new LockRecord.Holder("lab", "an earlier one", "a token", "a drill"));

        assertThat(held.release(site)).isEmpty();
        assertThat(held.exists()).isFalse();
    }

    @Test
    void invalidRecord_isRefusedWithItsPath() throws Exception {
        Files.writeString(folder.resolve("ours"), "no note");

        assertThatThrownBy(() -> SiteLock.take(site, "a drill", held("ours")))
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.LOCK_UNREADABLE).with("file", folder.resolve("ours")));
    }

    private LockRecord held(String name) {
        return new LockRecord(folder.resolve(name));
    }
}
