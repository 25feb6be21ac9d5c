package muster.checker.verdict;

import static muster.checker.verdict.Histories.edn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import muster.checker.history.HistoryException;
import muster.checker.history.HistoryProblem;
import muster.checker.model.ModelKind;
import muster.checker.model.ModelOptions;
import muster.checker.model.ModelledHistory;
import muster.checker.search.SearchBudget;
import muster.checker.txn.ConsistencyLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionVerdictTest {
    /** Transactions that a comma parts are concurrent; a semicolon waits for their ends. A step is like {@code ax1}, {@code wx1} or {@code rx[1]}. */
    private static String history(String text) {
        StringBuilder events = new StringBuilder();
        for (String group : text.split("; ", -1)) {
            String[] transactions = group.split(", ", -1);
            for (String type : List.of("invoke", "ok")) {
                for (int process = 0; process < transactions.length; process++) {
                    String steps = transactions[process]
                            .replaceAll("([arw])([u-z])(\\d|nil|\\[.*?])", "[:$1 :$2 $3]")
                            .replace(":a ", ":append ");
                    events.append(edn("%d %s txn [%s]"
                            .formatted(
                                    process,
                                    steps.endsWith("!") && type.equals("ok") ? "fail" : type,
                                    steps.replace("!", ""))));
                }
            }
        }
        return events.toString();
    }

    private static HistoryVerdict check(String edn, ConsistencyLevel level) {
        return Histories.check(edn, new ModelOptions(null, null, null, false, level, false));
    }

    private static IsolationResult isolation(String edn) {
        return Objects.requireNonNull(Histories.check(edn).isolation());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            garbage-read           | READ_UNCOMMITTED    | ax1; rx[1 2]
            garbage-read           | READ_UNCOMMITTED    | wx1; rx2
            duplicate-elements     | READ_UNCOMMITTED    | ax1; rx[1 1]
            G0                     | READ_UNCOMMITTED    | ax1 ay1, ax2 ay2; rx[1 2] ry[2 1]
            G0                     | READ_UNCOMMITTED    | wx1 ry2 wy1, wy2 rx1 wx2
            G1a                    | READ_COMMITTED      | ax1!; ax2; rx[1 2]
            G1a                    | READ_COMMITTED      | wx1!; wx2, rx1
            G1b                    | READ_COMMITTED      | ax1 ax2, rx[1]
            G1b                    | READ_COMMITTED      | wx1 wx2, rx1
            G1c                    | READ_COMMITTED      | ax1 ry[1], ay1 rx[1]
            G1c                    | READ_COMMITTED      | wx1 ry1, wy1 rx1
            future-read            | READ_COMMITTED      | rx[1] ax1
            future-read            | READ_COMMITTED      | rx1 wx1
            incompatible-order     | READ_COMMITTED      | ax1, ax2; rx[1 2]; rx[2 1]
            incompatible-order     | READ_COMMITTED      | ax1 ax2; rx[2]
            lost-update            | SNAPSHOT_ISOLATION  | rx[] ax1, rxnil ax2
            lost-update            | SNAPSHOT_ISOLATION  | wx1; rx1 wx2, rx1 wx3
            internal               | SNAPSHOT_ISOLATION  | ax1, rx[] rx[1]
            internal               | SNAPSHOT_ISOLATION  | wx1, wx2 rx1
            G-single               | SNAPSHOT_ISOLATION  | ax1 ay1, rx[] ry[1]
            G-single               | SNAPSHOT_ISOLATION  | wx1 wy1; wx2 wy2, rx2 ry1
            G-nonadjacent          | SNAPSHOT_ISOLATION  | ax1, ay1, rx[1] ry[], rx[] ry[1]
            G-nonadjacent          | SNAPSHOT_ISOLATION  | wx1, wy1, rx1 rynil, rxnil ry1
            G2-item                | SERIALIZABLE        | rx[] ay1, ry[] ax1
            G2-item                | SERIALIZABLE        | wx1 wy1; rx1 wy2, ry1 wx2
            G0-realtime            | STRICT_SERIALIZABLE | ax1; ax2; rx[2 1]
            G1c-realtime           | STRICT_SERIALIZABLE | rx[1]; ax1
            G-single-realtime      | STRICT_SERIALIZABLE | ax1; rx[]
            G-single-realtime      | STRICT_SERIALIZABLE | wx1; wx2; rx1
            """)
    void anomaly_isNamedAndBreaksExactlyTheLevelsThatForbidIt(String name, ConsistencyLevel weakest, String text) {
        for (ConsistencyLevel level : ConsistencyLevel.values()) {
            HistoryVerdict verdict = check(history(text), level);
            assertThat(verdict.violation()).as(level.id()).isEqualTo(level.implies(weakest) ? name : null);
            assertThat(verdict.verdict()).isEqualTo(level.implies(weakest) ? VerdictKind.BROKEN : VerdictKind.HOLDS);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            G2-item-realtime       | [[:append :x 1] [:r :y []]] | []
            G-nonadjacent-realtime | [[:append :x 1]]            | [[:r :x [1]] [:r :y []]]
            """)
    void longTransactions_closeACycleWithRealTime(String name, String one, String other) {
        String history = edn("8 invoke txn " + one, "9 invoke txn " + other)
                + history("ay1; rx[]")
                + edn("8 ok txn " + one, "9 ok txn " + other);
        assertThat(Histories.check(history).violation()).isEqualTo(name);
        assertThat(isolation(history).ruledOut()).containsExactly("strict-serializable");
    }

    @Test
    void cycle_isToldEdgeByEdge() {
        assertThat(isolation(history("wx1; wx2; rx1")).violation().orElseThrow().explanation())
                .containsExactly(
                        "T3 comes before T5: T3 ended before T5 began.",
                        "T5 comes before T3: T5 read 1 from key :x, which T3 overwrote with 2. The writes have that order because T1 ended before T3 began.",
                        "So T3 comes before itself: no order of these transactions explains them.");
    }

    @Test
    void staleRead_isACycleOfTwoWhateverLiesBetween() {
        assertThat(isolation(history("ax1; ry[], ay1; rz[], az1; rx[]")).anomalies())
                .singleElement()
                .satisfies(anomaly -> assertThat(anomaly.cycle()).hasSize(2));
    }

    @Test
    void oneStaleReadAmongThousands_isInTheWitness() throws IOException {
        StringBuilder edn = new StringBuilder(history("wx1; wx2, wx3"));
        new SimulatedDatabase(false, ConsistencyLevel.STRICT_SERIALIZABLE, 1).write(2_000, edn);
        assertThat(Histories.check(edn + history("rx1")).witness())
                .hasSize(3)
                .anyMatch(shown -> shown.operation().equals("r :x 1"));
    }

    @Test
    void halfOfATransaction_isToldWithTheWritesInTheirRealOrder() {
        assertThat(isolation(history("wx1 wy1; wx2 wy2, rx2 ry1"))
                        .violation()
                        .orElseThrow()
                        .explanation())
                .anyMatch(sentence -> sentence.contains("T4 read 1 from key :y, which T3 overwrote with 2"));
    }

    @Test
    void appendsBetweenTwoTransactions_areLeftOutOfTheCycle() {
        String history = history("ax1 ay2, ax2, ax3, ax4, ax5 ay1; rx[1 2 3 4 5] ry[1 2]");
        assertThat(isolation(history).violation().orElseThrow().cycle()).hasSize(2);
    }

    @Test
    void elleNeedsNoFunctionProcessOrInvocation() {
        String stale = history("ax1; rx[]").replace(":process 0, ", "").replace(":f :txn, ", "");
        assertThat(Histories.check(stale).verdict()).isEqualTo(VerdictKind.BROKEN);
        HistoryVerdict untimed = Histories.check(stale.replaceAll(".*invoke.*\n", ""));
        assertThat(untimed.verdict()).isEqualTo(VerdictKind.HOLDS);
        assertThat(untimed.notes()).singleElement().asString().contains("real time was not checked");
    }

    @Test
    void ambiguousOrMalformedTransactions_areRefused() {
        Map.of(
                        history("wx1; wx1"),
                        HistoryProblem.VALUE_REPEATED,
                        history("ax1 ax1"),
                        HistoryProblem.ELEMENT_REPEATED,
                        history("ax1; wy1"),
                        HistoryProblem.WRONG_VALUE,
                        history("ax1; rx1"),
                        HistoryProblem.WRONG_VALUE,
                        history("ax1; rx[1]").replaceFirst(".*\n", ""),
                        HistoryProblem.NOT_INVOKED,
                        history("ax1").replaceFirst(":x", ":y"),
                        HistoryProblem.OTHER_ARGUMENT)
                .forEach((history, problem) -> assertThatThrownBy(() -> Histories.check(history))
                        .isInstanceOfSatisfying(
                                HistoryException.class,
                                e -> assertThat(e.problem()).isEqualTo(problem)));
        HistoryMutations.check(history("ax1 ay1, rx[] ry[1]; ax2!; rx[1]").getBytes(StandardCharsets.UTF_8), 500);
    }

    @Test
    void retriesInitialValuesAndRepeatedValues_canBeChecked() {
        assertThat(List.of(
                        Histories.check(history("ax1!; ax1; rx[1]")),
                        Histories.check(history("rx0 wx1; rx1"), new ModelOptions(null, "0", null, false)),
                        Histories.check(history("wx1; wx1; rx1"), new ModelOptions(ModelKind.KV, null, null, false))))
                .extracting(HistoryVerdict::verdict)
                .containsOnly(VerdictKind.HOLDS);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"wx1, wx2; rx1 | UNDECIDED", "wx1, wx2; rx1; wy1!; ry1 | BROKEN"})
    void searchWithoutTime_isUndecidedUnlessItHasAnAnomaly(String text, VerdictKind expected) {
        ModelledHistory history =
                Histories.read(history(text).getBytes(StandardCharsets.UTF_8), ModelOptions.RECOGNIZED);
        assertThat(HistoryVerdict.of(history, SearchBudget.of(Duration.ZERO)).verdict())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void smallHistories_agreeWithBruteForce(boolean lists) {
        assertThat(new RandomTransactions(lists).compare().values())
                .as("each level must be the weakest that is ruled out, now and then")
                .hasSize(ConsistencyLevel.values().length + 1)
                .allMatch(count -> count > RandomTransactions.HISTORIES / 200);
    }

    @ParameterizedTest
    @EnumSource(names = "READ_UNCOMMITTED", mode = EnumSource.Mode.EXCLUDE)
    void simulatedDatabase_keepsItsLevelAndNoStrongerOne(ConsistencyLevel level) throws IOException {
        for (boolean lists : List.of(true, false)) {
            StringBuilder edn = new StringBuilder();
            new SimulatedDatabase(lists, level, 1).write(3_000, edn);
            HistoryVerdict verdict = check(edn.toString(), level);
            assertThat(verdict.verdict()).as(verdict.toString()).isEqualTo(VerdictKind.HOLDS);
            assertThat(Objects.requireNonNull(verdict.isolation()).ruledOut())
                    .isEqualTo(Stream.of(ConsistencyLevel.values())
                            .filter(other -> !level.implies(other))
                            .map(ConsistencyLevel::id)
                            .toList());
        }
    }
}
