package muster.kubernetes.recover;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import muster.engine.cluster.Procedure;
import muster.engine.error.ClusterException;
import muster.engine.error.CodedException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;

/**
 * A recovery from quorum loss as an action of a drill, on servers whose data the drill has moved away.
 *
 * <p>Until the reset has succeeded, a failure reverts the recovery and restores the data. After that, the old data
 * must not be restored. Therefore the action ignores interrupts from the start of the reset until it is complete. If it
 * fails in that phase, {@code muster recover etcd} continues from its journal, as after a crash.
 */
public final class QuorumRecoveryAction implements Procedure {

    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern(
                    "'" + RecoveryEntry.Started.DRILL + "'yyyyMMdd'T'HHmmss'Z'")
            .withZone(ZoneOffset.UTC);
    private static final int NAMED_KEYS = 5;

    /** The prefix of the drill's own keys. Messages name the keys of Kubernetes first. */
    private static final String WORKLOAD = "/muster/";

    private final Context recoveryContext;
    private final RecoverableServer spared;
    private final boolean restores;
    private boolean left;

    /**
     * The cluster to recover.
     *
     * @param site the name of the site
     * @param servers all servers with etcd, in the order in which they are restarted
     * @param access the access to the servers
     * @param root the local folder with the records of all recoveries
     */
    public record Context(String site, List<RecoverableServer> servers, NodeAccess access, Path root) {
        public Context {
            servers = List.copyOf(servers);
        }
    }

    /**
     * Creates the action.
     *
     * @param spared the server whose data the drill did not remove
     * @param restores true if its data is replaced by the snapshot that the drill saved on it
     */
    public QuorumRecoveryAction(Context recoveryContext, RecoverableServer spared, boolean restores) {
        this.recoveryContext = recoveryContext;
        this.spared = spared;
        this.restores = restores;
    }

    @Override
    public String script() {
        return PlannedStep.of(begun(List.of(), spared.node(), restores ? "SNAPSHOT" : "")).stream()
                .map(step -> "%s: %s".formatted(step.server().node(), step.command()))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public Optional<String> left() {
        return left ? Optional.of("muster recover etcd --site " + recoveryContext.site()) : Optional.empty();
    }

    @Override
    public String perform(Guards session, Procedure.ProgressListener listener) throws InterruptedException {
        EtcdRecovery recovery = new EtcdRecovery(recoveryContext.access(), session);
        List<MemberReport> reports = recovery.survey(recoveryContext.servers());
        String snapshot = restores ? recovery.saved(spared) : "";
        MemberReport survivor = new SurvivorSelection(recoveryContext.site(), reports)
                .choose(restores ? spared.node() : null, Set.of(), restores);
        RecoveryEntry.Started startEntry = begun(reports, survivor.node(), snapshot);
        try (RecoveryJournal journal = RecoveryJournal.begin(recoveryContext.root(), startEntry)) {
            left = true;
            EtcdRecovery.RecoveryResult recoveryResult;
            try {
                recovery.prepare(journal, adapt(listener));
                recoveryResult = uninterrupted(() -> recovery.finish(journal, adapt(listener)));
            } catch (RuntimeException | InterruptedException e) {
                rollBack(journal, e);
                if (!left && e instanceof CodedException) {
                    throw new ClusterException(KubernetesError.RECOVERY_ROLLED_BACK.with(e.getMessage()), e);
                }
                throw e;
            }
            left = false;
            return describe(
                    startEntry, survivor, recoveryResult, journal.folder().resolve(EtcdRecovery.LOST));
        }
    }

    private void rollBack(RecoveryJournal journal, Exception cause) {
        try {
            left = !uninterrupted(() -> new RecoveryRollback(recoveryContext.access(), journal).run(Set.of(), _ -> {}));
        } catch (CodedException e) {
            throw new ClusterException(
                    KubernetesError.ROLLBACK_FAILED.with(
                            Objects.requireNonNullElse(cause.getMessage(), "interrupted"), e.getMessage()),
                    e);
        }
    }

    /** Runs the work to completion, and restores the thread's interrupt status afterwards. */
    private static <T> T uninterrupted(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().name("recovery").start(task);
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return task.get();
                } catch (InterruptedException _) {
                    interrupted = true;
                } catch (ExecutionException e) {
                    throw e.getCause() instanceof RuntimeException failed ? failed : new IllegalStateException(e);
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private RecoveryEntry.Started begun(List<MemberReport> reports, String survivor, String snapshot) {
        Instant now = Instant.now();
        return new RecoveryEntry.Started(
                NAME.format(now), recoveryContext.site(), now, survivor, snapshot, recoveryContext.servers(), reports);
    }

    private static EtcdRecovery.RecoveryListener adapt(Procedure.ProgressListener listener) {
        return new EtcdRecovery.RecoveryListener() {
            @Override
            public void begins(PlannedStep step) {
                listener.begins(step.verb(), "%s: %s".formatted(step.server().node(), step.command()));
            }

            @Override
            public void done(PlannedStep step, String text) {
                listener.done(text);
            }
        };
    }

    private static String describe(
            RecoveryEntry.Started startEntry,
            MemberReport survivor,
            EtcdRecovery.RecoveryResult recoveryResult,
            Path lostKeys) {
        return "%s continued with %s; etcd served after %s, %d of %d servers voted after %s, in term %d; %s; its previous data: %s"
                .formatted(
                        survivor.node(),
                        startEntry.snapshot().isEmpty()
                                ? "its own data"
                                : "the snapshot " + startEntry.snapshot().replaceAll(".*/", ""),
                        seconds(recoveryResult.serves()),
                        recoveryResult.voters(),
                        startEntry.servers().size(),
                        seconds(recoveryResult.whole()),
                        recoveryResult.term(),
                        lost(recoveryResult.loss(), lostKeys),
                        recoveryResult.copy());
    }

    private static String lost(DiscardedData loss, Path lostKeys) {
        if (loss.revisions() == 0) {
            return "none of its data is discarded";
        }
        String more = loss.keys().size() > NAMED_KEYS ? ", …, all in " + lostKeys : "";
        return "%d revisions are discarded, %d to %d, which changed %d keys (%s%s)"
                .formatted(
                        loss.revisions(),
                        loss.kept() + 1,
                        loss.bestRevision(),
                        loss.keys().size(),
                        loss.keys().stream()
                                .sorted(Comparator.comparing(key -> key.startsWith(WORKLOAD)))
                                .limit(NAMED_KEYS)
                                .collect(Collectors.joining(", ")),
                        more);
    }

    private static String seconds(Duration length) {
        return "%.1f s".formatted(length.toMillis() / 1000.0);
    }
}
