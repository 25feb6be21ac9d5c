package muster.workloads.mistake;

import static muster.workloads.mistake.VariantCalls.ok;
import static org.assertj.core.api.Assertions.assertThat;

import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantResult;
import org.junit.jupiter.api.Test;

class IsolationLevelsTest {
    private static final Outcome ABORTED =
            new Outcome.Refused(RefusalCode.CONFLICT, "could not serialize access (SQLSTATE 40001)");

    private static VariantCalls twoIncrements(Variant variant, long secondBegins, Outcome second, long sum) {
        VariantCalls calls = new VariantCalls(new IsolationLevels(), variant);
        for (int client = 0; client < 2; client++) {
            long from = client == 0 ? 1_000 : secondBegins;
            Outcome end = client == 0 ? ok("") : second;
            long transaction = calls.add(null, client, "increment 0", from, from + 50, end);
            calls.add(transaction, client, "read-counter 0", from, from + 5, ok(0));
            calls.add(transaction, client, "write-counter 1 0", from + 40, from + 50, end);
        }
        calls.add(null, 4, "final-read", 9_000, 9_010, ok(sum));
        return calls;
    }

    private static VariantCalls bothLeave(Variant variant, Outcome witness) {
        VariantCalls calls = new VariantCalls(new IsolationLevels(), variant);
        for (int client = 0; client < 2; client++) {
            long transaction = calls.add(null, client, "on-call 0", 1_000 + client, 1_050, ok(""));
            calls.add(transaction, client, "read-shift 0", 1_000 + client, 1_005, ok("tt"));
            calls.add(transaction, client, "write-shift false 0 " + client, 1_040, 1_050, ok(""));
        }
        calls.add(calls.add(null, 2, "on-call 0", 1_100, 1_150, witness), 2, "read-shift 0", 1_100, 1_105, ok("ff"));
        calls.add(null, 4, "final-read", 9_000, 9_010, ok(0));
        return calls;
    }

    @Test
    void twoCommitsThatRaiseTheCounterByOne_areALostUpdate() {
        VariantResult result =
                twoIncrements(IsolationLevels.READ_COMMITTED, 1_010, ok(""), 1).judge();

        assertThat(result.figure("lost updates")).isEqualTo("1");
        assertThat(result.instance())
                .extracting(VariantResult.InstanceCall::text)
                .containsExactly("reads 0", "reads 0", "writes 1 and commits", "writes 1 and commits");
    }

    @Test
    void abort_isNoAnomaly() {
        VariantResult result =
                twoIncrements(IsolationLevels.SERIALIZABLE, 1_010, ABORTED, 1).judge();

        assertThat(result.anomalies()).isZero();
        assertThat(result.undecided()).isNull();
        assertThat(result.figure("aborted")).isEqualTo("50 %");
    }

    @Test
    void commitThatSawNobodyOnCall_isAWriteSkew() {
        assertThat(bothLeave(IsolationLevels.REPEATABLE_READ, ok("")).judge().figure("write skews"))
                .isEqualTo("1");
        assertThat(bothLeave(IsolationLevels.REPEATABLE_READ, ok("")).judge().instance())
                .hasSize(5);
        assertThat(bothLeave(IsolationLevels.SERIALIZABLE, ok("")).verdicts().getLast())
                .isEqualTo("broken");
    }

    @Test
    void readOfAnAbortedTransaction_doesNotCount() {
        assertThat(bothLeave(IsolationLevels.SERIALIZABLE, ABORTED).judge().anomalies())
                .isZero();
    }

    @Test
    void withoutOverlap_isUndecided() {
        assertThat(twoIncrements(IsolationLevels.FOR_UPDATE, 1_500, ok(""), 2)
                        .judge()
                        .undecided())
                .isNotNull();
    }

    @Test
    void lostUpdate_isNoAnomalyThatRepeatableReadMayShow() {
        assertThat(twoIncrements(IsolationLevels.REPEATABLE_READ, 1_010, ok(""), 1)
                        .verdicts()
                        .getFirst())
                .isEqualTo("broken");
        assertThat(bothLeave(IsolationLevels.REPEATABLE_READ, ok("")).judge().forbidden())
                .isEmpty();
    }

    @Test
    void readCommitted_mustShowBothAnomalies() {
        assertThat(bothLeave(IsolationLevels.READ_COMMITTED, ok("")).judge().missing())
                .containsExactly("lost updates");
    }
}
