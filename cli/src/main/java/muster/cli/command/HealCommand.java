package muster.cli.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import muster.backups.CopyFolder;
import muster.engine.error.Exit;
import muster.engine.fault.Ledger;
import muster.engine.fault.LockRecord;
import muster.engine.run.StateLock;
import muster.sites.cleanup.FaultRecoveryRunner;
import muster.sites.cleanup.WorkloadCleanup;
import muster.sites.lab.EphemeralLab;
import muster.sites.recovery.OpenReconciliation;
import muster.sites.recovery.OpenRecovery;
import muster.telemetry.metrics.LastingReceivers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code muster heal}. */
@Command(
        name = "heal",
        description = "Clean up after an interrupted run.",
        footer = {
            "",
            "Reverts open faults, releases the lock, deletes test data and stops the run's",
            "temporary lab. Works while the cluster is down, and may be repeated.",
            "Also deletes the copies that backup verify has left or kept.",
            "",
            "  muster heal --dry-run",
            "  muster heal"
        })
public final class HealCommand extends MusterCommand {

    @Option(names = "--dry-run", description = "List open faults and test data; change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Path> copies = CopyFolder.left(state());
        int exit = cleanUp(copies);
        copies.forEach(this::remove);
        if (!dryRun) {
            LastingReceivers.update(state(), this::notice);
        }
        if (!dryRun && exit == Exit.OK && EphemeralLab.isToBeStopped(sites())) {
            stopLab();
        } else if (EphemeralLab.isUp(sites())) {
            notice("The lab that a run started is still up. To stop it: muster lab down");
        }
        return exit;
    }

    /** Does what the killed run would have done last. A lab that another command uses stays up. */
    private void stopLab() {
        new EphemeralLab(sites(), context().command(), this::notice, false).close();
        if (!EphemeralLab.isUp(sites())) {
            notice("The temporary lab of the interrupted run is down.");
        }
    }

    private void remove(Path copy) {
        if (dryRun) {
            stdout().println("left: the restored copy " + copy);
        } else {
            CopyFolder.remove(state(), copy);
            notice("Deleted the restored copy " + copy);
        }
    }

    private int cleanUp(List<Path> copies) throws IOException, InterruptedException {
        List<Ledger.Intent> left = Ledger.openIn(state().ledger());
        Optional<OpenReconciliation.Pending> recovery = OpenReconciliation.pending(sites());
        recovery.ifPresent(pending ->
                notice("NOT RECOVERED: %s\nTo continue: %s".formatted(pending.description(), pending.command())));
        List<String> recoveries = OpenRecovery.describe(sites()).toList();
        recoveries.forEach(this::notice);
        boolean recovers = recovery.isPresent() || !recoveries.isEmpty();
        WorkloadCleanup keys = new WorkloadCleanup(sites(), this::notice);
        List<String> written = keys.listed();
        if (left.isEmpty() && written.isEmpty() && !lockRemains()) {
            if (recovers || (dryRun && !copies.isEmpty())) {
                return Exit.UNRECOVERED;
            }
            notice(
                    EphemeralLab.isToBeStopped(sites()) || !copies.isEmpty()
                            ? "No fault is open."
                            : "Nothing to clean up.");
            return Exit.OK;
        }
        if (dryRun) {
            left.forEach(intent -> stdout().println("open: %s of %s on %s (%s)"
                    .formatted(intent.fault(), intent.member(), intent.site(), intent.run())));
            written.forEach(line -> stdout().println("left: " + line));
            return Exit.UNRECOVERED;
        }
        try (StateLock _ = StateLock.take(state(), context().command())) {
            FaultRecoveryRunner faults = new FaultRecoveryRunner(sites(), this::notice);
            faults.releaseLock();
            // Keep the test data until all recoveries are complete. An operator may need it to find lost writes.
            boolean recovered = faults.replay() && !recovers;
            if (!recovered || !keys.remove()) {
                return Exit.UNRECOVERED;
            }
        }
        if (keys.listed().isEmpty()) {
            return Exit.OK;
        }
        // The lab comes last, because its network has no route to other sites.
        LastingReceivers.update(state(), this::notice);
        context().launcher().enterLab();
        notice("NOT REMOVED: " + String.join("; ", keys.listed()));
        return Exit.UNRECOVERED;
    }

    /**
     * True if a terminated drill left a lock. A dry run ignores locks, because they cause no damage. The lock of a running command does not
     * count.
     */
    private boolean lockRemains() {
        return !dryRun
                && new LockRecord(state().heldLock()).exists()
                && StateLock.heldBy(state()).isEmpty();
    }
}
