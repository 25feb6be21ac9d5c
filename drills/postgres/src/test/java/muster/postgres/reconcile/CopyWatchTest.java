package muster.postgres.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import muster.engine.error.ClusterException;
import muster.engine.error.FakeError;
import muster.postgres.reconcile.standby.DiskSpace;
import muster.postgres.reconcile.standby.LosingNode;
import muster.postgres.reconcile.survey.DataProgress;
import org.junit.jupiter.api.Test;

final class CopyWatchTest {

    private static final long START = 10_000_000_000L;
    private static final long EACH = 100_000_000L;

    private final BlockingQueue<DataProgress> seen = new LinkedBlockingQueue<>();
    private final ReconcileListener listener = new ReconciliationTest.Silent() {
        @Override
        public void copied(DataProgress progress) {
            seen.add(progress);
        }
    };

    /** Returns a node whose disk loses the same space between two questions. */
    private static LosingNode copying(boolean running) {
        AtomicLong free = new AtomicLong(START);
        return (LosingNode) Proxy.newProxyInstance(
                LosingNode.class.getClassLoader(), new Class<?>[] {LosingNode.class}, (_, method, _) -> {
                    if (method.getName().equals("space")) {
                        return List.of(new DiskSpace("p1", "/data", free.getAndAdd(-EACH)));
                    }
                    assertThat(method.getName()).isEqualTo("copySpace");
                    if (!running) {
                        throw new ClusterException(FakeError.FAILED.with("the server does not run"));
                    }
                    return new LosingNode.CopySpace(5 * EACH, START);
                });
    }

    private DataProgress second(boolean running) throws InterruptedException {
        try (CopyWatch _ = CopyWatch.start(copying(running), listener, Duration.ofMillis(20))) {
            assertThat(seen.poll(10, TimeUnit.SECONDS)).isNotNull();
            DataProgress second = seen.poll(10, TimeUnit.SECONDS);
            assertThat(second).isNotNull();
            return second;
        }
    }

    @Test
    void copy_isReportedWithItsSize() throws Exception {
        DataProgress progress = second(true);
        assertThat(progress.bytes()).isEqualTo(2 * EACH);
        assertThat(progress.size()).isEqualTo(5 * EACH);
        assertThat(progress.secondsLeft()).isPositive();
    }

    @Test
    void stoppedServer_hasNoKnownSize() throws Exception {
        assertThat(second(false).size()).isZero();
    }
}
