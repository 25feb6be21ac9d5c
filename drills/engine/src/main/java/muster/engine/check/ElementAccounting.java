package muster.engine.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import muster.engine.call.Operation;
import muster.engine.call.RecoveredWrite;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;
import muster.engine.history.RecoveredWrites;

/**
 * Accounts for every inserted element, based on linearizable reads and on the read-back after recovery. This is Jepsen's set-full checker,
 * with an exact time for each read. An element is known from its acknowledgement or from the first read that returned it, whichever is
 * earlier.
 *
 * @param attempted the number of inserts that were sent
 * @param acknowledged the acknowledged inserts
 * @param lost acknowledged, but missing after recovery; empty if the store was not read back
 * @param recovered without a response, but present after recovery
 * @param duplicated present more than once
 * @param neverVisible acknowledged and read afterwards, but never returned by a read nor found after recovery
 * @param vanished known, but missing in a read that was sent later
 * @param unexpected present after recovery, although no call wrote them
 * @param reads the number of reads of elements that were known when the read was sent
 */
public record ElementAccounting(
        long attempted,
        OperationList acknowledged,
        OperationList lost,
        OperationList recovered,
        OperationList duplicated,
        OperationList neverVisible,
        List<Absence> vanished,
        List<RecoveredWrite> unexpected,
        long reads) {

    /**
     * A known element that a read did not return.
     *
     * @param insert the element's insert
     * @param read the first read that did not return it
     * @param knownNanos the time since which the element was known
     */
    public record Absence(Operation insert, Operation read, long knownNanos) {}

    /** Returns the accounting of a run. */
    public static ElementAccounting of(Evidence evidence) {
        OperationList all = evidence.calls();
        OperationList calls = all.where(index -> all.kind(index) == Operation.Kind.INSERT
                || (all.kind(index) == Operation.Kind.READ && all.acknowledged(index)));
        Counter counting = new Counter(evidence, calls);
        for (OperationList element : calls.byKey()) {
            OperationList reads = element.where(index -> element.kind(index) == Operation.Kind.READ);
            for (int index = 0; index < element.size(); index++) {
                if (element.kind(index) == Operation.Kind.INSERT) {
                    counting.enter(element, index, reads);
                }
            }
        }
        return counting.accounts(evidence.readBack() ? evidence.state().unexpected(all) : List.of());
    }

    /** Collects the figures of the accounting. */
    private static final class Counter {
        private final boolean readBack;
        private final RecoveredWrites inStore;
        private final OperationList.Selection acknowledged;
        private final OperationList.Selection lost;
        private final OperationList.Selection recovered;
        private final OperationList.Selection duplicated;
        private final OperationList.Selection neverVisible;
        private final List<Absence> vanished = new ArrayList<>();
        private long attempted;
        private long judged;

        Counter(Evidence evidence, OperationList calls) {
            readBack = evidence.readBack();
            inStore = evidence.state();
            acknowledged = calls.select();
            lost = calls.select();
            recovered = calls.select();
            duplicated = calls.select();
            neverVisible = calls.select();
        }

        void enter(OperationList element, int insert, OperationList reads) {
            attempted++;
            boolean wrote = element.wrote(insert);
            long copies = readBack ? inStore.copies(element.id(insert)) : 0;
            if (wrote) {
                acknowledged.add(element, insert);
                if (readBack && copies == 0) {
                    lost.add(element, insert);
                }
            }
            if (copies > 0 && element.unknown(insert)) {
                recovered.add(element, insert);
            }
            if (copies > 1) {
                duplicated.add(element, insert);
            }
            int value = element.argumentNumber(insert);
            long known = wrote ? element.returnNanos(insert) : Long.MAX_VALUE;
            boolean seen = false;
            boolean lookedFor = false;
            for (int read = 0; read < reads.size(); read++) {
                if (reads.valueNumber(read) == value) {
                    seen = true;
                    known = Math.min(known, reads.returnNanos(read));
                }
                lookedFor |= reads.sentNanos(read) > element.returnNanos(insert);
            }
            inspect(element, insert, reads, known);
            if (wrote && lookedFor && !seen && copies == 0) {
                neverVisible.add(element, insert);
            }
        }

        private void inspect(OperationList element, int insert, OperationList reads, long known) {
            int missed = -1;
            for (int read = 0; read < reads.size(); read++) {
                if (reads.sentNanos(read) <= known) {
                    continue;
                }
                judged++;
                if (reads.valueNumber(read) != element.argumentNumber(insert)
                        && (missed < 0 || reads.sentNanos(read) < reads.sentNanos(missed))) {
                    missed = read;
                }
            }
            if (missed >= 0) {
                vanished.add(new Absence(element.get(insert), reads.get(missed), known));
            }
        }

        private static OperationList inOrder(OperationList.Selection selection) {
            OperationList calls = selection.list();
            return calls.sorted(calls::id);
        }

        ElementAccounting accounts(List<RecoveredWrite> unexpected) {
            vanished.sort(Comparator.comparingLong(absence -> absence.insert().id()));
            return new ElementAccounting(
                    attempted,
                    inOrder(acknowledged),
                    inOrder(lost),
                    inOrder(recovered),
                    inOrder(duplicated),
                    inOrder(neverVisible),
                    vanished,
                    unexpected,
                    judged);
        }
    }
}
