package muster.engine.cluster;

import java.time.Duration;

/** What a node does to the packets between its member and other hosts. */
public sealed interface Impairment {

    /** The name of the fault in a drill file. */
    String id();

    /** The direction of the affected packets. */
    Direction direction();

    /** The argument that selects this impairment in {@code filter.sh}. */
    String effect();

    /**
     * Drops packets.
     *
     * @param percent the share of packets to drop, chosen at random: 1 to 100
     */
    record Drop(Direction direction, int percent) implements Impairment {
        public Drop {
            if (percent < 1 || percent > 100) {
                throw new IllegalArgumentException("%d %% of all packets".formatted(percent));
            }
        }

        @Override
        public String id() {
            return percent == 100 ? "isolate" : "loss";
        }

        @Override
        public String effect() {
            return percent == 100 ? "drop" : "drop-" + percent;
        }
    }

    /**
     * Delays outgoing packets, so that a round trip takes longer.
     *
     * @param latency the added delay, in whole milliseconds
     * @param jitter the random variation of the delay; at most the latency
     */
    record Delay(Duration latency, Duration jitter) implements Impairment {
        public Delay {
            if (!latency.isPositive() || jitter.isNegative() || jitter.compareTo(latency) > 0) {
                throw new IllegalArgumentException("%s later, with a jitter of %s".formatted(latency, jitter));
            }
        }

        @Override
        public String id() {
            return "delay";
        }

        /** Responses are not delayed, so each round trip has the delay once. */
        @Override
        public Direction direction() {
            return Direction.OUT;
        }

        @Override
        public String effect() {
            return "delay-%d-%d".formatted(latency.toMillis(), jitter.toMillis());
        }
    }
}
