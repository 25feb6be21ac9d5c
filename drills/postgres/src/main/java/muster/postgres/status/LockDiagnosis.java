package muster.postgres.status;

import java.util.List;
import java.util.Optional;
import muster.engine.command.Advice;
import muster.postgres.status.PostgresFinding.Kind;

/**
 * Finds sessions of a primary that wait long for a lock, and who holds it.
 *
 * @param steps the steps on the primary
 * @param findings receives the problems
 */
record LockDiagnosis(ServerSteps steps, FindingList findings) {

    private static final double LONG_SECONDS = 3;

    /** A locked row stops only the writes of that row. */
    private static final double ROW_SECONDS = 30;

    void check() {
        List<LockWait> all = steps.server().risks().waits();
        List<LockWait> lasting =
                all.stream().filter(wait -> wait.seconds() >= LONG_SECONDS).toList();
        if (lasting.isEmpty()) {
            return;
        }
        Optional<LockWait> write = lasting.stream()
                .filter(wait -> wait.table() || (wait.rows() && wait.seconds() >= ROW_SECONDS))
                .findFirst();
        LockWait wait = write.orElseGet(lasting::getFirst);
        int head = wait.head(all);
        long queued = all.stream().filter(other -> other.head(all) == head).count();
        findings.add(
                write.isPresent() ? Kind.WRITES_BLOCKED : Kind.OLD_TRANSACTION,
                "at %s, %s in the database %s has waited %.0f s for a lock; %s behind %s"
                        .formatted(
                                steps.server().name(),
                                wait.table() ? "a write to a table" : wait.rows() ? "a write to a row" : "a statement",
                                wait.database(),
                                wait.seconds(),
                                queued == 1 ? "it is queued" : queued + " sessions are queued",
                                head == 0 ? "a prepared transaction" : "process " + head),
                head == 0 ? prepared(wait) : steps.endSession(Integer.toString(head)));
    }

    private Advice prepared(LockWait wait) {
        List<HorizonHolder> candidates = steps.server().risks().holders().stream()
                .filter(holder -> holder.type() == HorizonHolder.Type.PREPARED
                        && holder.database().equals(wait.database()))
                .toList();
        return candidates.size() == 1 ? steps.rollBack(candidates.getFirst()) : Advice.of(steps.showPrepared());
    }
}
