package muster.engine.run;

import java.time.Duration;

/**
 * How long a run waits for a cluster that is not steady before its first fault or action. If no round is steady, the run stops there.
 *
 * @param rounds how often the load is observed again
 * @param round the length of one observation
 */
public record CalmWait(int rounds, Duration round) {

    /** Long enough for a build or a backup to pass its peak, and short enough to wait for at a terminal. */
    public static final CalmWait USUAL = new CalmWait(3, Duration.ofSeconds(5));
}
