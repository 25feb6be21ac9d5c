package muster.engine.call;

/**
 * The number of calls sent before any fault was injected, and of those that failed.
 *
 * @param calls the number of calls
 * @param failed the number of calls that were refused, or had no response when their client stopped waiting
 */
public record CallCount(long calls, long failed) {

    /** A cluster is not steady if more than one call in this many fails. */
    private static final int ONE_IN = 20;

    /** True if the cluster was steady, so that the effect of a fault can be distinguished from earlier problems. */
    public boolean steady() {
        return failed * ONE_IN <= calls;
    }
}
