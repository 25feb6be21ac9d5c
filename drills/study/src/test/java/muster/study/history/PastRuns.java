package muster.study.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import muster.checker.verdict.VerdictKind;

/** Sample runs of one drill, one per day. */
public final class PastRuns {

    public static final Instant FIRST = Instant.parse("2026-11-01T08:30:00Z");
    public static final Instant NOW = Instant.parse("2026-12-01T08:30:00Z");

    private static final long MILLI = 1_000_000;

    private PastRuns() {}

    /** A run on this day with a write outage of this length, ± 5 ms. */
    public static PastRun run(String drill, String site, int day, long outageMillis) {
        Instant started = FIRST.plus(Duration.ofDays(day));
        return new PastRun(
                "%s/%s".formatted(drill, started.toString().replace(':', '-')),
                drill,
                "The etcd leader dies",
                site,
                started,
                "3 members, timers 100/1000 ms",
                "etcd 3.5.16",
                0,
                VerdictKind.HOLDS,
                "all holds",
                "For %d ms nothing could be written.".formatted(outageMillis),
                List.of(
                        new Measurement(Indicator.WRITE_OUTAGE, (outageMillis - 5) * MILLI, (outageMillis + 5) * MILLI),
                        new Measurement(Indicator.LOST_WRITES, 0, 0L)),
                null,
                null,
                null,
                List.of(),
                List.of("report.html", "adr.md"));
    }

    /** Runs of {@code etcd-leader-kill} on {@code home}, oldest first. */
    public static List<PastRun> runs(long... outageMillis) {
        List<PastRun> runs = new ArrayList<>();
        for (long outage : outageMillis) {
            runs.add(run("etcd-leader-kill", "home", runs.size(), outage));
        }
        return runs;
    }

    /** The same run with another exit code, conditions or measurements. */
    public static PastRun with(PastRun run, int exit, String conditions, List<Measurement> measurements) {
        return new PastRun(
                run.run(),
                run.drill(),
                run.title(),
                run.site(),
                run.started(),
                conditions,
                run.servers(),
                exit,
                run.verdict(),
                run.ended(),
                run.sentence(),
                measurements,
                exit > PastRun.LAST_JUDGED_EXIT ? "the run could not continue" : null,
                null,
                null,
                List.of(),
                run.files());
    }

    public static RunHistory history(List<PastRun> runs) {
        return RunHistory.of(NOW, runs, List.of(), List.of());
    }
}
