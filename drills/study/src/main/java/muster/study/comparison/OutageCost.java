package muster.study.comparison;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import muster.engine.check.OutageAccount.Cause;
import muster.engine.check.OutageAccount.Until;
import muster.engine.member.Prediction;
import muster.engine.report.Figure;
import muster.engine.report.RunFigures;
import org.jspecify.annotations.Nullable;

/**
 * The times of one failure in one store, as its reports state them. Each is the median of the runs in which it is decided; if it is decided in
 * none, it is the bound from the newest run. A component is null if no run measured it.
 *
 * @param total the longest time without an acknowledged write, without Muster's own time
 * @param untilPromotion the time from the fault to the start of the promotion. This is the operator's time, not the store's
 * @param afterPromotion the time from the start of the promotion to the first acknowledged write
 * @param afterRecovery for a failure that stops writes until it is reverted: the time from the start of the recovery to the end of the outage
 * @param redundancy the time from the end of the recovery to full redundancy
 * @param fault the part of {@code total} for which the drill held the fault
 * @param muster the time without a write that Muster caused
 */
public record OutageCost(
        @Nullable Figure total,
        @Nullable Figure untilPromotion,
        @Nullable Figure afterPromotion,
        @Nullable Figure afterRecovery,
        @Nullable Figure redundancy,
        @Nullable Figure fault,
        @Nullable Figure muster) {
    /** @param runs newest first */
    static OutageCost of(List<RunFigures> runs) {
        return new OutageCost(
                median(runs, RunFigures::writeOutage),
                median(runs, RunFigures::untilPromotion),
                median(runs, run -> run.after(Until.PROMOTION)),
                median(runs, run -> run.after(Until.RECOVERY)),
                median(runs, RunFigures::redundancyAfterRecovery),
                median(runs, run -> run.outageOf(Cause.FAULT::equals)),
                median(runs, run -> run.outageOf(Cause::ofMuster)));
    }

    private static @Nullable Figure median(List<RunFigures> runs, Function<RunFigures, Optional<Figure>> figure) {
        return Figure.median(
                        runs.stream().flatMap(run -> figure.apply(run).stream()).toList())
                .orElse(null);
    }

    /** Returns the store's own part of the outage. */
    @Nullable
    Figure store() {
        return switch (until()) {
            case PROMOTION -> afterPromotion;
            case RECOVERY -> afterRecovery;
            case ITSELF -> total;
        };
    }

    /**
     * Describes the outage without the time for which the drill chose to wait, such as "1.20 s" or "until promotion + 234 ms".
     *
     * @param format formats a figure
     */
    String describe(Function<Figure, String> format) {
        return Optional.ofNullable(store())
                .map(format)
                .map(own -> unnoticed() ? "writes continued (longest pause %s)".formatted(own) : until().describe(own))
                .orElse("not measured");
    }

    /** True if no pause was longer than ordinary jitter. */
    boolean unnoticed() {
        return until() == Until.ITSELF
                && total != null
                && total.decided()
                && total.upper() <= Prediction.NO_GAP_LIMIT.toNanos();
    }

    /** Describes the outage for a sentence, such as "for 1.20 s" or "until recovery + 2.76 s". */
    String clause() {
        return (until() == Until.ITSELF ? "for " : "") + describe(Figure::text);
    }

    private Until until() {
        return afterPromotion != null ? Until.PROMOTION : afterRecovery != null ? Until.RECOVERY : Until.ITSELF;
    }
}
