package muster.engine.run.monitor;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import muster.engine.call.Operation;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import org.jspecify.annotations.Nullable;

/** The current state of a run, for progress displays. Reading it does not affect the run. Thread-safe. */
public final class LiveStats {

    private static final Logger LOG = Logger.getLogger(LiveStats.class.getName());

    private final List<Member> members;
    private final RunClock clock;
    private final Map<String, StatusSample> latest = new ConcurrentHashMap<>();
    private final AtomicLong writesAcknowledged = new AtomicLong();
    private final AtomicLong readsAcknowledged = new AtomicLong();
    private final AtomicLong functionsAnswered = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final List<Consumer<Operation>> listeners = new CopyOnWriteArrayList<>();
    private volatile Map<String, LiveStats> secondary = Map.of();
    private final Map<String, LiveStats> probes = new ConcurrentHashMap<>();
    private volatile long lastWriteNanos = Long.MIN_VALUE;

    public LiveStats(List<Member> members, RunClock clock) {
        this.members = members;
        this.clock = clock;
    }

    /** Returns the latest status of every member; omits members without one. */
    public LeadershipView view() {
        return new LeadershipView(members.stream()
                .map(member -> latest.get(member.name()))
                .filter(java.util.Objects::nonNull)
                .toList());
    }

    /** Returns the state of each secondary store, by its name. */
    public Map<String, LiveStats> secondary() {
        return secondary;
    }

    /** Returns the state of each probe by its name. The run adds them before it announces itself. */
    public Map<String, LiveStats> probes() {
        return probes;
    }

    public void addSecondary(Map<String, LiveStats> stores) {
        secondary = Map.copyOf(stores);
    }

    /** Returns the latest status of one member; null if there is none yet. */
    public @Nullable StatusSample latestSample(String member) {
        return latest.get(member);
    }

    /** The number of acknowledged writes so far. */
    public long writesAcknowledged() {
        return writesAcknowledged.get();
    }

    /** The number of acknowledged reads so far. */
    public long readsAcknowledged() {
        return readsAcknowledged.get();
    }

    /** The number of calls of a client program that were acknowledged or refused so far. A refusal is an answer to such a call. */
    public long functionsAnswered() {
        return functionsAnswered.get();
    }

    /** The number of calls that were refused, or whose outcome was unknown when their client stopped waiting. */
    public long failed() {
        return failed.get();
    }

    /** Nanoseconds since the run's time zero. */
    public long nowNanos() {
        return clock.getAsLong();
    }

    /** Nanoseconds since the last acknowledged write; -1 if there is none yet. */
    public long sinceLastWriteNanos() {
        long last = lastWriteNanos;
        return last == Long.MIN_VALUE ? -1 : clock.getAsLong() - last;
    }

    /**
     * Passes every call that ends from now on to a listener. It runs on the thread that ended the call, so it must be fast. A listener that
     * throws is removed.
     */
    public void onEnded(Consumer<Operation> listener) {
        listeners.add(listener);
    }

    private void deliver(Consumer<Operation> listener, Operation op) {
        try {
            listener.accept(op);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "a listener for calls failed and was removed", e);
            listeners.remove(listener);
        }
    }

    void recordSample(StatusSample sample) {
        latest.put(sample.member(), sample);
    }

    public void ended(Operation op) {
        listeners.forEach(listener -> deliver(listener, op));
        if (op.kind() == Operation.Kind.FUNCTION) {
            (op.failed() ? failed : functionsAnswered).incrementAndGet();
            return;
        }
        if (!op.outcome().acknowledged()) {
            failed.incrementAndGet();
            return;
        }
        if (op.mutates()) {
            writesAcknowledged.incrementAndGet();
            lastWriteNanos = op.doneNanos();
            return;
        }
        if (!op.kind().local()) {
            readsAcknowledged.incrementAndGet();
        }
    }
}
