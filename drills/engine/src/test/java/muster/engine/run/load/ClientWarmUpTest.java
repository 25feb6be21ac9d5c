package muster.engine.run.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import muster.engine.run.monitor.StatusPoller;
import org.junit.jupiter.api.Test;

class ClientWarmUpTest {

    private final AtomicLong clock = new AtomicLong();
    private final AtomicBoolean stopped = new AtomicBoolean();
    private final ClientWarmUp warmUp = new ClientWarmUp(clock::get, stopped::get);

    @Test
    void client_mustSucceedInSuccession() {
        AtomicInteger sent = new AtomicInteger();

        warmUp.start(5, () -> sent.incrementAndGet() != 4);
        warmUp.join();

        // Three calls succeed and the fourth fails, so that five more are needed.
        assertThat(sent).hasValue(9);
    }

    @Test
    void warmUp_endsWithItsLastClient() throws Exception {
        CountDownLatch answer = new CountDownLatch(1);
        AtomicInteger sent = new AtomicInteger();

        warmUp.start(1, () -> true);
        warmUp.start(2, () -> {
            StatusPoller.join(Thread.ofVirtual().start(() -> await(answer)));
            return sent.incrementAndGet() > 0;
        });

        assertThat(warmUp.ended()).isFalse();
        answer.countDown();
        warmUp.join();
        assertThat(warmUp.ended()).isTrue();
        assertThat(sent).hasValue(2);
    }

    @Test
    void warmUp_endsAtItsLimitIfCallsKeepFailing() {
        AtomicInteger sent = new AtomicInteger();

        warmUp.start(5, () -> {
            sent.incrementAndGet();
            clock.addAndGet(ClientWarmUp.LIMIT.toNanos() / 4);
            return false;
        });
        warmUp.join();

        assertThat(sent).hasValue(4);
    }

    @Test
    void warmUp_endsWhenTheLoadIsStopped() {
        warmUp.start(5, () -> {
            stopped.set(true);
            return false;
        });

        warmUp.join();

        assertThat(warmUp.ended()).isTrue();
    }

    @Test
    void calls_followTheRateOfTheLoad() {
        assertThat(ClientWarmUp.calls(200 / 8.0)).isEqualTo(63);
        assertThat(ClientWarmUp.calls(4 / 6.0)).isEqualTo(3);
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
