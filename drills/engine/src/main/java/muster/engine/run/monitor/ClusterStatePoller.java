package muster.engine.run.monitor;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import muster.engine.call.Interval;
import muster.engine.cluster.ClusterStateSource;
import muster.engine.evidence.Event;
import org.jspecify.annotations.Nullable;

/** Queries the state of nodes and pods twice a second and records changes. */
public final class ClusterStatePoller implements AutoCloseable {

    private static final Duration PERIOD = Duration.ofMillis(500);
    private static final Duration DEADLINE = Duration.ofSeconds(2);

    private final ClusterStateSource stateSource;
    private final Journal journal;
    private final RunClock clock;
    private final Map<String, LastState> known = new TreeMap<>();
    private @Nullable Thread thread;
    private volatile boolean closing;

    /** The last known state of an object, and when it was requested. */
    private record LastState(String state, long askedNanos) {}

    public ClusterStatePoller(ClusterStateSource stateSource, Journal journal, RunClock clock) {
        this.stateSource = stateSource;
        this.journal = journal;
        this.clock = clock;
    }

    public void start() {
        thread = Thread.ofVirtual().name("cluster-state").start(this::watch);
    }

    /** Cancels the request in flight and ignores its result, because this cancellation would cause the error. */
    @Override
    public void close() {
        closing = true;
        if (thread != null) {
            thread.interrupt();
            StatusPoller.join(thread);
        }
    }

    private void watch() {
        try {
            while (true) {
                long asked = clock.getAsLong();
                Map<String, String> states = stateSource.inspect(DEADLINE);
                if (closing) {
                    return;
                }
                states.forEach((what, state) -> take(what, state, asked));
                Thread.sleep(PERIOD);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void take(String what, String state, long askedNanos) {
        LastState before = known.put(what, new LastState(state, askedNanos));
        if (before != null && !before.state().equals(state)) {
            Interval between = new Interval(before.askedNanos(), clock.getAsLong());
            journal.accept(new Event.ClusterStateChanged(what, before.state(), state, between));
        }
    }
}
