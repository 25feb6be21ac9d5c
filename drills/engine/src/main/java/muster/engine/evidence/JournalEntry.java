package muster.engine.evidence;

import java.time.Instant;

/**
 * One line of the journal.
 *
 * @param sequence the line's number, consecutive from 0
 * @param atNanos the monotonic time since the run's time zero
 * @param wall the wall-clock time, for people; never used for computation
 * @param event the event
 */
public record JournalEntry(long sequence, long atNanos, Instant wall, Event event) {}
