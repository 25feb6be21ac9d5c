package muster.engine.check;

import java.util.Objects;
import java.util.function.IntPredicate;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;
import muster.engine.history.RecoveredWrites;

/**
 * Accounts for every write of a run. A compare-and-set whose comparison failed wrote nothing and counts as refused. A late acknowledgement,
 * after the client had stopped waiting, counts as an acknowledgement.
 *
 * @param attempted the number of writes that were sent
 * @param acknowledged acknowledged in time, with the full guarantee
 * @param acknowledgedLate acknowledged after the client had stopped waiting, with the full guarantee
 * @param acknowledgedLocally acknowledged with the warning that the guarantee is weaker
 * @param refused certainly not applied
 * @param unknown perhaps applied
 * @param readBack true if the store was read back after recovery; otherwise the following fields are empty
 * @param found acknowledged writes, of all three kinds, that the store has with their own value
 * @param lost acknowledged writes that no longer exist anywhere
 * @param diverged acknowledged writes that the store does not have, but that were exported from the discarded data of a losing server
 * @param unknownApplied writes with an unknown outcome that the store has
 * @param resurrected refused writes that the store has
 * @param duplicated writes that were applied more than once
 */
public record WriteAccounting(
        long attempted,
        OperationList acknowledged,
        OperationList acknowledgedLate,
        OperationList acknowledgedLocally,
        OperationList refused,
        OperationList unknown,
        boolean readBack,
        OperationList found,
        OperationList lost,
        OperationList diverged,
        OperationList unknownApplied,
        OperationList resurrected,
        OperationList duplicated) {

    /** Returns the accounting of a run. */
    public static WriteAccounting of(Evidence evidence) {
        OperationList calls = evidence.calls();
        OperationList writes = calls.where(calls::mutates);
        boolean readBack = evidence.readBack();
        RecoveredWrites inStore = evidence.state();
        RecoveredWrites salvaged = RecoveredWrites.of(evidence.events(Event.Salvaged.class).stream()
                .flatMap(event -> event.writes().stream())
                .toList());
        IntPredicate isInStore = index -> readBack && inStore.has(writes, index);
        IntPredicate missing = index -> readBack && writes.wrote(index) && !inStore.has(writes, index);
        IntPredicate denied = index -> !writes.wrote(index) && !writes.unknown(index);
        return new WriteAccounting(
                writes.size(),
                writes.where(index ->
                        writes.wrote(index) && !writes.acknowledgedLocally(index) && !writes.hasLateResponse(index)),
                writes.where(index ->
                        writes.wrote(index) && !writes.acknowledgedLocally(index) && writes.hasLateResponse(index)),
                writes.where(index -> writes.wrote(index) && writes.acknowledgedLocally(index)),
                writes.where(denied),
                writes.where(writes::unknown),
                readBack,
                writes.where(index -> writes.wrote(index) && isInStore.test(index)),
                writes.where(index -> missing.test(index) && !salvaged.has(writes, index)),
                writes.where(index -> missing.test(index) && salvaged.has(writes, index)),
                writes.where(index -> writes.unknown(index) && isInStore.test(index)),
                writes.where(index -> denied.test(index) && isInStore.test(index)),
                writes.where(index -> isInStore.test(index) && inStore.copies(writes.id(index)) > 1));
    }

    /** True if the call was acknowledged and wrote its value; false for a compare-and-set whose comparison failed. */
    public static boolean wrote(Operation op) {
        return switch (op.settled()) {
            case Outcome.Acked acked -> op.mutates() && Objects.equals(acked.value(), op.argument());
            case Outcome.AckedLocally acked -> op.mutates() && Objects.equals(acked.value(), op.argument());
            case Outcome.Refused refused -> false;
            case Outcome.Unknown unknown -> false;
        };
    }

    /** Returns the acknowledged writes that the store does not have, whatever their guarantee, in order. */
    public OperationList missing() {
        OperationList missing = lost.and(diverged);
        return missing.sorted(missing::id);
    }

    /** True if the write was acknowledged with the warning that its guarantee is weaker. */
    public static boolean locally(Operation op) {
        return op.settled() instanceof Outcome.AckedLocally;
    }
}
