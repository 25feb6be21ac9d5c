package muster.engine.run.load;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import muster.engine.run.monitor.StatusPoller;
import muster.engine.workload.Caller;

/**
 * Sends calls through every client before the load starts, so that the steps of a drill measure the cluster, and not how Muster loads its
 * classes, compiles them and connects. The history has these calls, but no step counts them.
 *
 * <p>Each client sends its next call when the last one has ended. Calls at the rate of the load would queue behind the slow first ones, and
 * that queue would last into the first step.
 */
final class ClientWarmUp {

    /**
     * The warm-up sends as many calls as the load does in this time. With the usual 200 calls per second, the JVM has then compiled what a
     * call executes. A store that is to get few calls also gets few here.
     */
    private static final Duration SHARE = Duration.ofMillis(2500);

    private static final int LEAST_CALLS = 3;

    /** If calls still fail then, the cluster does not serve, and the first step reports that. */
    static final Duration LIMIT = Duration.ofSeconds(10);

    private final LongSupplier clock;
    private final BooleanSupplier stopped;
    private final long limitNanos;
    private final List<Thread> clients = new CopyOnWriteArrayList<>();

    /** @param stopped true to end early */
    ClientWarmUp(LongSupplier clock, BooleanSupplier stopped) {
        this.clock = clock;
        this.stopped = stopped;
        this.limitNanos = clock.getAsLong() + LIMIT.toNanos();
    }

    /** Returns how many calls of a client must succeed in succession, if the load sends this many per second through it. */
    static int calls(double ratePerSecond) {
        return Math.max(LEAST_CALLS, (int) Math.ceil(ratePerSecond * SHARE.toMillis() / 1000));
    }

    /**
     * Starts to send the calls of one client.
     *
     * @param calls how many must succeed in succession
     * @param call sends one call, waits for its end, and returns true if it succeeded
     */
    void start(int calls, BooleanSupplier call) {
        clients.add(Thread.ofVirtual().name("warm-up").start(() -> send(calls, call)));
    }

    /** True if every client has sent its calls. */
    boolean ended() {
        return clients.stream().noneMatch(Thread::isAlive);
    }

    /** Waits until every client has sent its calls. */
    void join() {
        clients.forEach(StatusPoller::join);
    }

    private void send(int calls, BooleanSupplier call) {
        int succeeded = 0;
        while (succeeded < calls && !stopped.getAsBoolean() && clock.getAsLong() < limitNanos) {
            if (call.getAsBoolean()) {
                succeeded++;
            } else {
                succeeded = 0;
                LockSupport.parkNanos(Caller.PAUSE_AFTER_FAILURE.toNanos());
            }
        }
    }
}
