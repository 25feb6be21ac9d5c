package muster.engine.run;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import muster.engine.call.CallCount;
import muster.engine.call.Operation;
import muster.engine.drill.SteadyLimits;
import org.jspecify.annotations.Nullable;

/**
 * Decides, while the load runs, whether the calls since a moment would be a steady baseline for the drill's checks. Thread-safe.
 */
final class SteadyWindow {

    private final SteadyLimits limits;
    private final long fromNanos;
    private final Silence writes;
    private final Map<String, Silence> localReads = new TreeMap<>();
    private long calls;
    private long failed;
    private long acknowledgedWrites;
    private long slowWrites;

    SteadyWindow(SteadyLimits limits, long fromNanos) {
        this.limits = limits;
        this.fromNanos = fromNanos;
        this.writes = new Silence(fromNanos);
    }

    /** Counts a call that has ended, unless it was sent before the window. */
    synchronized void ended(Operation call) {
        if (call.sentNanos() < fromNanos) {
            return;
        }
        calls++;
        Silence local =
                call.kind().local() ? localReads.computeIfAbsent(call.endpoint(), _ -> new Silence(fromNanos)) : null;
        if (call.function() != null ? call.failed() : !call.outcome().acknowledged()) {
            failed++;
        } else if (local != null) {
            local.end(call.doneNanos());
        } else if (call.mutates() && call.outcome().acknowledged()) {
            writes.end(call.doneNanos());
            acknowledgedWrites++;
            slowWrites += exceeds(call.doneNanos() - call.dueNanos(), limits.medianWrite()) ? 1 : 0;
        }
    }

    /** Describes why the window was not steady; empty if it was. */
    synchronized Optional<String> problem(long nowNanos) {
        if (!new CallCount(calls, failed).steady()) {
            return Optional.of("%d%% of the calls failed".formatted(Math.ceilDiv(failed * 100, calls)));
        }
        if (exceeds(writes.longest(nowNanos), limits.writeGap())) {
            return Optional.of("no write was acknowledged for %d ms".formatted(writes.longest(nowNanos) / 1_000_000));
        }
        Duration median = limits.medianWrite();
        if (median != null && slowWrites * 2 > acknowledgedWrites) {
            return Optional.of("most writes took more than %d ms".formatted(median.toMillis()));
        }
        return localReads.entrySet().stream()
                .filter(member -> exceeds(member.getValue().longest(nowNanos), limits.localReadGap()))
                .findFirst()
                .map(member -> "%s answered no local read for %d ms"
                        .formatted(member.getKey(), member.getValue().longest(nowNanos) / 1_000_000));
    }

    private static boolean exceeds(long nanos, @Nullable Duration limit) {
        return limit != null && nanos > limit.toNanos();
    }

    /** The longest time without an acknowledgement. */
    private static final class Silence {

        private long lastNanos;
        private long longestNanos;

        Silence(long fromNanos) {
            lastNanos = fromNanos;
        }

        void end(long atNanos) {
            longestNanos = longest(atNanos);
            lastNanos = Math.max(lastNanos, atNanos);
        }

        long longest(long nowNanos) {
            return Math.max(longestNanos, nowNanos - lastNanos);
        }
    }
}
