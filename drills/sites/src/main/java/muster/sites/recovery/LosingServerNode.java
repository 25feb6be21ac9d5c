package muster.sites.recovery;

import java.util.ArrayList;
import java.util.List;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ForeignText;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.member.Member;
import muster.postgres.reconcile.salvage.TrialServer;
import muster.postgres.reconcile.standby.DiskSpace;
import muster.postgres.reconcile.standby.LosingNode;
import muster.sites.error.SiteError;
import muster.sites.hosts.HostServerScript;

/** Runs the operations on a losing server through the servers' script, {@code server.sh}. */
final class LosingServerNode implements LosingNode {

    private static final int REFUSED = 9;
    private static final int UNKNOWN_VERB = 64;

    private final Site site;
    private final Commands commands;
    private final Member loser;
    private final Member winner;

    /** Creates the commands for a server's node. */
    @FunctionalInterface
    interface Commands {
        /** Returns the command for one verb of {@code server.sh}, with the arguments after the server's name. */
        ShellCommand of(String verb, Member server, String... arguments);
    }

    LosingServerNode(ReconciledServers servers, String loser, String winner) {
        this.site = servers.site();
        this.commands = servers.commands();
        this.winner = named(winner);
        this.loser = named(loser);
    }

    private Member named(String name) {
        return site.members().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public String reach() throws InterruptedException {
        return done("reaches", winner.name());
    }

    @Override
    public List<DiskSpace> space() throws InterruptedException {
        List<DiskSpace> spaces = new ArrayList<>();
        for (Member member : List.of(loser, winner)) {
            Shell.Result result = run(member, "space", List.of());
            // Pods may still have the scripts of an earlier version.
            if (result.exit() != UNKNOWN_VERB) {
                spaces.add(DiskSpace.parse(member.name(), describe(result)));
            }
        }
        return spaces;
    }

    @Override
    public CopySpace copySpace() throws InterruptedException {
        String[] bytes = done("room").split(" ", -1);
        return new CopySpace(Long.parseLong(bytes[0]), Long.parseLong(bytes[1]));
    }

    @Override
    public String stop() throws InterruptedException {
        return done("end");
    }

    @Override
    public String keep(String name) throws InterruptedException {
        return done("keep-as", name);
    }

    @Override
    public String hold() throws InterruptedException {
        return done("hold");
    }

    @Override
    public Attempt rewind(boolean dryRun) throws InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(winner.name()));
        if (dryRun) {
            arguments.add("--dry-run");
        }
        Shell.Result result = run(loser, "rewind-to", arguments);
        if (!result.ok() && result.exit() != REFUSED) {
            throw new ClusterException(SiteError.SCRIPT_FAILED.with(result.describe()));
        }
        return new Attempt(result.ok(), result.describe());
    }

    @Override
    public String reseed() throws InterruptedException {
        return done("copy-of", winner.name());
    }

    @Override
    public TrialServer trial() {
        return new ServerTrial((verb, arguments) -> run(loser, verb, arguments));
    }

    @Override
    public String follow() throws InterruptedException {
        String follows = done("standby-of", winner.name());
        StringBuilder summary = new StringBuilder(follows);
        // Standbys that followed the loser past the fork also have rows of its branch, and must rejoin the winner. They
        // have no rows of that branch that the loser did not have.
        for (Member other : site.members()) {
            if (!other.equals(loser) && !other.equals(winner)) {
                summary.append("; ").append(describe(run(other, "rejoin", List.of())));
            }
        }
        return summary.toString();
    }

    private String done(String verb, String... arguments) throws InterruptedException {
        return describe(run(loser, verb, List.of(arguments)));
    }

    private static String describe(Shell.Result result) {
        if (!result.ok()) {
            throw new ClusterException(SiteError.SCRIPT_FAILED.with(ForeignText.line(result.out() + result.err())));
        }
        return result.describe();
    }

    private Shell.Result run(Member server, String verb, List<String> arguments) throws InterruptedException {
        return site.shell(server.node())
                .run(commands.of(verb, server, arguments.toArray(String[]::new)), HostServerScript.LIMIT);
    }
}
