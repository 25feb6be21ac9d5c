package muster.engine.run.monitor;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import muster.engine.cluster.Store;
import muster.engine.drill.Drill;
import muster.engine.json.Json;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.member.StoreKind;
import muster.engine.storage.ChecksummedLog;
import org.jspecify.annotations.Nullable;

/** Polls the status of every member, usually forty times a second. Each member has its own thread and connection. */
public final class StatusPoller implements AutoCloseable {

    /** Half of the longest period that can still resolve the phases of a leader change. */
    public static final Duration PERIOD = Duration.ofMillis(25);

    /** The longest drill with that period. The status samples of a longer one would not fit into memory. */
    private static final Duration LONG_DRILL = Duration.ofMinutes(30);

    private static final Duration LONG_DRILL_PERIOD = Duration.ofMillis(200);

    /** At the usual period, the requests take a seventh of two cores, and so lower the throughput that is being measured. */
    private static final Duration CLOSED_LOOP_PERIOD = Duration.ofMillis(500);

    /** K3s's election timeout is five times etcd's default. At the usual period, the requests would outnumber the calls of the load. */
    private static final Duration CONTROL_PLANE_PERIOD = PERIOD.multipliedBy(5);

    /** The timeout of each request. */
    public static final Duration DEADLINE = Duration.ofSeconds(1);

    private final Store store;
    private final ChecksummedLog file;
    private final RunClock clock;
    private final LiveStats liveStats;
    private final AtomicReference<@Nullable IOException> failure = new AtomicReference<>();
    private final List<Thread> threads = new ArrayList<>();
    private final Duration period;
    private volatile boolean closing;

    public StatusPoller(
            Store store,
            List<Member> members,
            ChecksummedLog file,
            RunClock clock,
            LiveStats liveStats,
            Duration period) {
        this.period = period;
        this.store = store;
        this.file = file;
        this.clock = clock;
        this.liveStats = liveStats;
        for (Member member : members) {
            threads.add(Thread.ofVirtual().name("status-" + member.name()).start(() -> watch(member)));
        }
    }

    /** Returns the time between two requests to a member in a drill. Without a leader, there is no change to resolve. */
    public static Duration period(Drill drill) {
        if (drill.load().closedLoop()) {
            return CLOSED_LOOP_PERIOD;
        }
        if (drill.length().compareTo(LONG_DRILL) > 0 || drill.kind().leader() == StoreKind.Leader.NONE) {
            return LONG_DRILL_PERIOD;
        }
        return drill.needs().controlPlane() && !drill.countsElections() ? CONTROL_PLANE_PERIOD : PERIOD;
    }

    /** Throws the error of a status sample that could not be written, if there was one. */
    public void check() throws IOException {
        IOException error = failure.get();
        if (error != null) {
            throw error;
        }
    }

    /** Cancels the requests in flight and ignores their results, because this cancellation would cause the errors. */
    @Override
    public void close() {
        closing = true;
        threads.forEach(Thread::interrupt);
        threads.forEach(StatusPoller::join);
    }

    private void watch(Member member) {
        long due = clock.getAsLong();
        try {
            while (true) {
                StatusSample sample = store.inspect(member, clock.zeroNanos(), DEADLINE);
                if (closing) {
                    return;
                }
                liveStats.recordSample(sample);
                file.add(Json.write(sample));
                due = Math.max(due + period.toNanos(), clock.getAsLong());
                Thread.sleep(Duration.ofNanos(Math.max(0, due - clock.getAsLong())));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            failure.compareAndSet(null, e);
        }
    }

    public static void join(Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
