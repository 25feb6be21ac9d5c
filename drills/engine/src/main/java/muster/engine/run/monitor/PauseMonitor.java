package muster.engine.run.monitor;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import muster.engine.evidence.Event;

/**
 * Measures scheduling delays of Muster's own threads. It repeatedly sleeps for one millisecond and records how much longer each sleep took,
 * like Gil Tene's jHiccup. Such a delay looks like an outage of the store, so its length widens the affected time intervals.
 */
public final class PauseMonitor implements AutoCloseable {

    private static final long PAUSE_NANOS = 1_000_000;
    private static final int WORST_KEPT = 100;

    private final RunClock clock;
    private final Thread thread;
    private long[] dueNanos = new long[1 << 16];
    private long[] lateNanos = new long[1 << 16];
    private int count;
    private volatile boolean stopped;

    public PauseMonitor(RunClock clock) {
        this.clock = clock;
        this.thread = Thread.ofPlatform().daemon().name("pause-monitor").start(this::measure);
    }

    /** Returns the longest delay since a time of the run. */
    public synchronized Duration longestSince(long fromNanos) {
        return Duration.ofNanos(IntStream.range(0, count)
                .filter(i -> dueNanos[i] >= fromNanos)
                .mapToLong(i -> lateNanos[i])
                .max()
                .orElse(0));
    }

    /** Stops measuring and returns the result. */
    public Event.PausesMeasured stop() {
        close();
        if (count == 0) {
            return new Event.PausesMeasured(0, 0, List.of());
        }
        long[] sorted = Arrays.copyOf(lateNanos, count);
        Arrays.sort(sorted);
        long p99 = sorted[(int) Math.min(count - 1L, Math.round(count * 0.99))];
        List<Event.Pause> worst = IntStream.range(0, count)
                .mapToObj(i -> new Event.Pause(dueNanos[i], lateNanos[i]))
                .sorted(Comparator.comparingLong(Event.Pause::nanos).reversed())
                .limit(WORST_KEPT)
                .toList();
        return new Event.PausesMeasured(count, p99, worst);
    }

    @Override
    public void close() {
        stopped = true;
        StatusPoller.join(thread);
    }

    private void measure() {
        while (!stopped) {
            long due = clock.getAsLong() + PAUSE_NANOS;
            LockSupport.parkNanos(PAUSE_NANOS);
            keep(due, Math.max(0, clock.getAsLong() - due));
        }
    }

    private synchronized void keep(long due, long late) {
        if (count == lateNanos.length) {
            dueNanos = Arrays.copyOf(dueNanos, count * 2);
            lateNanos = Arrays.copyOf(lateNanos, count * 2);
        }
        dueNanos[count] = due;
        lateNanos[count] = late;
        count++;
    }
}
