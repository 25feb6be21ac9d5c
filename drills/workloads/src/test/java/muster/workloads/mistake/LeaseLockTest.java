package muster.workloads.mistake;

import static muster.workloads.mistake.VariantCalls.ok;
import static org.assertj.core.api.Assertions.assertThat;

import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantResult;
import org.junit.jupiter.api.Test;

class LeaseLockTest {
    private static final Outcome REJECTED = new Outcome.Refused(
            RefusalCode.PRECONDITION_FAILED, "comparison failed: lock does not have the create revision 5");

    /** Client 0 reads 0 and is paused; client 1 adds two; client 0 then writes 1. */
    private static VariantCalls pausedHolder(Variant variant, Outcome lateWrite) {
        VariantCalls calls = new VariantCalls(new LeaseLock(2), variant);
        long holder = calls.add(null, 0, "update", 1_000, 5_100, lateWrite);
        calls.add(holder, 0, "read", 1_010, 1_020, ok("0/0"));
        calls.add(holder, 0, "pause", 1_020, 5_000, ok("resumed"));
        long first = calls.add(null, 1, "update", 3_000, 3_100, ok("1/b"));
        calls.add(first, 1, "read", 3_010, 3_020, ok("0/0"));
        calls.add(first, 1, "write 1/b 6", 3_030, 3_040, ok("1/b"));
        long second = calls.add(null, 1, "update", 4_000, 4_100, ok("2/c"));
        calls.add(second, 1, "read", 4_010, 4_020, ok("1/b"));
        calls.add(second, 1, "write 2/c 7", 4_030, 4_040, ok("2/c"));
        calls.add(holder, 0, "write 1/a 5", 5_000, 5_010, lateWrite);
        return calls;
    }

    @Test
    void lateWrite_losesTheUpdatesOfThePause() {
        VariantCalls calls = pausedHolder(LeaseLock.LEASE_ONLY, ok("1/a"));
        calls.add(null, 3, "final-read", 9_000, 9_010, ok("1/a"));

        assertThat(calls.judge().anomalies()).isEqualTo(2);
        assertThat(calls.judge().instance())
                .extracting(VariantResult.InstanceCall::text)
                .containsExactly(
                        "reads 0",
                        "is paused; its lease expires",
                        "writes 1: acknowledged, and later lost",
                        "writes 2: acknowledged, and later lost",
                        "resumes and writes 1: accepted");
        assertThat(calls.verdicts()).containsExactly("holds", "undecided");
    }

    @Test
    void lateWriteWithoutAnswer_countsIfTheFinalValueIsItsOwn() {
        VariantCalls calls = pausedHolder(LeaseLock.LEASE_ONLY, VariantCalls.TIMED_OUT);
        calls.add(null, 3, "final-read", 9_000, 9_010, ok("1/a"));

        assertThat(calls.judge().anomalies()).isEqualTo(2);
    }

    @Test
    void rejectedWrite_losesNothing() {
        VariantCalls calls = pausedHolder(LeaseLock.FENCED, REJECTED);
        calls.add(null, 3, "final-read", 9_000, 9_010, ok("2/c"));

        assertThat(calls.judge().figure("late writes rejected")).isEqualTo("1");
        assertThat(calls.verdicts()).containsExactly("undecided", "holds");
    }

    @Test
    void fenceThatLetsTheWriteThrough_isBroken() {
        VariantCalls calls = pausedHolder(LeaseLock.FENCED, ok("1/a"));
        calls.add(null, 3, "final-read", 9_000, 9_010, ok("1/a"));

        assertThat(calls.verdicts()).containsExactly("undecided", "broken");
    }

    @Test
    void withoutFinalReadOrPause_isUndecided() {
        VariantCalls calm = new VariantCalls(new LeaseLock(2), LeaseLock.FENCED);
        calm.add(null, 3, "final-read", 9_000, 9_010, ok("0/0"));

        assertThat(calm.verdicts()).containsExactly("undecided", "undecided");
        assertThat(pausedHolder(LeaseLock.FENCED, REJECTED).verdicts()).containsExactly("undecided", "undecided");
    }
}
