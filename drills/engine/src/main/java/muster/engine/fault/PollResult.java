package muster.engine.fault;

import java.time.Duration;
import java.util.function.LongSupplier;
import muster.engine.call.Interval;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;

/**
 * The result of polling a node until a check succeeds.
 *
 * @param holds true if the check succeeded within the time limit
 * @param taken the interval in which the last answer was obtained
 * @param evidence the output of the last check
 */
record PollResult(boolean holds, Interval taken, String evidence) {

    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(10);

    /** How long to wait until an injected fault is effective. */
    private static final Duration EFFECT_LIMIT = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(20);

    /** Polls like {@link #awaitEffect}, for a fault that takes its node down: an unreachable node counts as success. */
    static PollResult awaitGone(Shell shell, ShellCommand command, LongSupplier clock) throws InterruptedException {
        return awaitEffect((asked, limit) -> orGone(shell, asked, limit), command, clock);
    }

    private static Shell.Result orGone(Shell shell, ShellCommand command, Duration limit) throws InterruptedException {
        try {
            return shell.run(command, limit);
        } catch (ClusterException e) {
            return new Shell.Result(0, String.valueOf(e.getMessage()), "");
        }
    }

    /** Repeats the check of an injected fault until it succeeds, for at most five seconds. */
    static PollResult awaitEffect(Shell shell, ShellCommand command, LongSupplier clock) throws InterruptedException {
        return await(shell, command, clock, EFFECT_LIMIT);
    }

    /** Repeats the check until it succeeds, for at most this long. On a busy node, a single check can take most of that time. */
    static PollResult await(Shell shell, ShellCommand command, LongSupplier clock, Duration limit)
            throws InterruptedException {
        Duration longest = limit.compareTo(COMMAND_LIMIT) > 0 ? limit : COMMAND_LIMIT;
        long giveUp = clock.getAsLong() + limit.toNanos();
        while (true) {
            PollResult poll = once(shell, command, clock, longest);
            if (poll.holds() || clock.getAsLong() > giveUp) {
                return poll;
            }
            Thread.sleep(PAUSE);
        }
    }

    /** Runs the check once. */
    static PollResult once(Shell shell, ShellCommand command, LongSupplier clock) throws InterruptedException {
        return once(shell, command, clock, COMMAND_LIMIT);
    }

    private static PollResult once(Shell shell, ShellCommand command, LongSupplier clock, Duration limit)
            throws InterruptedException {
        long before = clock.getAsLong();
        Shell.Result result = shell.run(command, limit);
        return new PollResult(result.ok(), new Interval(before, clock.getAsLong()), result.describe());
    }
}
