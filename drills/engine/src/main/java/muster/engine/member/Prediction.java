package muster.engine.member;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;

/** The predicted cost of a fault. The planner derives it from the timers in force before it changes anything. */
public sealed interface Prediction {

    /** A gap shorter than this cannot be distinguished from ordinary jitter. */
    Duration NO_GAP_LIMIT = Duration.ofMillis(250);

    /**
     * The shortest time without an acknowledged write that counts as an outage. A shorter one cannot be distinguished from ordinary jitter.
     */
    default Duration shortestOutage() {
        return this instanceof NoGap none ? none.most() : NO_GAP_LIMIT;
    }

    /** Added to an upper bound for the new leader's first commit and for the clients to find that leader. */
    Duration SLACK = Duration.ofMillis(100);

    /**
     * The leader stays, so there is no write outage.
     *
     * @param most the longest gap between writes that still counts as no outage
     */
    @JsonTypeName("no-gap")
    record NoGap(Duration most) implements Prediction {

        /** Creates the prediction for a store without heartbeats. */
        public NoGap() {
            this(NO_GAP_LIMIT);
        }

        /**
         * Returns the prediction for a store with heartbeats. etcd's tuning guide sets the heartbeat interval to about the round-trip time
         * between members. So a write that takes two heartbeat intervals is not late there.
         */
        public static NoGap under(Timers timers) {
            Duration two = timers.heartbeat().multipliedBy(2);
            return new NoGap(two.compareTo(NO_GAP_LIMIT) > 0 ? two : NO_GAP_LIMIT);
        }
    }

    /**
     * The leader fails without notice, and the members elect another one. With the election timeout E and the heartbeat interval H, raft
     * draws the timeout from [E, 2E) since the last heartbeat. So one election takes [E − H, 2E); a split vote needs a second one.
     *
     * @param timers E and H
     */
    @JsonTypeName("one-election")
    record OneElection(Timers timers) implements Prediction {

        /** The shortest write outage. */
        public Duration least() {
            return timers.election().minus(timers.heartbeat());
        }

        /** The longest write outage if the first vote elects a leader. */
        public Duration mostOneRound() {
            return timers.election().multipliedBy(2).plus(SLACK);
        }

        /** The longest write outage if the first vote splits. */
        public Duration mostTwoRounds() {
            return timers.election().multipliedBy(4).plus(SLACK);
        }
    }

    /**
     * The leader stops in an orderly way and transfers its leadership first.
     *
     * @param most the longest write outage
     */
    @JsonTypeName("handover")
    record Handover(Duration most) implements Prediction {

        /** Returns the prediction: the transfer ends before the followers would miss the leader. */
        public static Handover of(Timers timers) {
            return new Handover(timers.election().minus(timers.heartbeat()));
        }
    }

    /**
     * A standby is promoted while the primary runs, so that both accept writes.
     *
     * @param most the longest write outage, when one of them is rewound
     */
    @JsonTypeName("second-primary")
    record SecondPrimary(Duration most) implements Prediction {}

    /**
     * A majority is down, or refuses writes. Writes fail until the majority is back and has elected a leader.
     *
     * @param held how long the fault stays open
     * @param most the longest write outage, including the restart and the election after the recovery
     */
    @JsonTypeName("until-healed")
    record UntilRecovery(Duration held, Duration most) implements Prediction {}

    /**
     * The store has no automatic failover. Writes fail until the drill promotes a standby.
     *
     * @param ordered the time from the fault until the drill starts the promotion
     * @param most the longest write outage, including the drill's own wait
     */
    @JsonTypeName("promotion")
    record Promotion(Duration ordered, Duration most) implements Prediction {}

    /**
     * The holder of a lease fails without notice, and another server takes over the lease. This is client-go's leader election with a lease
     * of 15 s and a retry period of 2 s. The holder renews every 2 s. The others check every 2 s to 4.4 s (JitterFactor 1.2). They count 15
     * s from the moment when they saw a renewal, and take over at their next check. If the same server was etcd's leader, no server can
     * check before etcd has elected a new one.
     *
     * @param timers the timers of the etcd cluster that stores the lease
     */
    @JsonTypeName("lease-taken")
    record LeaseTaken(Timers timers) implements Prediction {

        private static final Duration LEASE = Duration.ofSeconds(15);
        private static final Duration RETRY = Duration.ofSeconds(2);
        private static final Duration LONGEST_RETRY = Duration.ofMillis(4_400);

        /** The shortest time without a holder: the last renewal was as old as possible, and the others saw it at once. */
        public Duration least() {
            return LEASE.minus(RETRY);
        }

        /**
         * The longest time without a holder while etcd keeps its leader: the others saw the last renewal late, and noticed the expiry late.
         */
        public Duration most() {
            return LEASE.plus(LONGEST_RETRY.multipliedBy(2)).plus(SLACK);
        }

        /** The longest time without a holder if etcd must elect a leader too: the others saw the last renewal only after that election. */
        public Duration mostWithElection() {
            return most().plus(timers.election().multipliedBy(2));
        }
    }

    /** The store's timers are not known, so nothing is predicted. */
    @JsonTypeName("none")
    record None() implements Prediction {}

    /** The longest write outage that this prediction allows, including a split vote. */
    default Duration allowed() {
        return switch (this) {
            case None _ -> Duration.ZERO;
            case NoGap none -> none.most();
            case OneElection election -> election.mostTwoRounds();
            case Handover handover -> handover.most();
            case SecondPrimary second -> second.most();
            case UntilRecovery until -> until.most();
            case Promotion promotion -> promotion.most();
            case LeaseTaken lease -> lease.mostWithElection();
        };
    }

    /** Describes the prediction, such as "no writes for 0.9–2.1 s, up to 4.1 s if a vote splits". */
    default String describe() {
        return switch (this) {
            case None _ -> "nothing is predicted for this store";
            case NoGap none -> "no write outage (less than %s)".formatted(seconds(none.most()));
            case OneElection election ->
                "no writes for %.1f–%s, up to %s if a vote splits"
                        .formatted(
                                election.least().toMillis() / 1000.0,
                                seconds(election.mostOneRound()),
                                seconds(election.mostTwoRounds()));
            case Handover handover ->
                "leadership is transferred: no writes for at most %s".formatted(seconds(handover.most()));
            case SecondPrimary second ->
                "the old primary keeps accepting writes: no pause of more than %s".formatted(seconds(second.most()));
            case UntilRecovery until ->
                "writes WILL stop until the recovery after %s, at most %s in all"
                        .formatted(seconds(until.held()), seconds(until.most()));
            case Promotion promotion ->
                "no writes until the promotion, requested after %s, and for at most %s after that request"
                        .formatted(
                                seconds(promotion.ordered()),
                                seconds(promotion.most().minus(promotion.ordered())));
            case LeaseTaken lease ->
                "the lease holder's work stops for %.1f–%s, until another server takes it, up to %s if %s needs an election too"
                        .formatted(
                                lease.least().toMillis() / 1000.0,
                                seconds(lease.most()),
                                seconds(lease.mostWithElection()),
                                StoreKind.DATASTORE.product());
        };
    }

    private static String seconds(Duration duration) {
        return duration.toMillis() % 100 == 0
                ? "%.1f s".formatted(duration.toMillis() / 1000.0)
                : "%.2f s".formatted(duration.toMillis() / 1000.0);
    }
}
