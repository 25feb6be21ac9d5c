package muster.engine.run;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import muster.engine.run.monitor.StatusPoller;
import org.jspecify.annotations.Nullable;

/** Syncs the history to disk once a second. This limits the possible loss of evidence, and rarely disturbs the disk I/O of the servers. */
final class HistoryFlusher implements AutoCloseable {

    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** The sync to run. */
    interface Force {
        void force() throws IOException;
    }

    private final Force force;
    private final Thread thread;
    private final AtomicReference<@Nullable IOException> failure = new AtomicReference<>();
    private volatile boolean stopped;

    HistoryFlusher(Force force) {
        this.force = force;
        this.thread = Thread.ofPlatform().daemon().name("flusher").start(this::flush);
    }

    /**
     * @throws IOException if a sync failed
     */
    void check() throws IOException {
        IOException error = failure.get();
        if (error != null) {
            throw error;
        }
    }

    @Override
    public void close() {
        stopped = true;
        java.util.concurrent.locks.LockSupport.unpark(thread);
        StatusPoller.join(thread);
    }

    private void flush() {
        while (!stopped) {
            java.util.concurrent.locks.LockSupport.parkNanos(PERIOD.toNanos());
            try {
                force.force();
            } catch (IOException e) {
                failure.compareAndSet(null, e);
                return;
            }
        }
    }
}
