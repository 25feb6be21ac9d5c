package muster.sites.hosts;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ForeignText;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.kubernetes.site.HostPostgresSite;
import muster.sites.error.SiteError;

/**
 * Runs {@code host-server.sh} on the hosts of PostgreSQL servers. Each call sends the script's text, so that it need not be installed.
 *
 * @param site the site with the hosts
 * @param command the command that the operator repeats after a correction
 */
public record HostServerScript(Site site, ShellCommand command) {

    /**
     * The time limit for each command. Copying takes as long as the amount of data requires. A command ends earlier if it fails, if the
     * connection to its node breaks, or if this process ends. The limit exists only because the shell requires one.
     */
    public static final Duration LIMIT = Duration.ofDays(30);

    /** The exit status if the operator must correct something first. */
    private static final int REFUSED = 3;

    /** Returns the command for one verb. The head of the script lists the verbs. */
    public static ShellCommand command(String verb, Member server, String... arguments) {
        return ShellCommand.resource(HostPostgresSite.class, "host-server.sh", verb, server.node())
                .with(arguments)
                .including(ShellCommand.resource(HostPostgresSite.class, "host-rejoin.sh"))
                .including(ShellCommand.resource(HostPostgresSite.class, "host-copies.sh"))
                .including(ShellCommand.resource(HostPostgresSite.class, "host-facts.sh"));
    }

    /** Runs a verb and returns its result, whether it succeeds or fails. */
    public Shell.Result run(Member server, String verb, List<String> arguments) throws InterruptedException {
        return site.shell(server.node()).run(command(verb, server, arguments.toArray(String[]::new)), LIMIT);
    }

    /**
     * Runs a verb that must succeed.
     *
     * @return its output
     * @throws UserException if the operator must correct something first
     * @throws ClusterException if it fails
     */
    public String done(Member server, String verb, String... arguments) throws InterruptedException {
        return done(server, verb, List.of(arguments));
    }

    /** Does the same with a list of arguments. */
    public String done(Member server, String verb, List<String> arguments) throws InterruptedException {
        Shell.Result result = run(server, verb, arguments);
        if (result.exit() == REFUSED) {
            throw new UserException(
                    SiteError.SCRIPT_FAILED.with(result.errorText()),
                    Suggestion.of("correct that on %s, then: %s", server.node(), command));
        }
        if (!result.ok()) {
            throw new ClusterException(SiteError.SCRIPT_FAILED.with(ForeignText.line(result.out() + result.err())));
        }
        return result.out().strip();
    }

    /** Returns one of the recorded facts about a server; empty if there is none. */
    public String recorded(Member server, String name) throws InterruptedException {
        Shell.Result result = run(server, "recorded", List.of(name));
        return result.ok() ? result.out().strip() : "";
    }

    /** Returns a fact about a running server. */
    public String fact(Member server, int port, String name) throws InterruptedException {
        List<String> found = new ArrayList<>();
        done(server, "facts", String.valueOf(port))
                .lines()
                .filter(line -> line.startsWith(name + " "))
                .forEach(line -> found.add(line.substring(name.length()).strip()));
        return found.getFirst();
    }
}
