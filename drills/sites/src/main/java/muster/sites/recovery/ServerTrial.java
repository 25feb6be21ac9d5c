package muster.sites.recovery;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import muster.engine.cluster.Shell;
import muster.engine.error.ClusterException;
import muster.postgres.reconcile.salvage.TrialServer;
import muster.sites.error.SiteError;

/** Runs a throw-away server through the servers' script, {@code server.sh}. */
final class ServerTrial implements TrialServer {

    private static final int IMPOSSIBLE = 9;

    private final Verbs verbs;

    /** @param verbs runs a verb of the script for the server whose data is copied */
    ServerTrial(Verbs verbs) {
        this.verbs = verbs;
    }

    /** Runs one verb of the script. */
    @FunctionalInterface
    interface Verbs {
        Shell.Result run(String verb, List<String> arguments) throws InterruptedException;
    }

    @Override
    public Optional<String> begin() throws InterruptedException {
        Shell.Result result = verbs.run("trial-begin", List.of());
        if (result.exit() == IMPOSSIBLE) {
            return Optional.of(result.errorText());
        }
        require(result);
        return Optional.empty();
    }

    @Override
    public void add(String file, byte[] part) throws InterruptedException {
        require(verbs.run("trial-add", List.of(file, Base64.getEncoder().encodeToString(part))));
    }

    @Override
    public Output run(String database, String file) throws InterruptedException {
        Shell.Result result = verbs.run("trial-run", List.of(database, file));
        return new Output(result.exit(), result.out(), result.err());
    }

    @Override
    public void end() throws InterruptedException {
        require(verbs.run("trial-end", List.of()));
    }

    private static void require(Shell.Result result) {
        if (!result.ok()) {
            throw new ClusterException(SiteError.SCRIPT_FAILED.with(result.errorText()));
        }
    }
}
