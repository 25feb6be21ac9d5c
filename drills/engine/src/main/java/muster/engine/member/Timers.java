package muster.engine.member;

import java.time.Duration;

/**
 * The timers that decide how long a store has no leader after a failure.
 *
 * @param heartbeat the interval between a leader's heartbeats
 * @param election the shortest election timeout; raft draws the timeout from [election, 2·election)
 */
public record Timers(Duration heartbeat, Duration election) {}
