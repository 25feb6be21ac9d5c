package muster.engine.report;

import org.jspecify.annotations.Nullable;

/**
 * One of several promotions in a run.
 *
 * @param settings the settings of the primary before the promotion, as reported by the server
 * @param promoted the promoted member
 * @param acknowledged the number of writes acknowledged between the previous promotion and this one
 * @param missing how many of them the store does not have
 * @param medianNanos the median latency of an acknowledged write under those settings; -1 if there is none
 * @param afterOrderNanos the time from the start of the promotion to the first acknowledged write; -1 if there is none
 * @param synchronousCommit the level that the drill had set for it; null if it had set none
 */
public record PromotionRound(
        String settings,
        String promoted,
        long acknowledged,
        long missing,
        long medianNanos,
        long afterOrderNanos,
        @Nullable String synchronousCommit) {
    @Override
    public @Nullable String synchronousCommit() {
        return synchronousCommit == null ? EarlierWording.synchronousCommit(settings) : synchronousCommit;
    }
}
