package muster.kubernetes.recover;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import muster.engine.error.ClusterException;
import muster.engine.error.CodedException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;

/**
 * Cancels a recovery whose reset has not succeeded. Every server then runs as before, with its own data. It can be
 * repeated after a failure.
 */
public final class RecoveryRollback {

    private static final String BEGUN = "cancel";
    private static final Duration RETURNS = Duration.ofSeconds(90);

    private final RecoveryScript script;
    private final RecoveryJournal journal;

    /** Creates the rollback of the recovery that has this journal. */
    public RecoveryRollback(NodeAccess access, RecoveryJournal journal) {
        this.script = new RecoveryScript(access);
        this.journal = journal;
    }

    /** Returns whether an earlier rollback has released a server, so that the recovery cannot go on. */
    public boolean begun() {
        return journal.done(BEGUN).isPresent();
    }

    /**
     * Releases every server, and closes the journal.
     *
     * @param lost the servers that are permanently lost, which are left out
     * @param progress receives each server's message
     * @return false if the survivor was reset; nothing was changed then
     * @throws ClusterException if a server could not be released. The others were, unless it is a survivor that may
     *     have been reset
     * @throws InterruptedException if this thread is interrupted
     */
    public boolean run(Set<String> lost, Consumer<String> progress) throws InterruptedException {
        if (!journal.reversible()) {
            return false;
        }
        RecoveryEntry.Started started = journal.begun();
        List<String> failures = new ArrayList<>();
        // The survivor comes first: no old member may start next to a cluster that was reset.
        for (RecoverableServer server : started.servers().stream()
                .filter(server -> !lost.contains(server.node()))
                .sorted(Comparator.comparing(server -> !server.node().equals(started.survivor())))
                .toList()) {
            try {
                Optional<String> output = script.drop(server, started.id());
                if (output.isEmpty()) {
                    return false;
                }
                output.filter(text -> !text.isEmpty()).ifPresent(progress);
            } catch (CodedException e) {
                if (mayBeReset(server)) {
                    throw e;
                }
                failures.add(String.valueOf(e.getMessage()));
            }
            if (!begun()) {
                journal.append(new RecoveryEntry.Done(BEGUN, Instant.now(), ""));
            }
        }
        if (!failures.isEmpty()) {
            throw new ClusterException(KubernetesError.RECOVERY_FAILED.with(String.join("; ", failures)));
        }
        journal.append(new RecoveryEntry.Closed(Instant.now()));
        return true;
    }

    private boolean mayBeReset(RecoverableServer server) {
        return !begun() && journal.done("copy " + server.node()).isPresent();
    }

    /**
     * Returns whether the cluster has a quorum. Waits for it if it had one before the recovery, or before the drill.
     *
     * @throws InterruptedException if this thread is interrupted
     */
    public boolean serves(Set<String> lost) throws InterruptedException {
        RecoveryEntry.Started started = journal.begun();
        boolean expected = started.rehearsed() || started.reports().stream().anyMatch(MemberReport::serves);
        long giveUp = System.nanoTime() + (expected ? RETURNS.toNanos() : 0);
        while (true) {
            for (RecoverableServer server : started.servers()) {
                if (!lost.contains(server.node()) && script.serves(server)) {
                    return true;
                }
            }
            if (System.nanoTime() - giveUp >= 0) {
                return false;
            }
            Thread.sleep(Duration.ofSeconds(1));
        }
    }
}
