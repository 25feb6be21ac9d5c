package muster.checker.verdict;

import static muster.checker.verdict.Histories.check;
import static muster.checker.verdict.Histories.edn;
import static muster.checker.verdict.Histories.sequential;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import muster.checker.history.HistoryException;
import muster.checker.history.HistoryProblem;
import muster.checker.model.ModelKind;
import muster.checker.model.ModelOptions;
import muster.checker.model.ModelledHistory;
import muster.checker.search.SearchBudget;
import org.junit.jupiter.api.Test;

/** What each model recognizes, and what it says about a violation. */
class HistoryVerdictTest {
    private static final String TRANSFER = "transfer {:from 0, :to 1, :amount 6}";

    private static ModelOptions initial(String value) {
        return new ModelOptions(null, value, null, false);
    }

    private static void assertBroken(String history, String model, String violation, String words, Integer... lines) {
        HistoryVerdict verdict = check(history);
        assertThat(verdict.model()).isEqualTo(model);
        assertThat(verdict.violation()).as(verdict.sentence()).isEqualTo(violation);
        assertThat(verdict.sentence()).contains(words);
        assertThat(verdict.witness()).extracting(ShownOperation::line).containsExactly(lines);
    }

    @Test
    void register() {
        assertBroken(
                sequential("write 1", "write 1", "write 2", "read 1"),
                "register",
                "stale",
                "read of 1 (line 7) is stale",
                3,
                5,
                7);
        assertBroken(
                sequential("write 1", "read 2"), "register", "never-written", "saw 2, which nobody had written", 3);
        assertBroken(
                sequential("write 1", "cas [1 2]", "cas [1 3]"),
                "register",
                "replaced-twice",
                "one update is lost",
                3,
                5);
        assertBroken(
                sequential("write 0", "cas [0 5]")
                        + edn("1 invoke cas [1 2]", "2 invoke cas [2 1]", "1 ok cas [1 2]", "2 ok cas [2 1]"),
                "register",
                "cycle",
                "form a cycle",
                5,
                6);
        assertBroken(
                sequential("write 1", "cas [1 2]", "read 1"),
                "register",
                "reversed",
                "read of 1 (line 5) is stale",
                3,
                5);
        assertBroken(
                sequential("read 1", "write 1"),
                "register",
                "reversed",
                "ended before the write of 1 (line 3) began",
                1,
                3);
    }

    @Test
    void readOfNil_saysNothingUnlessItMeansUnset() {
        String history = sequential("write 1", "read 1", "read nil");
        assertThat(check(history).verdict()).isEqualTo(VerdictKind.HOLDS);
        assertThat(check(history).notes()).singleElement().asString().contains("--nil unset");
        assertThat(check(history, new ModelOptions(null, null, false, false)).violation())
                .isEqualTo("stale");
    }

    @Test
    void independentKeys_areSeparateRegisters() {
        String history = edn("0 invoke write [1 5]", "0 ok write [1 5]", "0 invoke read [%s nil]", "0 ok read [%s 5]");
        assertThat(check(history.replace("%s", "1")).verdict()).isEqualTo(VerdictKind.HOLDS);
        assertBroken(history.replace("%s", "2"), "register", "never-written", "On key 2,", 3);
        assertThat(check(history.replace("%s", "2"), initial("{2 5}")).verdict())
                .isEqualTo(VerdictKind.HOLDS);
    }

    @Test
    void initialValue_isSuggestedAndUsed() {
        assertThat(check(sequential("read 0")).notes())
                .singleElement()
                .asString()
                .contains("--initial");
        assertThat(check(sequential("read 0"), initial("0")).verdict()).isEqualTo(VerdictKind.HOLDS);
        assertThat(check(sequential("read \"on\""), initial("on")).verdict()).isEqualTo(VerdictKind.HOLDS);
        assertThat(check(sequential("release nil"), initial("held")).verdict()).isEqualTo(VerdictKind.HOLDS);
        assertThat(check(sequential("add 1", "read 11"), initial("10")).verdict())
                .isEqualTo(VerdictKind.HOLDS);
        assertThat(check(sequential("add 1", "read [1 2]"), initial("[2]")).verdict())
                .isEqualTo(VerdictKind.HOLDS);
        assertThat(check(sequential("add 1", "read [1]"), initial("[2]")).sentence())
                .contains("lacks 2");
        assertThatThrownBy(() -> check(sequential("add 1", "read 1"), initial("[1]")))
                .isInstanceOfSatisfying(
                        HistoryException.class, e -> assertThat(e.problem()).isEqualTo(HistoryProblem.WRONG_INITIAL));
    }

    @Test
    void keyValue() {
        assertBroken(
                sequential("append \"a\"", "append \"b\"", "read \"a\""),
                "kv",
                "no-order",
                "contradicts the append of \"b\"",
                3,
                5);
        assertBroken(
                sequential("put 1", "delete nil", "read 1"), "kv", "stale", "the delete (line 3) came after", 1, 3, 5);
    }

    @Test
    void mutex() {
        assertBroken(
                sequential("acquire nil", "release nil", "acquire nil", "acquire nil"),
                "mutex",
                "no-order",
                "no release can have come between",
                5,
                7);
    }

    @Test
    void set() {
        assertBroken(sequential("add 1", "add 2", "read [2]"), "set", "missing-element", "lacks 1", 1, 5);
        assertBroken(sequential("add 1", "read [1 1]"), "set", "duplicate-element", "has 1 twice", 3);
        assertBroken(sequential("add 1", "read [1 9]"), "set", "never-written", "saw 9, which nobody had added", 3);
        assertBroken(
                edn("1 invoke add 1", "2 invoke add 2") + sequential("read [1]", "read [2]"),
                "set",
                "diverged",
                "has 1 but lacks 2",
                3,
                5);
    }

    @Test
    void counter() {
        assertBroken(sequential("add 1", "add 2", "read 2"), "counter", "out-of-bounds", "give 3", 3, 5);
        assertBroken(
                edn("1 invoke add 2") + sequential("read 2", "read 0"), "counter", "decreased", "only grows", 2, 4);
        assertBroken(edn("1 invoke add 2") + sequential("read 1"), "counter", "no-order", "is impossible", 2);
    }

    @Test
    void bank() {
        assertBroken(
                sequential("read {0 9, 1 1}", TRANSFER, "read {0 3, 1 1}"),
                "bank",
                "wrong-total",
                "total of 4, but the read in line 1 has 10",
                1,
                5);
        assertBroken(
                sequential("read {0 9, 1 1}", TRANSFER, "read {0 9, 1 1}"), "bank", "no-order", "contradicts", 1, 3, 5);
        String overdrawn = sequential("read {0 5, 1 5}", TRANSFER, "read {0 -1, 1 11}");
        assertBroken(overdrawn, "bank", "negative-balance", "negative balance for account 0", 5);
        assertThat(check(overdrawn, new ModelOptions(null, null, null, true)).verdict())
                .isEqualTo(VerdictKind.HOLDS);
    }

    @Test
    void bank_namesNilBalancesAndUnknownAccounts() {
        String start = sequential("read {0 9, 1 1}", TRANSFER);
        assertBroken(start + sequential("read {0 10, 1 nil}"), "bank", "nil-balance", "of account 1", 5);
        assertBroken(start + sequential("read nil"), "bank", "nil-balance", "nil instead of the balances", 5);
        assertBroken(start + sequential("read {0 3, 1 7, 9 0}"), "bank", "unknown-account", "account 9", 1, 5);
        String sparse = sequential("read {0 10}", TRANSFER, "read {0 4, 1 6}");
        assertThat(check(sparse).verdict()).isEqualTo(VerdictKind.HOLDS);
        assertThat(check(sparse, initial("10")).verdict()).isEqualTo(VerdictKind.HOLDS);
        assertThat(check(sparse, initial("{0 10}")).sentence()).contains("account 1, which --initial does not list");
        assertThat(check(sparse + sequential("read nil"), new ModelOptions(null, null, true, false))
                        .verdict())
                .isEqualTo(VerdictKind.HOLDS);
    }

    @Test
    void bank_saysWhichTotalItAssumed() {
        String history = sequential(TRANSFER, "read {0 40, 1 50}", "read {0 40, 1 50}");
        assertThat(check(history).notes()).singleElement().asString().contains("to be 90", "line 3", "--initial");
        assertThat(check(history, initial("90")).notes()).isEmpty();
        assertThat(check(history, initial("100")).violation()).isEqualTo("wrong-total");
    }

    @Test
    void addsWithReadsOfNil_needTheModel() {
        String history = sequential("add 1", "read nil");
        assertThatThrownBy(() -> check(history))
                .isInstanceOfSatisfying(
                        HistoryException.class, e -> assertThat(e.problem()).isEqualTo(HistoryProblem.SET_OR_COUNTER));
        assertThat(check(history, new ModelOptions(ModelKind.SET, null, null, false))
                        .verdict())
                .isEqualTo(VerdictKind.BROKEN);
        assertThat(check(history, new ModelOptions(ModelKind.COUNTER, null, null, false))
                        .verdict())
                .isEqualTo(VerdictKind.UNDECIDED);
        assertThat(check(history, new ModelOptions(ModelKind.COUNTER, null, false, false))
                        .verdict())
                .isEqualTo(VerdictKind.BROKEN);
        assertThat(check(sequential("add \"a\"", "read nil")).model()).isEqualTo("set");
    }

    @Test
    void broadcastAndFlatCas_areUnderstood() {
        assertBroken(sequential("broadcast 5", "read []"), "set", "missing-element", "lacks 5", 1, 3);
        String history = sequential("write [:door 1]", "cas [:door 1 2]");
        assertThat(check(history).verdict()).isEqualTo(VerdictKind.HOLDS);
        assertBroken(history + sequential("cas [:door 1 3]"), "register", "replaced-twice", "On key :door", 3, 5);
    }

    @Test
    void finalReads_tellEventualConsistencyFromLoss() {
        for (List<String> reads : List.of(List.of("read []", "read [4]"), List.of("read 0", "read 4"))) {
            String stale = sequential("add 4", reads.getFirst());
            String complete = sequential(reads.getLast());
            assertThat(check(stale).notes()).isEmpty();
            for (String last : List.of(complete, complete.replace("}", ", :final? true}"))) {
                assertThat(check(stale + last).verdict()).isEqualTo(VerdictKind.BROKEN);
                assertThat(check(stale + last).notes())
                        .singleElement()
                        .asString()
                        .contains("are complete");
            }
            String lost = sequential(reads.getFirst()).replace(":process 0", ":process 1");
            assertThat(check(stale + lost + complete).notes()).isEmpty();
            assertThat(check(stale + (lost + complete).replace("}", ", :final? true}"))
                            .notes())
                    .singleElement()
                    .asString()
                    .contains("wrong too");
        }
    }

    @Test
    void witness_isTheEarliestAndTheSmallest() {
        String early = sequential("write 1", "write 2", "read 1");
        assertBroken(
                early + sequential("write 3", "read 3", "read 1", "read 9"), "register", "stale", "(line 5)", 1, 3, 5);
        String filler = IntStream.range(10, 30_000)
                .mapToObj(value -> sequential("write " + value, "read " + value))
                .collect(Collectors.joining());
        assertThat(check(filler
                                + early
                                + filler.replace(":value ", ":value -").replace("-nil", "nil")
                                + sequential("read 9"))
                        .witness())
                .extracting(ShownOperation::operation)
                .containsExactly("write 1", "write 2", "read 1");
        String otherKey = sequential("write 7").replace("}", ", :key :a}");
        assertBroken(
                otherKey
                        + early.replace("}", ", :key :b}")
                        + sequential("read 9").replace("}", ", :key :a}"),
                "kv",
                "stale",
                "On key :b",
                3,
                5,
                7);
        assertBroken(
                sequential("add 1", "add 2", "read [1]", "add 3", "read []"),
                "set",
                "missing-element",
                "lacks 2",
                3,
                5);
        assertBroken(sequential("add 1", "read 7"), "counter", "out-of-bounds", "give 1", 3);
    }

    @Test
    void initialNumberOfBank_isEachBalanceOrTheTotal() {
        String history = sequential(TRANSFER, "read {0 4, 1 16}");
        assertThat(check(history, initial("10")))
                .extracting(HistoryVerdict::verdict, HistoryVerdict::initial)
                .containsExactly(VerdictKind.HOLDS, "{\"0\" 10, \"1\" 10}");
        assertThat(check(history, initial("20")))
                .extracting(HistoryVerdict::verdict, HistoryVerdict::initial)
                .containsExactly(VerdictKind.HOLDS, "total 20");
        assertThat(check(history, initial("21")).violation()).isEqualTo("wrong-total");
        assertThat(check(history, initial("{\"0\": 20, \"1\": 0}")).violation()).isEqualTo("no-order");
    }

    @Test
    void undecided_saysHowFarItCame() {
        StringBuilder history = new StringBuilder(sequential("add 2"));
        for (int process = 1; process <= 60; process++) {
            history.append(edn(process + " invoke add " + 2 * process));
        }
        history.append(sequential("read 1001"));
        HistoryVerdict verdict = HistoryVerdict.of(
                Histories.read(history.toString().getBytes(StandardCharsets.UTF_8), ModelOptions.RECOGNIZED),
                SearchBudget.of(Duration.ZERO));
        assertThat(verdict.progress()).isEqualTo(new HistoryVerdict.SearchProgress("time", 1, 2));
        assertThat(verdict.sentence()).contains("the read of 1001 (line 63), with 61 operations under way");
    }

    @Test
    void timeline_showsWitnessNeighboursAndEarlierUnknownWrites() {
        String filler = String.join("", Collections.nCopies(100, sequential("write 0")));
        String text = edn("7 invoke write 9") + filler + sequential("write 1", "write 2", "read 1") + filler;
        ModelledHistory history = Histories.read(text.getBytes(StandardCharsets.UTF_8), ModelOptions.RECOGNIZED);
        ClientTimeline timeline = ClientTimeline.around(history, check(text));
        assertThat(timeline.bars())
                .hasSize(10)
                .filteredOn(ClientTimeline.OperationBar::witness)
                .extracting(
                        bar -> bar.operation().operation(),
                        ClientTimeline.OperationBar::from,
                        ClientTimeline.OperationBar::to)
                .containsExactly(tuple("write 1", 7, 8), tuple("write 2", 9, 10), tuple("read 1", 11, 12));
        assertThat(timeline.bars().getFirst().to()).isEqualTo(timeline.columns());
    }
}
