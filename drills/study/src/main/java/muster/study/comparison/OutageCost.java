package muster.study.comparison;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import muster.engine.report.Figure;
import muster.engine.report.RunFigures;
import org.jspecify.annotations.Nullable;

/**
 * The times of one failure in one store. Each is the median of the runs in which it is decided; if it is decided in none, it is the bound
 * from the newest run. A component is null if no run measured it.
 *
 * @param total the longest time without an acknowledged write
 * @param untilPromotion the time from the fault to the start of the promotion. This is the operator's time, not the store's
 * @param afterPromotion the time from the start of the promotion to the first acknowledged write
 * @param afterRecovery for a failure that stops writes until it is reverted: the time from the end of the recovery to the end of the outage
 * @param redundancy the time from the end of the recovery to full redundancy
 */
public record OutageCost(
        @Nullable Figure total,
        @Nullable Figure untilPromotion,
        @Nullable Figure afterPromotion,
        @Nullable Figure afterRecovery,
        @Nullable Figure redundancy) {

    /** @param runs newest first */
    static OutageCost of(List<RunFigures> runs) {
        return new OutageCost(
                median(runs, RunFigures::writeOutage),
                median(runs, RunFigures::untilPromotion),
                median(runs, RunFigures::afterPromotion),
                median(runs, RunFigures::afterRecovery),
                median(runs, RunFigures::redundancyAfterRecovery));
    }

    private static @Nullable Figure median(List<RunFigures> runs, Function<RunFigures, Optional<Figure>> figure) {
        return Figure.median(
                        runs.stream().flatMap(run -> figure.apply(run).stream()).toList())
                .orElse(null);
    }

    /** Returns the store's own part of an outage that lasted until the drill acted; empty if it ended by itself, or is undecided. */
    Optional<Figure> afterWait() {
        if (total == null || !total.decided()) {
            return Optional.empty();
        }
        return Optional.ofNullable(waitedForPromotion() ? afterPromotion : afterRecovery)
                .filter(Figure::decided);
    }

    /**
     * Describes the outage without the time for which the drill chose to wait, such as "1.20 s" or "until promotion + 234 ms".
     *
     * @param format formats a figure
     */
    String describe(Function<Figure, String> format) {
        return afterWait()
                .map(own -> "until %s%s"
                        .formatted(
                                waitedForPromotion() ? "promotion" : "recovery",
                                own.upper() == 0 ? "" : " + " + format.apply(own)))
                .orElse(total == null ? "not measured" : format.apply(total));
    }

    /** Describes the outage for a sentence, such as "for 1.20 s" or "until recovery". */
    String clause() {
        return (afterWait().isPresent() ? "" : "for ") + describe(Figure::text);
    }

    private boolean waitedForPromotion() {
        return total != null
                && untilPromotion != null
                && afterPromotion != null
                && total.upper() > untilPromotion.least();
    }
}
