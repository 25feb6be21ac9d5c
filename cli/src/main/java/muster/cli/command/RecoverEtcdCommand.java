package muster.cli.command;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.cli.context.CliError;
import muster.cli.context.TerminalPrompt;
import muster.cli.flags.RecoveryFlags;
import muster.cli.screen.RecoveryScreen;
import muster.engine.command.Suggestion;
import muster.engine.error.CodedException;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.run.StateLock;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.recover.EtcdRecovery;
import muster.kubernetes.recover.PlannedStep;
import muster.kubernetes.recover.RecoveryEntry;
import muster.kubernetes.recover.RecoveryJournal;
import muster.sites.recovery.OpenFaults;
import muster.sites.recovery.OpenRecovery;
import muster.sites.recovery.QuorumRecoveryPlanner;
import muster.sites.recovery.RecoverableCluster;
import muster.sites.recovery.RecoveryLock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster recover etcd}. */
@Command(
        name = "etcd",
        description = "Recover a K3s cluster from etcd quorum loss, or from a snapshot.",
        footer = {
            "",
            "Records each step before the next. After a crash, run the same command again:",
            "it resumes. Deletes no data: replaced data is moved or copied aside.",
            "With --servers, it needs no site, no kubeconfig and no Kubernetes API.",
            "",
            "Exit: 0 every server votes again, 1 recovery needed (--dry-run), 3 refused,",
            "4 incomplete: run it again.",
            "",
            "  muster recover etcd --servers n1,n2,n3 --ssh ~/.ssh/config --dry-run",
            "  muster recover etcd --servers n1,n2,n3 --ssh ~/.ssh/config",
            "  muster recover etcd --site home",
            "  muster recover etcd --site home --survivor n1 \\",
            "      --snapshot /var/lib/rancher/k3s/server/db/snapshots/NAME"
        })
public final class RecoverEtcdCommand extends MusterCommand {

    private static final int RECOVERY_NEEDED = 1;

    @Mixin
    private RecoveryFlags cluster = new RecoveryFlags();

    @Option(names = "--dry-run", description = "Show the surviving server and every command; change nothing.")
    private boolean dryRun;

    @Option(
            names = "--survivor",
            paramLabel = "NODE",
            description = "Server to rebuild the cluster from (default: the one with the latest data).")
    private @Nullable String survivor;

    @Option(names = "--lost", paramLabel = "NODE", description = "Server that is permanently lost; repeatable.")
    private List<String> lost = new ArrayList<>();

    @Option(
            names = "--snapshot",
            paramLabel = "FILE",
            description = "Snapshot file on the surviving server to restore.")
    private @Nullable String snapshot;

    @Option(
            names = "--confirm",
            paramLabel = "NAME",
            description = "Name of the site, or the value of --servers; confirms without a prompt.")
    private @Nullable String confirm;

    @Override
    public Integer call() throws InterruptedException {
        RecoverableCluster recoverable = cluster.cluster(context(), lost);
        try (NodeAccess access = recoverable.nodeAccess()) {
            EtcdRecovery recovery = new EtcdRecovery(access);
            if (dryRun) {
                show(planner(recoverable, access).plan());
                return RECOVERY_NEEDED;
            }
            try (StateLock _ = StateLock.take(state(), context().command())) {
                // A node could revert its fault later, and start an old member next to the new cluster.
                OpenFaults.requireNone(state());
                Optional<RecoveryJournal> open = RecoveryJournal.unfinished(state().recoveries(), recoverable.name());
                if (open.isPresent()) {
                    try (RecoveryJournal journal = open.get()) {
                        recoverable.requireSame(journal.begun(), access);
                        try (RecoveryLock _ = lock(recoverable, journal.begun(), access)) {
                            return resume(recovery, journal);
                        }
                    }
                }
                // The first plan reports obstacles before the nodes are locked, because some may be lost.
                QuorumRecoveryPlanner planner = planner(recoverable, access);
                try (RecoveryLock _ = lock(recoverable, planner.plan(), access)) {
                    return begin(recovery, recoverable, planner.plan());
                }
            }
        }
    }

    private QuorumRecoveryPlanner planner(RecoverableCluster recoverable, NodeAccess access)
            throws InterruptedException {
        return new QuorumRecoveryPlanner(
                recoverable, access, new QuorumRecoveryPlanner.Choices(survivor, lost, snapshot));
    }

    private RecoveryLock lock(RecoverableCluster recoverable, RecoveryEntry.Started plan, NodeAccess access)
            throws InterruptedException {
        return new RecoveryLock(
                recoverable.lockable(plan.servers(), access), state(), context().command());
    }

    private int resume(EtcdRecovery recovery, RecoveryJournal journal) throws InterruptedException {
        if (recovery.superseded(journal)) {
            recovery.drop(journal);
            notice("%s has quorum again, and no server was reset. Canceled the recovery from %s."
                    .formatted(journal.begun().site(), journal.begun().at()));
            return Exit.OK;
        }
        notice("Resuming the recovery from %s: the surviving server is %s."
                .formatted(journal.begun().at(), journal.begun().survivor()));
        return run(recovery, journal);
    }

    private int begin(EtcdRecovery recovery, RecoverableCluster recoverable, RecoveryEntry.Started plan)
            throws InterruptedException {
        show(plan);
        requireName(recoverable);
        try (RecoveryJournal journal = RecoveryJournal.begin(state().recoveries(), plan)) {
            return run(recovery, journal);
        }
    }

    private void show(RecoveryEntry.Started plan) {
        stdout().print(new RecoveryScreen().plan(plan, EtcdRecovery.steps(plan)));
    }

    private int run(EtcdRecovery recovery, RecoveryJournal journal) throws InterruptedException {
        try {
            EtcdRecovery.RecoveryResult recoveryResult = recovery.run(journal, new EtcdRecovery.RecoveryListener() {
                @Override
                public void begins(PlannedStep step) {
                    notice("  %s  %s: %s".formatted(step.verb(), step.server().node(), step.command()));
                }

                @Override
                public void done(PlannedStep step, String text) {
                    notice("     done: " + text);
                }
            });
            stdout().print(new RecoveryScreen()
                    .ending(
                            journal.begun(),
                            recoveryResult,
                            context().shorten(journal.folder().resolve(EtcdRecovery.LOST))));
            return Exit.OK;
        } catch (CodedException | UncheckedIOException e) {
            throw UserException.unrecovered(
                    CliError.RECOVERY_INCOMPLETE.with(journal.begun().site(), e),
                    Suggestion.of("fix that, then: %s", OpenRecovery.command(journal.begun())),
                    e);
        }
    }

    private void requireName(RecoverableCluster recoverable) {
        String name = recoverable.name();
        String typed =
                confirm == null ? new TerminalPrompt(context()).ask("Type %s to continue: ".formatted(name)) : confirm;
        if (typed == null || !recoverable.isNamed(typed)) {
            throw UserException.usage(
                    CliError.RECOVERY_NOT_CONFIRMED.with(name, typed == null ? "" : " (got \"%s\")".formatted(typed)),
                    Suggestion.of("%s --confirm %s", recoverable.command(), name));
        }
    }
}
