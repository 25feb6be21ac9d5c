package muster.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.error.CodedException;
import muster.engine.error.Exit;
import muster.engine.fault.NodeGuard;
import muster.engine.run.HaltFlag;
import muster.sites.cleanup.HaltableSites;
import picocli.CommandLine.Command;

/** {@code muster resume}. */
@Command(
        name = "resume",
        description = "Allow drills again after muster halt.",
        footer = {"", "  muster resume"})
public final class ResumeCommand implements Callable<Integer> {

    private final CliContext context;

    /** @param context the state folder, terminal, environment and arguments */
    public ResumeCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        Terminal terminal = context.terminal();
        List<String> halted = new ArrayList<>();
        try (HaltableSites sites = new HaltableSites(context.sites())) {
            halted.addAll(sites.failures());
            for (Site site : sites.all()) {
                for (String node : site.nodes()) {
                    resume(site, node).ifPresent(why -> halted.add("%s of %s: %s".formatted(node, site.name(), why)));
                }
            }
        }
        boolean wasHalted = new HaltFlag(context.state()).lower();
        halted.forEach(why -> terminal.err().println("STILL HALTED: " + why));
        terminal.err().println(wasHalted || !halted.isEmpty() ? "Drills may run again." : "Drills were not halted.");
        return halted.isEmpty() ? Exit.OK : Exit.COULD_NOT_START;
    }

    /**
     * Allows drills on a node again. Returns the reason if this fails, so that an unreachable node does not block the others; empty on
     * success.
     */
    private static Optional<String> resume(Site site, String node) throws InterruptedException {
        try {
            site.prepare(node);
            Shell.Result result = new NodeGuard(site, node).resume();
            return result.ok() ? Optional.empty() : Optional.of(result.describe());
        } catch (CodedException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
