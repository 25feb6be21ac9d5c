package muster.workloads.txn;

import static org.assertj.core.api.Assertions.assertThat;

import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.workload.ComparedWorkload;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantHistory;
import muster.engine.workload.VariantResult;
import muster.workloads.mistake.VariantCalls;
import org.junit.jupiter.api.Test;

class ListAppendTest {
    private static final String WRITE_SKEW = "[['r',1,[]],['append',2,1]] [['r',2,[]],['append',1,1]]";
    private static final String READ_SKEW = "[['append',1,1],['append',2,1]] [['r',1,[]],['r',2,[1]]]";
    private static final String SERIAL = "[['append',1,1]] [['r',1,[1]]]";

    /** Concurrent transactions that commit, perhaps one that is aborted, and the last read of key 1. */
    private static VariantResult judge(
            ComparedWorkload program, Variant variant, String transactions, boolean conflict, String last) {
        VariantCalls calls = new VariantCalls(program, variant);
        for (String each : transactions.replace('\'', '"').split(" ", -1)) {
            calls.add(null, 0, "txn " + each, 1_100, 1_200, VariantCalls.ok(each));
        }
        if (conflict) {
            calls.add(
                    null,
                    0,
                    "txn [[\"append\",1,9]]",
                    1_100,
                    1_200,
                    new Outcome.Refused(RefusalCode.CONFLICT, "40001"));
        }
        calls.add(null, 1, "final-txn [[\"r\",1,null]]", 3_000, 3_001, VariantCalls.ok("[[\"r\",1," + last + "]]"));
        return program.judge(new VariantHistory(variant, calls.evidence()));
    }

    private static VariantResult level(Variant variant, String transactions, boolean conflict) {
        return judge(new ListAppendLevels(), variant, transactions, conflict, "[1]");
    }

    @Test
    void repeatableRead_mustShowWriteSkewAndNoReadSkew() {
        VariantResult skewed = level(ListAppendLevels.REPEATABLE_READ, WRITE_SKEW, true);
        assertThat(skewed.missing()).isEmpty();
        assertThat(skewed.forbidden()).isEmpty();
        assertThat(skewed.instance())
                .extracting(VariantResult.InstanceCall::actor)
                .containsExactly("T0", "T1");
        assertThat(level(ListAppendLevels.REPEATABLE_READ, READ_SKEW, true).forbidden())
                .containsExactly("G-single cycles (1)");
        assertThat(level(ListAppendLevels.READ_COMMITTED, READ_SKEW, true).forbidden())
                .isEmpty();
    }

    @Test
    void serializable_holdsOnlyWithAConflictAndWithoutACycle() {
        assertThat(level(ListAppendLevels.SERIALIZABLE, WRITE_SKEW, true).anomalies())
                .isEqualTo(1);
        assertThat(level(ListAppendLevels.SERIALIZABLE, SERIAL, true))
                .extracting(VariantResult::anomalies, VariantResult::undecided)
                .containsExactly(0L, null);
        assertThat(level(ListAppendLevels.SERIALIZABLE, SERIAL, false).undecided())
                .contains("conflict");
    }

    @Test
    void failover_countsLostCommitsAndOtherAnomalies() {
        ListAppendFailover program = new ListAppendFailover();
        assertThat(judge(program, ListAppendFailover.SYNCHRONOUS, SERIAL, true, "[]")
                        .forbidden())
                .containsExactly("lost commits (1)");
        assertThat(judge(program, ListAppendFailover.ASYNCHRONOUS, WRITE_SKEW, true, "[1]")
                        .forbidden())
                .containsExactly("G2-item cycles (1)");
        assertThat(judge(program, ListAppendFailover.SYNCHRONOUS, SERIAL, true, "[1]")
                        .undecided())
                .contains("after a failover");
    }
}
