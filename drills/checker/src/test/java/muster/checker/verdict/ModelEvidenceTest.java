package muster.checker.verdict;

import static muster.checker.verdict.Histories.sequential;
import static muster.checker.verdict.ModelCases.withKeyField;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import muster.checker.model.ModelKind;
import muster.checker.model.ModelOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A history holds only on evidence that could have broken it. */
class ModelEvidenceTest {
    private static HistoryVerdict check(ModelKind model, String history) {
        return Histories.check(history, new ModelOptions(model, null, null, false));
    }

    private static void assertAll(ModelKind model, List<String> histories, VerdictKind verdict) {
        assertThat(histories).isNotEmpty().allSatisfy(history -> {
            assertThat(check(model, history).verdict()).as(history).isEqualTo(verdict);
            assertThat(check(model, withKeyField(history, 1) + withKeyField(history, 2))
                            .verdict())
                    .as("on two keys: %s", history)
                    .isEqualTo(verdict);
        });
    }

    @ParameterizedTest
    @EnumSource
    void everyModel_holdsIsBrokenAndIsUndecided(ModelKind model) {
        ModelCases cases = ModelCases.of(model);
        assertAll(model, cases.holds(), VerdictKind.HOLDS);
        assertAll(model, cases.broken(), VerdictKind.BROKEN);
        assertAll(model, cases.undecided(), VerdictKind.UNDECIDED);
    }

    @ParameterizedTest
    @EnumSource
    void noSuccess_isUndecided(ModelKind model) {
        for (String outcome : List.of(":fail", ":info")) {
            HistoryVerdict verdict =
                    check(model, ModelCases.of(model).holds().getFirst().replace(":ok", outcome));
            assertThat(verdict.verdict()).isEqualTo(VerdictKind.UNDECIDED);
            assertThat(verdict.sentence()).contains("no operation succeeded");
        }
    }

    @ParameterizedTest
    @EnumSource
    void keyWithoutEvidence_isNamedAndHidesNoViolation(ModelKind model) {
        ModelCases cases = ModelCases.of(model);
        String untested = withKeyField(cases.undecided().getFirst(), 7);
        HistoryVerdict verdict =
                check(model, untested + withKeyField(cases.holds().getFirst(), 1));
        assertThat(verdict.verdict()).isEqualTo(VerdictKind.HOLDS);
        assertThat(verdict.untestedKeys()).isEqualTo(1);
        assertThat(verdict.notes())
                .last()
                .asString()
                .contains("Not tested", model.transactional() ? "key [7 0]" : "key 7");
        assertThat(check(model, untested + withKeyField(cases.broken().getFirst(), 1))
                        .verdict())
                .isEqualTo(VerdictKind.BROKEN);
    }

    @Test
    void updateOfAnotherKey_isNoEvidence() {
        String history = withKeyField(sequential("put 1"), 1) + withKeyField(sequential("read nil"), 2);
        assertThat(check(ModelKind.KV, history).verdict()).isEqualTo(VerdictKind.UNDECIDED);
    }

    @Test
    void transactionsOfRegisters_needARead() {
        String writes = sequential("txn [[:write :x 1] [:write :y 1]]");
        assertAll(ModelKind.KV, List.of(writes, writes + sequential("txn [[:read :x nil]]")), VerdictKind.UNDECIDED);
        assertAll(ModelKind.KV, List.of(writes + sequential("txn [[:read :x 1]]")), VerdictKind.HOLDS);
        assertAll(ModelKind.KV, List.of(writes + sequential("txn [[:read :x 2]]")), VerdictKind.BROKEN);
    }

    @Test
    void onlyTheNemesis_isUndecided() {
        assertThat(Histories.check(Histories.edn(":nemesis info start nil")).verdict())
                .isEqualTo(VerdictKind.UNDECIDED);
    }
}
