package muster.engine.application;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The predicted effect of a fault on one application.
 *
 * @param name {@code NAMESPACE/NAME}
 * @param interval how long the effect lasts; null if it is unknown
 * @param failing the share of new connections that fail, from 0 to 1; null unless it is degraded and has a Service
 * @param remedy the one change that would help; null if none is needed or known
 */
public record ApplicationImpact(
        String name,
        Effect effect,
        @Nullable Seconds interval,
        @Nullable Double failing,
        String reason,
        @Nullable Remedy remedy) {

    /** From the mildest to the worst. What is unknown may be worse than a partial outage, and no worse than a whole one. */
    public enum Effect {
        UNAFFECTED,
        DEGRADED,
        UNKNOWN,
        DOWN,
        DOWN_UNTIL_NODE;

        public boolean stops() {
            return this == DOWN || this == DOWN_UNTIL_NODE;
        }
    }

    /**
     * The bounds of a duration.
     *
     * @param mostSeconds null if nothing in the cluster ends it
     */
    public record Seconds(long leastSeconds, @Nullable Long mostSeconds) {
        public static final Seconds ENDLESS = new Seconds(0, null);

        public Seconds plus(long least, long most) {
            return new Seconds(leastSeconds + least, mostSeconds == null ? null : (Long) (mostSeconds + most));
        }

        /** Returns the upper bound; {@link Long#MAX_VALUE} if there is none. */
        public long upper() {
            return Objects.requireNonNullElse(mostSeconds, Long.MAX_VALUE);
        }

        /** Describes bounds that both exist. */
        public String describe() {
            return leastSeconds == 0 ? "up to " + mostSeconds + " s" : leastSeconds + " s to " + mostSeconds + " s";
        }
    }

    /** A change in words, and the command that makes or begins it. */
    public record Remedy(String change, String command) {}

    public static ApplicationImpact unaffected(String name, String reason) {
        return new ApplicationImpact(name, Effect.UNAFFECTED, new Seconds(0, 0L), null, reason, null);
    }

    public static ApplicationImpact unknown(String name, String reason) {
        return new ApplicationImpact(name, Effect.UNKNOWN, null, null, reason, null);
    }

    public static ApplicationImpact untilNode(String name, String reason, @Nullable Remedy remedy) {
        return new ApplicationImpact(name, Effect.DOWN_UNTIL_NODE, Seconds.ENDLESS, null, reason, remedy);
    }

    /** Describes the effect and its length, such as "down 340 s to 390 s". */
    public String describe() {
        String length = interval == null || interval.mostSeconds() == null ? null : interval.describe();
        return switch (effect) {
            case UNAFFECTED -> "unaffected";
            case UNKNOWN -> "unknown";
            case DOWN_UNTIL_NODE -> "down until the node is back";
            case DOWN -> "down " + Objects.requireNonNullElse(length, "for good");
            case DEGRADED ->
                failing == null
                        ? "fewer pods"
                        : Math.round(failing * 100) + "% fail "
                                + (length == null ? "until the node is back" : "for " + length);
        };
    }
}
