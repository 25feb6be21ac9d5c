package muster.workloads.mistake;

import static muster.workloads.mistake.VariantCalls.TIMED_OUT;
import static muster.workloads.mistake.VariantCalls.ok;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.LongPredicate;
import muster.engine.call.Outcome;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantResult;
import org.junit.jupiter.api.Test;

class RetryStormTest {

    /** Ten requests a second; they fail from the fault on until a time. One connection serves them. */
    private static VariantCalls storm(Variant variant, long failUntil, long queryMillis, long end) {
        return storm(variant, at -> at < failUntil, queryMillis, end);
    }

    private static VariantCalls storm(Variant variant, LongPredicate fails, long queryMillis, long end) {
        VariantCalls calls = new VariantCalls(new RetryStorm(Duration.ofMillis(queryMillis)), variant);
        for (long at = 0; at <= end; at += 100) {
            Outcome outcome = at >= 1_000 && fails.test(at) ? TIMED_OUT : ok(1);
            long request = calls.add(null, 2, "request", at, at + 50, outcome);
            long attempt = calls.add(request, 2, "attempt", at, at + 50, outcome);
            calls.add(attempt, 0, "query", at, at + queryMillis, ok(1));
        }
        return calls;
    }

    @Test
    void failuresLongAfterTheFault_areTheAnomaly() {
        VariantResult result = storm(RetryStorm.RETRY, 99_000, 40, 8_000).judge();

        assertThat(result.anomalies()).isEqualTo(20);
        assertThat(result.figures())
                .extracting(VariantResult.Reading::text)
                .containsExactly("> 6.0 s", "0 %", "1.0", "100 %", "25");
        assertThat(result.goodput()).contains(new VariantResult.Goodput(3, 10, 0));
    }

    @Test
    void backlogThatDrains_isNoAnomaly() {
        VariantResult result = storm(RetryStorm.BUDGET, 3_450, 40, 8_000).judge();

        assertThat(result.anomalies()).isZero();
        assertThat(result.undecided()).isNull();
        assertThat(result.figure("goodput back after")).isEqualTo("1.6 s");
    }

    @Test
    void cureThatDoesNotRecover_isBroken() {
        assertThat(storm(RetryStorm.BUDGET, 99_000, 40, 8_000).verdicts().getLast())
                .isEqualTo("broken");
    }

    @Test
    void slowServerShortRunOrNoFailure_isUndecided() {
        assertThat(storm(RetryStorm.BUDGET, 99_000, 90, 8_000).judge().undecided())
                .contains("only 11 queries a second");
        assertThat(storm(RetryStorm.BUDGET, 99_000, 40, 4_000).judge().undecided())
                .contains("too short");
        assertThat(storm(RetryStorm.BUDGET, 0, 40, 8_000).judge().undecided()).contains("no attempt failed");
    }

    @Test
    void everyThirdRequestFailingUntilTheEnd_isNoRecovery() {
        VariantCalls calls = storm(RetryStorm.BUDGET, at -> at < 2_000 || (at > 3_500 && at % 300 == 0), 40, 8_000);

        assertThat(calls.judge().figure("goodput back after")).startsWith(">");
        assertThat(calls.verdicts().getLast()).isEqualTo("broken");
    }

    @Test
    void shortRelapseAtTheEnd_isUndecided() {
        assertThat(storm(RetryStorm.BUDGET, at -> at < 2_000 || (at >= 6_000 && at < 6_300), 40, 8_000)
                        .judge()
                        .undecided())
                .contains("3 of the last 20 requests failed");
    }
}
