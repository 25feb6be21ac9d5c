package muster.engine.fault;

import java.time.Duration;
import muster.engine.cluster.GuardConfig;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;

/**
 * The guard of one node. It consists of a lock with a lease, recovery timers that revert faults at a deadline, and a mutex that serializes
 * injections, actions and recoveries. All of it is a script on the node; this class has no state between calls.
 *
 * <p>Every call throws {@link muster.engine.error.ClusterException} if the node cannot be reached or does not answer in time. The request
 * may then have been executed or not.
 */
public final class NodeGuard {

    /** Exit status of a recovery without effect, because the node has already reverted the fault or it was never injected. */
    static final int SETTLED = 76;

    /** Exit status of a refused request; the reason is on standard error. */
    static final int REFUSED = 75;

    /** Exit status of a request refused because drills are halted. */
    static final int HALTED = 77;

    /** Exit status of an injection that exceeded the node's time limit, set by {@code timeout(1)}. */
    static final int TOO_SLOW = 124;

    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(10);
    private static final Duration INJECT_LIMIT = Duration.ofSeconds(25);
    private static final Duration HEAL_LIMIT = Duration.ofSeconds(60);
    private static final int CENTISECOND_MILLIS = 10;

    private final String node;
    private final GuardConfig guardConfig;
    private final Shell shell;

    /**
     * @param site the node's site
     * @param node as {@link muster.engine.member.Member#node()}
     */
    public NodeGuard(Site site, String node) {
        this.node = node;
        this.guardConfig = site.guardConfig(node);
        this.shell = site.shell(node);
    }

    /** Returns the text of the guard's script, which a site installs on its nodes. */
    public static String script() {
        return NodeScript.read("guard.sh");
    }

    /** Reverts all faults on the node at once, and refuses new ones until {@link #resume}. */
    public Shell.Result halt(String why) throws InterruptedException {
        return ask("halt", why);
    }

    /** Allows drills again after {@link #halt}. */
    public Shell.Result resume() throws InterruptedException {
        return ask("resume");
    }

    /** Lists the faults that have a recovery timer, one per line; exit status 0 if all of them are reverted. */
    public Shell.Result open() throws InterruptedException {
        return ask("open");
    }

    /** How long a recovered server may take until it is healthy. */
    Duration returnsWithin() {
        return guardConfig.returnsWithin();
    }

    Shell.Result acquire(String token, Duration lease, String who) throws InterruptedException {
        return ask("acquire", token, centiseconds(lease), who);
    }

    Shell.Result renew(String token, Duration lease) throws InterruptedException {
        return ask("renew", token, centiseconds(lease));
    }

    Shell.Result release(String token) throws InterruptedException {
        return ask("release", token);
    }

    Shell.Result arm(String id, String token, NodeFault fault) throws InterruptedException {
        return ask(
                "arm",
                id,
                token,
                centiseconds(fault.recoversWithin()),
                "%s of %s".formatted(fault.fault(), fault.member().name()),
                fault.scripts().recover().text(),
                fault.scripts().verifyRecovered().text(),
                guardConfig.alarm().text());
    }

    Shell.Result armed(String id) throws InterruptedException {
        return ask("armed", id);
    }

    Shell.Result inject(String id, String token, ShellCommand command) throws InterruptedException {
        return shell.run(command("inject", id, token, command.text()), INJECT_LIMIT);
    }

    /**
     * Runs an operator's action on the node. It never runs concurrently with an injection or a recovery, and only for the current holder of
     * the lock.
     *
     * @param within the timeout, including the wait for the mutex
     */
    public Shell.Result perform(String token, ShellCommand command, Duration within) throws InterruptedException {
        // The limit on the node ends the command after the caller has died, so it is longer than the caller's own.
        return shell.run(command("act", token, String.valueOf(within.toSeconds() + 1), command.text()), within);
    }

    /** Explains why a request failed. Names the node if its guard refused. */
    public String why(Shell.Result result) {
        return switch (result.exit()) {
            case REFUSED -> "%s refuses it: %s".formatted(node, result.describe());
            case TOO_SLOW -> "it did not end in time and was killed";
            default -> result.errorText();
        };
    }

    Shell.Result recover(String id, ShellCommand command) throws InterruptedException {
        return shell.run(command("heal", id, command.text()), HEAL_LIMIT);
    }

    Shell.Result disarm(String id) throws InterruptedException {
        return shell.run(command("disarm", id), HEAL_LIMIT);
    }

    private Shell.Result ask(String verb, String... arguments) throws InterruptedException {
        return shell.run(command(verb, arguments), COMMAND_LIMIT);
    }

    private ShellCommand command(String verb, String... arguments) {
        return guardConfig.command().with(verb).with(arguments);
    }

    private static String centiseconds(Duration duration) {
        return String.valueOf(duration.toMillis() / CENTISECOND_MILLIS);
    }
}
