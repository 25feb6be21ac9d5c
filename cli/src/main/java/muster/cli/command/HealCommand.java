package muster.cli.command;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.engine.error.Exit;
import muster.engine.fault.Ledger;
import muster.engine.fault.LockRecord;
import muster.engine.run.StateLock;
import muster.sites.cleanup.FaultRecoveryRunner;
import muster.sites.cleanup.WorkloadCleanup;
import muster.sites.recovery.OpenReconciliation;
import muster.sites.recovery.OpenRecovery;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code muster heal}. */
@Command(
        name = "heal",
        description = "Clean up after an interrupted run.",
        footer = {
            "",
            "Reverts open faults, releases the lock and deletes test data. Works while the",
            "cluster is down, and may be repeated.",
            "",
            "  muster heal --dry-run",
            "  muster heal"
        })
public final class HealCommand implements Callable<Integer> {

    @Option(names = "--dry-run", description = "List open faults and test data; change nothing.")
    private boolean dryRun;

    private final CliContext context;

    /** @param context the state folder, terminal, environment and arguments */
    public HealCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        Terminal terminal = context.terminal();
        List<Ledger.Intent> left = Ledger.openIn(context.state().ledger());
        Optional<OpenReconciliation.Pending> recovery = OpenReconciliation.pending(context.sites());
        recovery.ifPresent(pending -> terminal.err()
                .println("NOT RECOVERED: %s\nTo continue: %s".formatted(pending.description(), pending.command())));
        List<String> recoveries = OpenRecovery.describe(context.sites()).toList();
        recoveries.forEach(terminal.err()::println);
        boolean recovers = recovery.isPresent() || !recoveries.isEmpty();
        WorkloadCleanup keys = new WorkloadCleanup(context.sites(), context::notice);
        List<String> written = keys.listed();
        if (left.isEmpty() && written.isEmpty() && !lockRemains()) {
            if (recovers) {
                return Exit.UNRECOVERED;
            }
            terminal.err().println("Nothing to clean up.");
            return Exit.OK;
        }
        if (dryRun) {
            left.forEach(intent -> terminal.out()
                    .println("open: %s of %s on %s (%s)"
                            .formatted(intent.fault(), intent.member(), intent.site(), intent.run())));
            written.forEach(line -> terminal.out().println("left: " + line));
            return Exit.UNRECOVERED;
        }
        try (StateLock _ = StateLock.take(context.state(), context.command())) {
            FaultRecoveryRunner faults = new FaultRecoveryRunner(context.sites(), context::notice);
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
        context.launcher().enterLab();
        context.notice("NOT REMOVED: " + String.join("; ", keys.listed()));
        return Exit.UNRECOVERED;
    }

    /**
     * True if a terminated drill left a lock. A dry run ignores locks, because they cause no damage. The lock of a running command does not
     * count.
     */
    private boolean lockRemains() {
        return !dryRun
                && new LockRecord(context.state().heldLock()).exists()
                && StateLock.heldBy(context.state()).isEmpty();
    }
}
