package muster.engine.check.register;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.checker.search.SearchBudget;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import org.junit.jupiter.api.Test;

class RegistersTest {

    private static final long MILLI = 1_000_000;

    @Test
    void emptyHistory_isLinearizableWithZeroCalls() {
        assertThat(Registers.decide(List.of())).isEqualTo(new LinearizabilityResult.Linearizable(0, 0));
    }

    @Test
    void readOfLatestValue_isLinearizable() {
        holds(new Calls().read(null, 0, 1).write("a", 2, 3).read("a", 4, 5));
    }

    @Test
    void readDuringWrite_mayReturnEitherValue() {
        holds(new Calls().write("a", 0, 1).write("b", 2, 9).read("a", 3, 4).read("b", 5, 6));
        holds(new Calls().write("a", 0, 1).write("b", 2, 9).read("b", 3, 4));
    }

    @Test
    void readAfterNewerValue_mayNotReturnOlderOne() {
        broken(new Calls().write("a", 0, 1).write("b", 2, 9).read("b", 3, 4).read("a", 5, 6), "read by client 3 of a");
    }

    @Test
    void staleRead_isReportedWithItsAge() {
        Calls calls = new Calls()
                .write("v17", 0, MILLI)
                .write("v18", 2 * MILLI, 3 * MILLI)
                .read("v17", 315 * MILLI, 316 * MILLI);
        broken(calls, "A read by client 2 of v17 began 312.0 ms after v18 was acknowledged");
    }

    @Test
    void firstStaleRead_isTheWitness() {
        Calls calls = new Calls()
                .write("a", 0, 1)
                .write("b", 2, 3)
                .read("a", 4, 5)
                .write("c", 6, 7)
                .read("a", 8, 9)
                .read("z", 10, 11);
        broken(calls, "A read by client 2 of a began");
    }

    @Test
    void violationsOnTwoKeys_giveTheEarlierOne() {
        List<Operation> calls =
                new ArrayList<>(new Calls().write("a", 0, 1).read("late", 8, 9).list());
        Outcome early = new Outcome.Acked("early", Calls.STAMP);
        calls.add(new Operation(2, 2, 2, Operation.Kind.READ, "other", null, null, "m1", 4, 4, 5, early, null));
        assertThat(Registers.decide(calls))
                .isInstanceOfSatisfying(
                        LinearizabilityResult.Violated.class,
                        violated -> assertThat(violated.key()).isEqualTo("other"));
    }

    @Test
    void initialValueAfterWrite_isViolation() {
        broken(new Calls().write("a", 0, 1).read(null, 2, 3), "of nothing began");
    }

    @Test
    void readOfUnwrittenValue_isViolation() {
        broken(new Calls().read("a", 0, 1), "which nobody wrote");
    }

    @Test
    void readBeforeItsWrite_isViolation() {
        broken(new Calls().read("a", 0, 1).write("a", 2, 3), "before");
    }

    @Test
    void readOfRefusedWrite_isViolation() {
        broken(new Calls().writeRefused("a", 0, 1).read("a", 2, 3), "had been refused");
    }

    @Test
    void unknownWrite_mayTakeEffectLaterOrNever() {
        holds(new Calls()
                .write("a", 0, 1)
                .writeUnknown("b", 2)
                .read("a", 50, 51)
                .read("b", 60, 61));
        holds(new Calls().write("a", 0, 1).writeUnknown("b", 2).read("a", 50, 51));
    }

    @Test
    void unknownWrite_takesEffectOnlyOnce() {
        broken(
                new Calls()
                        .write("a", 0, 1)
                        .writeUnknown("b", 2)
                        .read("b", 10, 11)
                        .write("c", 12, 13)
                        .read("b", 14, 15),
                "of b began");
    }

    @Test
    void lateAcknowledgement_endsTheInterval() {
        broken(new Calls().late("a", 0, 1, 5).read(null, 6, 7), "of nothing began");
        holds(new Calls().late("a", 0, 1, 5).read(null, 4, 7));
    }

    @Test
    void compareAndSets_formChain() {
        holds(new Calls()
                .write("a", 0, 1)
                .swap("a", "b", 2, 3)
                .swap("b", "c", 4, 5)
                .read("c", 6, 7));
        broken(
                new Calls()
                        .write("a", 0, 1)
                        .swap("a", "b", 2, 3)
                        .swap("b", "c", 4, 5)
                        .read("b", 6, 7),
                "was the value later");
    }

    @Test
    void twoReplacementsOfOneValue_areLostUpdate() {
        broken(new Calls().write("a", 0, 1).swap("a", "b", 2, 5).swap("a", "c", 3, 6), "one update is lost");
    }

    @Test
    void circularReplacements_areViolation() {
        broken(new Calls().swap("b", "a", 0, 9).swap("a", "b", 0, 9), "form a cycle");
    }

    @Test
    void observedUnknownReplacement_provesExpectedValue() {
        holds(new Calls().writeUnknown("a", 0).swapUnknown("a", "b", 1).read("b", 5, 6));
        broken(new Calls().swapUnknown("a", "b", 1).read("b", 5, 6), "nobody wrote");
    }

    @Test
    void failedCompareAndSet_countsAsRead() {
        holds(new Calls().write("a", 0, 1).swapFailed("x", "b", "a", 2, 3));
        broken(new Calls().write("a", 0, 1).write("c", 2, 3).swapFailed("x", "b", "a", 4, 5), "of a began");
        broken(new Calls().write("a", 0, 1).swapFailed("a", "b", "a", 2, 3), "had the expected value");
    }

    @Test
    void localReads_areIgnored() {
        holds(new Calls()
                .write("a", 0, 1)
                .write("b", 2, 3)
                .add(Operation.Kind.LOCAL_READ, null, null, 4, 5, new Outcome.Acked("a", Calls.STAMP)));
    }

    @Test
    void valueWrittenTwice_isDecidedBySearch() {
        Calls calls = new Calls()
                .write("a", 0, 1)
                .write("b", 2, 3)
                .writeUnknown("a", 4)
                .read("a", 6, 7);
        assertThat(Registers.decide(calls.list())).isInstanceOf(LinearizabilityResult.Linearizable.class);
        assertThat(Registers.decide(calls.write("c", 8, 9).read("a", 10, 11).list()))
                .asInstanceOf(type(LinearizabilityResult.Violated.class))
                .satisfies(violated -> {
                    assertThat(violated.sentence()).contains("returned a, which no order");
                    assertThat(violated.witness()).extracting(Operation::id).containsExactly(1L, 3L, 4L, 5L);
                });
    }

    @Test
    void searchWithoutTime_isUndecidedWithHowFarItCame() {
        Calls calls = new Calls();
        for (int i = 0; i < 30; i++) {
            calls.write("v" + i, 0, 1).write("v" + i, 0, 1).read("v" + i, 2, 3);
        }
        assertThat(Registers.decide(calls.list(), SearchBudget.of(Duration.ZERO)))
                .asInstanceOf(type(LinearizabilityResult.UnsupportedHistory.class))
                .extracting(LinearizabilityResult.UnsupportedHistory::why)
                .asString()
                .matches("values of k repeat, and the search ran out of time after \\d+ of 90 calls");
    }

    @Test
    void overlappingCallsOfOneProcess_areUnfit() {
        List<Operation> ops =
                new ArrayList<>(new Calls().write("a", 0, 5).write("b", 3, 8).list());
        Operation second = ops.get(1);
        ops.set(1, new Operation(1, 1, 0, second.kind(), "k", "b", null, "m1", 3, 3, 8, second.outcome(), null));
        assertThat(Registers.decide(ops))
                .isEqualTo(new LinearizabilityResult.UnsupportedHistory(
                        "process 0 sent call 1 while call 0 was under way"));
    }

    @Test
    void callReturningBeforeItsSend_isUnfit() {
        assertThat(Registers.decide(new Calls().write("a", 5, 3).list()))
                .isEqualTo(new LinearizabilityResult.UnsupportedHistory("call 0 returned before it was sent"));
    }

    @Test
    void registers_areJudgedSeparately() {
        List<Operation> ops = new ArrayList<>(new Calls().write("a", 0, 1).list());
        Operation read = new Calls().read(null, 2, 3).list().getFirst();
        ops.add(new Operation(1, 1, 9, read.kind(), "other", null, null, "m1", 2, 2, 3, read.outcome(), null));
        assertThat(Registers.decide(ops)).isEqualTo(new LinearizabilityResult.Linearizable(2, 2));
    }

    @Test
    void staleLocalReads_areMeasured() {
        List<Operation> ops = new Calls()
                .write("a", 0, 1)
                .write("b", 2, 3)
                .add(Operation.Kind.LOCAL_READ, null, null, 4, 5, new Outcome.Acked("b", Calls.STAMP))
                .add(Operation.Kind.LOCAL_READ, null, null, 13, 14, new Outcome.Acked("a", Calls.STAMP))
                .list();
        assertThat(Staleness.of(ops, Operation.Kind.LOCAL_READ)).isEqualTo(new Staleness(2, 1, 10, 10));
    }

    private static void holds(Calls calls) {
        assertThat(Registers.decide(calls.list())).isInstanceOf(LinearizabilityResult.Linearizable.class);
    }

    private static void broken(Calls calls, String text) {
        assertThat(Registers.decide(calls.list()))
                .asInstanceOf(type(LinearizabilityResult.Violated.class))
                .satisfies(violated -> {
                    assertThat(violated.sentence()).contains(text);
                    assertThat(violated.witness()).hasSizeBetween(1, 4);
                });
    }
}
