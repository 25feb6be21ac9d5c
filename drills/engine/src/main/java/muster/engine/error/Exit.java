package muster.engine.error;

/** Exit codes that do not depend on a run's findings. The findings determine {@code 0 1 2 4 129 130 143}. */
public final class Exit {

    /** Success. */
    public static final int OK = 0;

    /** The available data does not answer the whole question. */
    public static final int UNDECIDED = 2;

    /** The command could not start. */
    public static final int COULD_NOT_START = 3;

    /** Something was not recovered. This code has priority over all others. */
    public static final int UNRECOVERED = 4;

    /** The command line is invalid. */
    public static final int USAGE = 64;

    /** Muster has an internal error. */
    public static final int DEFECT = 70;

    private Exit() {}
}
