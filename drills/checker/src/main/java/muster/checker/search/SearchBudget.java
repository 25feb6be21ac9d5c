package muster.checker.search;

import java.time.Duration;

/** The time and memory that one check may use for all its partitions. The time counts from the creation of the budget. */
public final class SearchBudget {
    private static final Duration LONGEST = Duration.ofDays(365);

    private final long deadlineNanos;
    private final long bytes;
    private final boolean shrinks;
    private final int rounds;

    private SearchBudget(long deadlineNanos, long bytes, boolean shrinks, int rounds) {
        this.rounds = rounds;
        this.deadlineNanos = deadlineNanos;
        this.bytes = bytes;
        this.shrinks = shrinks;
    }

    /** Allows this time, and a third of the heap. */
    public static SearchBudget of(Duration time) {
        return of(time, Runtime.getRuntime().maxMemory() / 3);
    }

    /** Allows this time, and this many bytes for the configurations that a search remembers. */
    public static SearchBudget of(Duration time, long bytes) {
        return new SearchBudget(
                System.nanoTime() + (time.compareTo(LONGEST) > 0 ? LONGEST : time).toNanos(),
                bytes,
                true,
                Integer.MAX_VALUE);
    }

    /** Returns the same budget for a caller that needs only the verdict: no time goes into making a witness small. */
    public SearchBudget verdictOnly() {
        return new SearchBudget(deadlineNanos, bytes, false, rounds);
    }

    /** Returns the same budget with a limit of effort that does not depend on the clock. With no rounds, nothing is searched. */
    public SearchBudget withRounds(int most) {
        return new SearchBudget(deadlineNanos, bytes, shrinks, most);
    }

    /** The most rounds that the search of one partition may take. */
    public int rounds() {
        return rounds;
    }

    /** True once the time has passed. */
    public boolean expired() {
        return System.nanoTime() - deadlineNanos >= 0;
    }

    long bytes() {
        return bytes;
    }

    /** False if the caller needs only the verdict. */
    public boolean shrinks() {
        return shrinks;
    }
}
