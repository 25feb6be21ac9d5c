package muster.cli.run;

import java.time.Duration;
import java.util.List;
import muster.engine.drill.Drill;
import muster.engine.drill.Step;

/**
 * Estimates how long a series of runs still takes: the times in the drills, and for each recovery as much more as the earlier ones needed.
 *
 * @param drills the drills, in order
 */
record TimeLeft(List<Drill> drills) {

    /** What a recovery usually needs beside the steps, with the plan, the read-back and the report of its run. */
    private static final Duration USUAL_EXTRA = Duration.ofSeconds(12);

    /** Returns the time that is left after a number of runs, which took this long together. */
    Duration after(int done, Duration taken) {
        Duration extra = done == 0
                ? USUAL_EXTRA
                : taken.minus(scripted(drills.subList(0, done))).dividedBy(recoveries(drills.subList(0, done)));
        return scripted(drills.subList(done, drills.size()))
                .plus((extra.isNegative() ? Duration.ZERO : extra)
                        .multipliedBy(recoveries(drills.subList(done, drills.size()))));
    }

    /** Returns a text such as {@code about 6 min left}. */
    String describe(int done, Duration taken) {
        long seconds = after(done, taken).toSeconds();
        return seconds < 90
                ? "about %d s left".formatted(Math.ceilDiv(seconds, 10) * 10)
                : "about %d min left".formatted(Math.round(seconds / 60.0));
    }

    /** Counts the waits for redundancy; a run without one counts once. */
    private static long recoveries(List<Drill> some) {
        return some.stream()
                .mapToLong(drill -> Math.max(
                        1,
                        drill.timeline().stream()
                                .filter(Step.AwaitRedundancy.class::isInstance)
                                .count()))
                .sum();
    }

    private static Duration scripted(List<Drill> some) {
        return some.stream().map(Drill::length).reduce(Duration.ZERO, Duration::plus);
    }
}
