package muster.telemetry.alerts;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * The time from a fault to its alert. Prometheus scrapes and evaluates at offsets that are independent of the fault and of each other, so many pairs
 * of offsets are tried.
 *
 * @param tenths for how many tenths of the pairs the alert fires; 0 and 10 mean none and all
 */
record FiringDelay(int tenths, Duration least, Duration most) {

    /** The end of an episode that goes on. */
    static final long NEVER = Long.MAX_VALUE / 2;

    private static final int OFFSETS = 30;

    /** A time in which the condition held for one series, in milliseconds; {@code to} is the first time at which it did not. */
    record Episode(int series, long from, long to) {

        boolean holds(long at) {
            return from <= at && at < to;
        }
    }

    /** The episodes of a condition, which may depend on when Prometheus scrapes. */
    interface Condition {
        /** Returns them by their series, and then by their time. */
        List<Episode> episodes(long scrapeMillis) throws PrometheusApi.QueryFailed, InterruptedException;
    }

    /**
     * When Prometheus acts on a rule.
     *
     * @param intervals those of the job and of the rule's group
     * @param recording how much later than a scrape the recording rules of other groups may pass it on
     */
    record Schedule(PrometheusIntervals intervals, Duration recording) {}

    /**
     * Without any pair that fires, both times are those of a Prometheus that does not wait.
     *
     * @param beginMillis when the condition first held
     */
    static FiringDelay of(Rule rule, Schedule schedule, long faultMillis, long beginMillis, Condition condition)
            throws PrometheusApi.QueryFailed, InterruptedException {
        long scrape = schedule.intervals().scrape().toMillis();
        long evaluation = schedule.intervals().evaluation().toMillis();
        long pending = Math.ceilDiv(rule.pending().toMillis(), evaluation) * evaluation;
        LongSummaryStatistics firings = new LongSummaryStatistics();
        for (int i = 0; i <= OFFSETS; i++) {
            long scraped = beginMillis + offset(scrape, i);
            List<Episode> stored = seen(condition.episodes(scraped), scraped, scrape);
            for (int j = 0; j <= OFFSETS; j++) {
                seen(stored, scraped + offset(evaluation, j), evaluation).stream()
                        .filter(episode -> episode.from() + pending < episode.to())
                        .mapToLong(episode -> episode.from() + pending)
                        .min()
                        .ifPresent(firings);
            }
        }
        Duration late = rule.queryOffset().minusMillis(faultMillis);
        if (firings.getCount() == 0) {
            Duration atOnce = late.plusMillis(beginMillis).plus(rule.pending());
            return new FiringDelay(0, atOnce, atOnce);
        }
        double share = (double) firings.getCount() / ((OFFSETS + 1) * (OFFSETS + 1));
        return new FiringDelay(
                share == 1
                        ? AlertFinding.OFFSETS
                        : Math.clamp(Math.round(share * AlertFinding.OFFSETS), 1, AlertFinding.OFFSETS - 1),
                late.plusMillis(firings.getMin()),
                late.plusMillis(firings.getMax()).plus(schedule.recording()));
    }

    /** The last offset is the longest possible wait. */
    private static long offset(long interval, int number) {
        return Math.min(interval * number / OFFSETS, interval - 1);
    }

    /** Returns the episodes as they are to one who looks at regular times, and believes what was seen until the next look. */
    private static List<Episode> seen(List<Episode> episodes, long someLook, long interval) {
        List<Episode> seen = new ArrayList<>();
        for (Episode episode : episodes) {
            long from = someLook + Math.ceilDiv(episode.from() - someLook, interval) * interval;
            long to = someLook + Math.ceilDiv(episode.to() - someLook, interval) * interval;
            if (from < to) {
                boolean continues = !seen.isEmpty()
                        && seen.getLast().series() == episode.series()
                        && seen.getLast().to() >= from;
                seen.add(new Episode(
                        episode.series(), continues ? seen.removeLast().from() : from, to));
            }
        }
        return seen;
    }
}
