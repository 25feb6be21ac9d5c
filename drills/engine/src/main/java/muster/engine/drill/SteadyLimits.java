package muster.engine.drill;

import java.time.Duration;
import java.util.OptionalInt;
import muster.engine.check.Check;
import muster.engine.check.DurationLimit;
import muster.engine.check.LocalReadGap;
import muster.engine.check.WriteGap;
import muster.engine.check.WriteLatency;
import muster.engine.member.Prediction;
import muster.engine.workload.CallMix;
import org.jspecify.annotations.Nullable;

/**
 * The limits of time that a drill's checks set. A cluster that exceeds one of them before the fault leaves that check undecided. A limit
 * is null if no check sets it.
 *
 * @param writeGap the longest time between two acknowledged writes
 * @param localReadGap the longest time between two local reads that one member answers
 * @param medianWrite the longest latency of the median write
 */
public record SteadyLimits(
        @Nullable Duration writeGap,
        @Nullable Duration localReadGap,
        @Nullable Duration medianWrite) {

    /** Twice what the checks need to see a gap of the length of their limit. */
    private static final int CALLS_PER_LIMIT = 20;

    private static final int LOWER_BY = 4;

    /** Returns the limits of a drill whose plan has this prediction. */
    public static SteadyLimits of(Drill drill, Prediction prediction) {
        Duration predicted = prediction instanceof Prediction.None ? null : prediction.allowed();
        Duration writeGap = null;
        Duration localReadGap = null;
        Duration medianWrite = null;
        for (Check check : drill.expect()) {
            if (check instanceof WriteGap(DurationLimit limit)) {
                writeGap = limit instanceof DurationLimit.Fixed(Duration length) ? length : predicted;
            } else if (check instanceof LocalReadGap(Duration limit)) {
                localReadGap = limit;
            } else if (check instanceof WriteLatency(Duration limit)) {
                medianWrite = limit;
            }
        }
        return new SteadyLimits(writeGap, localReadGap, medianWrite);
    }

    /** Returns a lower rate at which these limits can still be checked; empty if there is none. */
    public OptionalInt lowerRate(LoadSettings workload, int members) {
        long rate = Math.max(
                Math.max(workload.clients(), workload.ratePerSecond() / LOWER_BY),
                Math.max(
                        needed(
                                writeGap,
                                workload.mix().map(CallMix::updatesPercent).orElse(0)),
                        needed(
                                        localReadGap,
                                        workload.mix()
                                                .map(CallMix::localReadsPercent)
                                                .orElse(0))
                                * members));
        return rate < workload.ratePerSecond() ? OptionalInt.of((int) rate) : OptionalInt.empty();
    }

    private static long needed(@Nullable Duration limit, int percent) {
        return limit == null || percent == 0
                ? 0
                : Math.ceilDiv(CALLS_PER_LIMIT * 1_000L * 100, Math.max(1, limit.toMillis()) * percent);
    }
}
