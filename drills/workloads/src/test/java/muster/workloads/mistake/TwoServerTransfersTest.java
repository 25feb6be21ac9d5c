package muster.workloads.mistake;

import static muster.workloads.mistake.VariantCalls.ok;
import static org.assertj.core.api.Assertions.assertThat;

import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantResult;
import org.junit.jupiter.api.Test;

class TwoServerTransfersTest {
    private static final Outcome BLOCKED =
            new Outcome.Refused(RefusalCode.LOCK_TIMEOUT, "canceling statement due to lock timeout (SQLSTATE 55P03)");

    private static VariantCalls death(Variant variant, Outcome probe, long sumMeanwhile, long finalSum) {
        VariantCalls calls = new VariantCalls(new TwoServerTransfers(), variant);
        calls.add(
                calls.add(null, 0, "transfer", 990, 5_000, new Outcome.Refused("left")),
                0,
                "dead",
                1_000,
                5_000,
                ok(""));
        calls.add(null, 1, "probe", 1_100, 1_600, probe);
        calls.add(null, 2, "sum", 1_200, 1_210, ok(sumMeanwhile));
        calls.add(null, 1, "probe", 5_050, 5_100, ok(""));
        calls.add(null, 2, "sum", 5_190, 5_200, ok(finalSum));
        calls.add(null, 1, "final-probe", 9_000, 9_010, ok(""));
        calls.add(null, 2, "final-sum", 9_010, 9_020, ok(finalSum));
        return calls;
    }

    @Test
    void preparedTransaction_blocksUntilTheNextWriteSucceeds() {
        VariantResult result =
                death(TwoServerTransfers.TWO_PHASE, BLOCKED, 0, 0).judge();

        assertThat(result.anomalies()).isEqualTo(1);
        assertThat(result.figures())
                .extracting(VariantResult.Reading::text)
                .startsWith("4.0 s", "0 s", "writable", "right");
    }

    @Test
    void saga_mayShowAWrongSumUntilItsRecovery() {
        VariantCalls calls = death(TwoServerTransfers.SAGA, ok(""), -1, 0);

        assertThat(calls.judge().figure("sum wrong for")).isEqualTo("4.0 s");
        assertThat(calls.verdicts().getLast()).isEqualTo("holds");
    }

    @Test
    void sagaThatLosesMoneyOrBlocks_isBroken() {
        assertThat(death(TwoServerTransfers.SAGA, ok(""), -1, -1).verdicts().getLast())
                .isEqualTo("broken");
        assertThat(death(TwoServerTransfers.SAGA, BLOCKED, -1, 0).verdicts().getLast())
                .isEqualTo("broken");
    }

    @Test
    void waitBesideALivingCoordinator_provesNothing() {
        VariantCalls calls = new VariantCalls(new TwoServerTransfers(), TwoServerTransfers.SAGA);
        calls.add(null, 1, "probe", 1_100, 1_600, BLOCKED);
        calls.add(null, 2, "final-sum", 9_010, 9_020, ok(0));

        assertThat(calls.verdicts().getLast()).isEqualTo("undecided");
    }

    @Test
    void sumThatTwoPhaseCommitLeavesWrong_isBroken() {
        assertThat(death(TwoServerTransfers.TWO_PHASE, BLOCKED, 0, -1)
                        .verdicts()
                        .getFirst())
                .isEqualTo("broken");
    }
}
