package muster.engine.check;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import muster.engine.call.Interval;
import org.jspecify.annotations.Nullable;

/**
 * Whose time a run's longest write outage was. Checks and pages quote this account, and compute no part of it again.
 *
 * @param until the step of the drill for which writes had to wait
 * @param leastNanos the minimum length of the outage, without Muster's own time
 * @param mostNanos its maximum length; null if it had not ended when the load did
 * @param storeLeastNanos the minimum of the store's part
 * @param storeMostNanos its maximum; null if the outage had not ended
 * @param stretches the parts of that outage, and the pauses that Muster caused with a recovery, in the order of time
 */
public record OutageAccount(
        Until until,
        long leastNanos,
        @Nullable Long mostNanos,
        long storeLeastNanos,
        @Nullable Long storeMostNanos,
        List<Stretch> stretches) {
    public OutageAccount {
        stretches = List.copyOf(stretches);
    }

    /** What ends an outage. Two outages that differ in this differ in kind, whatever their lengths. */
    public enum Until {
        /** Nothing but the store itself, as with an election. */
        ITSELF,
        /** The promotion of a standby. */
        PROMOTION,
        /** The end of the fault. */
        RECOVERY;

        /** Describes an outage by the store's part of it: {@code 1.20 s}, or {@code until promotion + 234 ms}. */
        public String describe(String storeTime) {
            return this == ITSELF ? storeTime : "until %s + %s".formatted(this, storeTime);
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Why no write was acknowledged during a stretch. */
    public enum Cause {
        FAULT("the fault", "the drill held it this long"),
        STORE("the store", "it needed this time by itself"),
        MUSTER_LATE("Muster", "it was late with its next step; not counted"),
        MUSTER_RECOVERING("Muster", "it stopped the losing server; not counted");

        private final String owner;
        private final String explanation;

        Cause(String owner, String explanation) {
            this.owner = owner;
            this.explanation = explanation;
        }

        /** Whose time it is. */
        public String owner() {
            return owner;
        }

        /** A clause about the owner. */
        public String explanation() {
            return explanation;
        }

        public boolean ofMuster() {
            return this == MUSTER_LATE || this == MUSTER_RECOVERING;
        }
    }

    /** A time without an acknowledged write, by the run's clock. */
    public record Stretch(Cause cause, Interval time) {}

    /** Returns the sum of the stretches with some causes. */
    public long nanos(Predicate<Cause> causes) {
        return stretches.stream()
                .filter(stretch -> causes.test(stretch.cause()))
                .mapToLong(stretch -> stretch.time().widthNanos())
                .sum();
    }
}
