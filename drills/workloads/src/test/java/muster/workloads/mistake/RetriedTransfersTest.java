package muster.workloads.mistake;

import static muster.workloads.mistake.VariantCalls.TIMED_OUT;
import static muster.workloads.mistake.VariantCalls.ok;
import static org.assertj.core.api.Assertions.assertThat;

import muster.engine.call.Outcome;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetriedTransfersTest {

    /** Transfer 0 succeeds at once. Transfer 2 times out first, and ends as given. */
    private static VariantCalls transfers(Variant variant, Outcome end, String ledger) {
        VariantCalls calls = new VariantCalls(new RetriedTransfers(), variant);
        long calm = calls.add(null, 0, "transfer", 100, 110, ok(""));
        calls.add(calm, 0, "attempt 0", 100, 110, ok(""));
        long hit = calls.add(null, 0, "transfer", 1_000, 2_100, end);
        calls.add(hit, 0, "attempt 2", 1_000, 1_500, TIMED_OUT);
        if (end.acknowledged()) {
            calls.add(hit, 0, "attempt 2", 1_500, 2_100, end);
        }
        calls.add(null, 2, "final-read", 9_000, 9_010, ok(ledger));
        return calls;
    }

    @Test
    void transferAppliedTwice_isAtLeastOnce() {
        VariantResult result =
                transfers(RetriedTransfers.RETRY, ok(""), "0 2 2").judge();

        assertThat(result.anomalies()).isEqualTo(1);
        assertThat(result.figures())
                .extracting(VariantResult.Reading::text)
                .containsExactly("2", "1", "0", "1", "1", "0", "at least once");
        assertThat(result.conclusion()).isEqualTo("the ledger has 2 rows of transfer 2");
    }

    @Test
    void transferGivenUp_isLostOnlyIfItWasNotApplied() {
        assertThat(transfers(RetriedTransfers.NO_RETRY, TIMED_OUT, "0").judge().figure("effect"))
                .isEqualTo("at most once");
        assertThat(transfers(RetriedTransfers.NO_RETRY, TIMED_OUT, "0 2")
                        .judge()
                        .anomalies())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"0 2, holds", "0 2 2, broken", "0, broken", "'', broken"})
    void key_mustApplyEachAcknowledgedTransferOnce(String ledger, String verdict) {
        assertThat(transfers(RetriedTransfers.KEYED, ok(""), ledger).verdicts().getLast())
                .isEqualTo(verdict);
    }

    @Test
    void transferStillRetriedAtTheEnd_isNotLost() {
        assertThat(transfers(RetriedTransfers.KEYED, TIMED_OUT, "0").judge().anomalies())
                .isZero();
    }

    @Test
    void withoutTimeOut_isUndecided() {
        VariantCalls calls = new VariantCalls(new RetriedTransfers(), RetriedTransfers.KEYED);
        calls.add(calls.add(null, 0, "transfer", 100, 110, ok("")), 0, "attempt 0", 100, 110, ok(""));
        calls.add(null, 2, "final-read", 9_000, 9_010, ok("0"));

        assertThat(calls.verdicts().getLast()).isEqualTo("undecided");
    }
}
