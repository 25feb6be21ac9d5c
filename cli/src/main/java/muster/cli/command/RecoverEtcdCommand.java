package muster.cli.command;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import muster.cli.context.CliError;
import muster.cli.context.TerminalPrompt;
import muster.cli.flags.RecoveryFlags;
import muster.cli.screen.RecoveryScreen;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.CodedException;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.run.StateLock;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.recover.EtcdRecovery;
import muster.kubernetes.recover.MemberReport;
import muster.kubernetes.recover.PlannedStep;
import muster.kubernetes.recover.RecoveryEntry;
import muster.kubernetes.recover.RecoveryJournal;
import muster.kubernetes.recover.RecoveryRollback;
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
            "If a step fails before the reset has succeeded, it rolls back by itself.",
            "With --servers, it needs no site, no kubeconfig and no Kubernetes API.",
            "",
            "Exit: 0 every server votes again, or canceled; 1 recovery needed (--dry-run);",
            "3 refused, or rolled back; 4 incomplete: run it again.",
            "",
            "  muster recover etcd --servers n1,n2,n3 --ssh ~/.ssh/config --dry-run",
            "  muster recover etcd --servers n1,n2,n3 --ssh ~/.ssh/config",
            "  muster recover etcd --site home",
            "  muster recover etcd --site home --cancel",
            "  muster recover etcd --site home --survivor n1 \\",
            "      --snapshot /var/lib/rancher/k3s/server/db/snapshots/NAME"
        })
public final class RecoverEtcdCommand extends MusterCommand {

    private static final int RECOVERY_NEEDED = 1;

    @Mixin
    private RecoveryFlags cluster = new RecoveryFlags();

    @Option(names = "--dry-run", description = "Show the surviving server and every command; change nothing.")
    private boolean dryRun;

    @Option(names = "--cancel", description = "Roll back an unfinished recovery, if no server was reset.")
    private boolean cancel;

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
            description = "Snapshot to restore: a path or name on the surviving server.")
    private @Nullable String snapshot;

    @Option(
            names = "--confirm",
            paramLabel = "NAME",
            description = "Name of the site, or the value of --servers; confirms without a prompt.")
    private @Nullable String confirm;

    @Override
    public Integer call() throws InterruptedException {
        if (cancel && (dryRun || survivor != null || snapshot != null)) {
            throw UserException.usage(CliError.CANCEL_WITH_OPTION.with(), "muster recover etcd --help");
        }
        RecoverableCluster recoverable = cluster.cluster(context(), lost);
        try (NodeAccess access = recoverable.nodeAccess()) {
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
                            return cancel ? cancel(access, journal) : resume(access, journal);
                        }
                    }
                }
                if (cancel) {
                    return nothingToCancel(recoverable);
                }
                // The first plan reports obstacles before the nodes are locked, because some may be lost.
                QuorumRecoveryPlanner planner = planner(recoverable, access);
                try (RecoveryLock _ = lock(recoverable, planner.plan(), access)) {
                    return begin(access, recoverable, planner.plan());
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

    private int nothingToCancel(RecoverableCluster recoverable) {
        List<RecoveryEntry.Started> others = OpenRecovery.all(sites());
        notice("%s has no unfinished recovery. Nothing was changed.".formatted(recoverable.name()));
        others.forEach(other -> notice("To cancel that of %s: %s"
                .formatted(other.site(), OpenRecovery.command(other).with("--cancel"))));
        return Exit.OK;
    }

    private int cancel(NodeAccess access, RecoveryJournal journal) throws InterruptedException {
        if (!rollBack(access, journal)) {
            notice("To begin again: " + again(journal.begun()));
        }
        return Exit.OK;
    }

    /** Rolls the recovery back, and returns whether the cluster serves. */
    private boolean rollBack(NodeAccess access, RecoveryJournal journal) throws InterruptedException {
        RecoveryEntry.Started started = journal.begun();
        RecoveryRollback rollback = new RecoveryRollback(access, journal);
        boolean canceled;
        try {
            canceled = rollback.run(Set.copyOf(lost), this::rolledBack);
        } catch (CodedException | UncheckedIOException e) {
            throw UserException.unrecovered(
                    CliError.RECOVERY_INCOMPLETE.with(started.site(), e),
                    Suggestion.of(
                            "fix that, then: %s; for a server that is permanently lost, add: --lost NODE",
                            OpenRecovery.command(started).with("--cancel")),
                    e);
        }
        if (!canceled) {
            throw UserException.unrecovered(
                    CliError.CANCEL_TOO_LATE.with(started.site(), started.survivor()),
                    Suggestion.of("to finish it: %s", OpenRecovery.command(started)),
                    null);
        }
        notice("Canceled the recovery from %s. Every server has its former data.".formatted(started.at()));
        boolean serves = rollback.serves(Set.copyOf(lost));
        noticeQuorum(journal, serves);
        return serves;
    }

    private void rolledBack(String text) {
        notice("  rollback  " + text);
    }

    private void noticeQuorum(RecoveryJournal journal, boolean serves) {
        notice(journal.begun().site() + (serves ? " has a quorum, and serves again." : " has no quorum."));
    }

    private int resume(NodeAccess access, RecoveryJournal journal) throws InterruptedException {
        boolean superseded = new EtcdRecovery(access).superseded(journal);
        if (superseded || new RecoveryRollback(access, journal).begun()) {
            notice(
                    superseded
                            ? "%s has quorum again, and no server was reset."
                                    .formatted(journal.begun().site())
                            : "Completing the rollback of the recovery.");
            if (rollBack(access, journal)) {
                return Exit.OK;
            }
            throw new UserException(
                    CliError.RECOVERY_CANCELED.with(journal.begun().site()),
                    Suggestion.of("%s", again(journal.begun())));
        }
        notice("Resuming the recovery from %s: the surviving server is %s."
                .formatted(journal.begun().at(), journal.begun().survivor()));
        return run(access, journal);
    }

    private int begin(NodeAccess access, RecoverableCluster recoverable, RecoveryEntry.Started plan)
            throws InterruptedException {
        show(plan);
        requireName(recoverable);
        try (RecoveryJournal journal = RecoveryJournal.begin(state().recoveries(), plan)) {
            return run(access, journal);
        }
    }

    private void show(RecoveryEntry.Started plan) {
        stdout().print(new RecoveryScreen().plan(plan, EtcdRecovery.steps(plan)));
    }

    private int run(NodeAccess access, RecoveryJournal journal) throws InterruptedException {
        try {
            EtcdRecovery.RecoveryResult recoveryResult = new EtcdRecovery(access)
                    .run(journal, new EtcdRecovery.RecoveryListener() {
                        @Override
                        public void begins(PlannedStep step) {
                            notice("  %s  %s: %s"
                                    .formatted(step.verb(), step.server().node(), step.command()));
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
            throw afterFailure(access, journal, e);
        }
    }

    /** Rolls the recovery back if that is still possible, and returns the error that says how it ended. */
    private UserException afterFailure(NodeAccess access, RecoveryJournal journal, RuntimeException failure)
            throws InterruptedException {
        RecoveryRollback rollback = new RecoveryRollback(access, journal);
        try {
            if (!rollback.run(Set.of(), this::rolledBack)) {
                return incomplete(journal, failure);
            }
        } catch (CodedException | UncheckedIOException e) {
            return incomplete(journal, new ClusterException(KubernetesError.ROLLBACK_FAILED.with(failure, e), e));
        }
        noticeQuorum(journal, rollback.serves(Set.of()));
        return new UserException(
                KubernetesError.RECOVERY_ROLLED_BACK.with(failure),
                Suggestion.of("fix that, then: %s", again(journal.begun())),
                failure);
    }

    /** Returns the command that begins the same recovery again. */
    private static ShellCommand again(RecoveryEntry.Started started) {
        ShellCommand command = OpenRecovery.command(started).with("--survivor", started.survivor());
        for (MemberReport report : started.reports()) {
            if (started.servers().stream().noneMatch(server -> server.node().equals(report.node()))) {
                command = command.with("--lost", report.node());
            }
        }
        return started.snapshot().isEmpty() ? command : command.with("--snapshot", started.snapshot());
    }

    private static UserException incomplete(RecoveryJournal journal, RuntimeException failure) {
        return UserException.unrecovered(
                CliError.RECOVERY_INCOMPLETE.with(journal.begun().site(), failure),
                Suggestion.of("fix that, then: %s", OpenRecovery.command(journal.begun())),
                failure);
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
