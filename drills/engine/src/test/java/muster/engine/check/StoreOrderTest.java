package muster.engine.check;

import static muster.engine.check.CheckFixtures.MILLI;
import static muster.engine.check.CheckFixtures.members;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What only the store's own order and the rows of the read-back show. */
class StoreOrderTest {
    private final EvidenceBuilder run = members();
    private int calls;

    private void call(Operation.Kind kind, String key, @Nullable String argument, long from, long to, Outcome outcome) {
        int id = calls++;
        run.op(new Operation(
                id, id, id, kind, key, argument, null, "m1", from * MILLI, from * MILLI, to * MILLI, outcome, null));
    }

    private static Outcome acked(@Nullable String value, long epoch, long position) {
        return new Outcome.Acked(value, new LogPosition("m1", epoch, position));
    }

    private void write(String key, String value, long from, long to, long position) {
        call(Operation.Kind.WRITE, key, value, from, to, acked(value, 1, position));
    }

    private void transfer(String text, long from, long to, long position) {
        call(Operation.Kind.TRANSFER, "bank", text, from, to, acked(text, 1, position));
    }

    private void snapshot(String balances, long at, long epoch) {
        call(Operation.Kind.SNAPSHOT, "bank", null, at, at + 1, acked(balances, epoch, 999));
    }

    private void stored(long op, String value, long position) {
        run.found(new RecoveredWrite(op, value, 1, new LogPosition("m1", 1, position)));
    }

    private Evidence readBack() {
        return run.readBack(900).ended(1000).build();
    }

    private static void assertBroken(Verdict verdict, String why, Long... ids) {
        assertThat(verdict).isInstanceOfSatisfying(Verdict.Broken.class, broken -> {
            assertThat(broken.why()).contains(why);
            assertThat(broken.calls()).containsExactly(ids);
        });
    }

    @Test
    void writeThatTakesEffectAfterLaterOne_isFoundInTheAnswers() {
        write("k", "a", 0, 1, 12);
        write("other", "b", 2, 3, 11);
        assertBroken(
                new Linearizable().evaluate(run.ended(9).build()),
                "position 12 of the store's log against 11, by the answers",
                0L,
                1L);
    }

    @Test
    void writeThatTakesEffectAfterLaterOne_isFoundInTheReadBack() {
        write("k", "a", 0, 1, 10);
        write("k", "b", 2, 3, 11);
        stored(0, "a", 12);
        stored(1, "b", 11);
        assertBroken(new Linearizable().evaluate(readBack()), "k = a was acknowledged", 0L, 1L);
    }

    @Test
    void readOfValueThatTheStoreHadReplaced_isFoundAlthoughTheWritesOverlap() {
        write("k", "a", 0, 5, 10);
        write("k", "b", 0, 5, 11);
        call(Operation.Kind.READ, "k", null, 6, 7, acked("a", 1, 11));
        assertBroken(new Linearizable().evaluate(run.ended(9).build()), "the read that returned k = a", 1L, 0L, 2L);
    }

    @Test
    void concurrentUnknownAndLostWrites_mayHaveAnyPosition() {
        call(Operation.Kind.WRITE, "k", "timed-out", 0, 1, new Outcome.Unknown("no answer"));
        write("k", "lost", 0, 1, 99);
        write("k", "a", 2, 5, 12);
        write("k", "b", 3, 4, 13);
        write("old", "c", 0, 1, 5);
        call(Operation.Kind.READ, "old", null, 6, 7, acked("c", 1, 13));
        stored(0, "timed-out", 14);
        stored(2, "a", 12);
        stored(3, "b", 13);
        stored(4, "c", 5);
        assertThat(new Linearizable().evaluate(readBack())).isInstanceOf(Verdict.Holds.class);
    }

    @Test
    void positionsOfAnotherTimelineOrWithoutOne_areNotCompared() {
        for (long epoch : List.of(1L, 2L, 0L, 0L)) {
            call(
                    Operation.Kind.WRITE,
                    "k",
                    "v" + calls,
                    2L * calls,
                    2L * calls + 1,
                    acked("v" + calls, epoch, 100 - calls));
        }
        assertThat(StoreOrder.violation(run.ended(9).build())).isEmpty();
    }

    @Test
    void staleSnapshotWithTheRightTotal_isFound() {
        transfer("a0>a1:5", 0, 3, 11);
        transfer("a1>a2:7", 1, 2, 10);
        stored(0, "a0>a1:5", 11);
        stored(1, "a1>a2:7", 10);
        snapshot("a1=-7 a2=7", 4, 1);
        assertBroken(new BankInvariant().evaluate(readBack()), "lacks transfer 0 (a0>a1:5)", 0L, 2L);
    }

    @Test
    void staleSnapshot_isFoundWithoutReadBack() {
        transfer("a0>a1:5", 0, 1, 10);
        snapshot("", 4, 1);
        assertBroken(new BankInvariant().evaluate(run.ended(9).build()), "lacks transfer 0", 0L, 1L);
    }

    @Test
    void concurrentAndLocalSnapshots_mayLackATransfer() {
        transfer("a0>a1:5", 0, 1, 10);
        transfer("a0>a1:7", 2, 100, 11);
        stored(0, "a0>a1:5", 10);
        stored(1, "a0>a1:7", 11);
        for (int at = 10; at < 20; at++) {
            snapshot("a0=-5 a1=5", at, 1);
        }
        call(Operation.Kind.LOCAL_SNAPSHOT, "bank", null, 200, 201, acked("", 1, 1));
        assertThat(new BankInvariant().evaluate(readBack())).isInstanceOf(Verdict.Holds.class);
    }

    @Test
    void snapshotThatSawALostTransfer_isNotTakenForAnOldOne() {
        transfer("a0>a1:5", 0, 1, 10);
        transfer("a1>a0:5", 2, 3, 11);
        stored(0, "a0>a1:5", 10);
        for (int at = 10; at < 20; at++) {
            snapshot("a0=0 a1=0", at, 1);
        }
        assertThat(new BankInvariant().evaluate(readBack())).isInstanceOf(Verdict.Holds.class);
    }

    @Test
    void idThatIsThereTwice_isADuplicate() {
        call(Operation.Kind.INSERT, "e0", "a", 0, 1, acked("a", 1, 10));
        stored(0, "a", 10);
        stored(0, "a", 11);
        Evidence evidence = readBack();
        assertBroken(new LostWrites(0).evaluate(evidence), "1 write applied more than once", 0L);
        assertBroken(new ElementsPersist().evaluate(evidence), "1 element was duplicated", 0L);
    }

    @Test
    void rowsThatNobodyWrote_areFound() {
        call(Operation.Kind.INSERT, "e0", "a", 0, 1, acked("a", 1, 10));
        call(Operation.Kind.READ, "e0", null, 2, 3, acked("a", 1, 10));
        stored(0, "a", 10);
        for (long id : List.of(1L, 77L, -1L, Long.MAX_VALUE)) {
            stored(id, "intruder", 11);
        }
        Evidence evidence = readBack();
        assertBroken(new LostWrites(5).evaluate(evidence), "4 rows in the store that no call wrote");
        CheckFixtures.broken(new ElementsPersist(), evidence, "the row 77 = intruder");
    }

    @Test
    void rowWithAnotherValue_isNotTheWrite() {
        write("k", "a", 0, 1, 10);
        stored(0, "changed", 10);
        assertBroken(new LostWrites(1).evaluate(readBack()), "1 row in the store that no call wrote", 0L);
    }
}
