package muster.engine.fault;

import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/** Takes the same step on many nodes, several at a time. In turn, 25 nodes would take longer than their fault lasts. */
final class ConcurrentTurns {
    /** More commands at once would push each other over their time limits on a small machine. */
    private static final int AT_ONCE = 8;

    /** The step on one node. */
    interface Turn<T> {
        void take(T node) throws InterruptedException;
    }

    private ConcurrentTurns() {}

    /**
     * Returns when every turn has ended, whether or not one fails or this thread is interrupted. An interrupt reaches each turn, and stays set.
     *
     * @throws RuntimeException the first failure of a turn
     */
    static <T> void take(Collection<T> nodes, Turn<T> turn) {
        Semaphore running = new Semaphore(AT_ONCE);
        Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        try (ExecutorService threads = Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().name("turn").factory())) {
            nodes.forEach(node -> threads.execute(() -> {
                running.acquireUninterruptibly();
                try {
                    turn.take(node);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                } catch (RuntimeException | Error e) {
                    failures.add(e);
                } finally {
                    running.release();
                }
            }));
        }
        if (failures.peek() instanceof Error error) {
            throw error;
        }
        if (failures.peek() instanceof RuntimeException failure) {
            throw failure;
        }
    }
}
