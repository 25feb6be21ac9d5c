package muster.cli.command;

import muster.cli.flags.ReconciledServerFlags;
import muster.sites.recovery.ReconciledServers;
import picocli.CommandLine.Mixin;

/** A subcommand of {@code muster reconcile}. The flags that select the servers may stand before or after its name. */
abstract class ReconciledServersCommand extends MusterCommand {

    @Mixin
    private ReconciledServerFlags flags = new ReconciledServerFlags();

    /**
     * Opens the selected servers. The caller closes them.
     *
     * @param changes false for read-only use
     */
    final ReconciledServers open(boolean changes) throws InterruptedException {
        ReconcileCommand parent = (ReconcileCommand) spec().parent().userObject();
        return flags.or(parent.servers()).open(context(), changes);
    }
}
