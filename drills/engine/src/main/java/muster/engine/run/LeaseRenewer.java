package muster.engine.run;

import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import muster.engine.fault.SiteLock;
import muster.engine.run.monitor.StatusPoller;

/** Renews a site's lock after each third of its lease until closed. Reports once if the lock is lost. */
public final class LeaseRenewer implements AutoCloseable {

    private final SiteLock lock;
    private final Consumer<String> lost;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread;

    /**
     * @param lock the lock, which the caller must release after closing this object
     * @param lost receives the reason, on another thread, if the lock is lost
     */
    public LeaseRenewer(SiteLock lock, Consumer<String> lost) {
        this.lock = lock;
        this.lost = lost;
        this.thread = Thread.ofPlatform().daemon().name("lease-renewer").start(this::keep);
    }

    /** Stops the renewals. Waits for one in flight, so that it cannot reach a node after the lock is released. */
    @Override
    public void close() {
        closing.countDown();
        StatusPoller.join(thread);
    }

    private void keep() {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            // The period includes the wait for a slow node, which would otherwise use up its lease.
            long began = System.nanoTime();
            while (!closing.await(began + SiteLock.LEASE.toNanos() / 3 - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                began = System.nanoTime();
                Optional<String> why = lock.renew(threads);
                if (why.isPresent()) {
                    lost.accept(why.get());
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
