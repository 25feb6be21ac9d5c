package muster.engine.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Objects;
import java.util.Random;
import muster.checker.verdict.VerdictKind;
import muster.engine.application.ApplicationImpact;
import muster.engine.evidence.Evidence;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AsPredictedTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            # effect,        from, to, hold, outage, failing, verdict
            UNAFFECTED,       0,   0, 180,   0,   0, HOLDS
            UNAFFECTED,       0,   0, 180, 0.1,   1, UNDECIDED
            UNAFFECTED,       0,   0, 180,  70,   1, BROKEN
            UNKNOWN,          0,    , 180,   0,   0, UNDECIDED
            DOWN,            60, 110, 180,  70,   1, HOLDS
            DOWN,            60, 110, 180,  60,   1, UNDECIDED
            DOWN,            60, 110,  75,  70,   1, UNDECIDED
            DOWN,            60, 110,  20,  25,   1, UNDECIDED
            DOWN,            60, 110, 180,  30,   1, BROKEN
            DOWN,            60, 110, 180,   0,   0, BROKEN
            DOWN,            60, 110, 180, 185,   1, BROKEN
            DOWN,            60, 110, 180,  70, 0.5, BROKEN
            DOWN,             0,  30,  60,   6,   1, HOLDS
            DEGRADED,        40,  55, 180,  48, 0.5, HOLDS
            DEGRADED,        40,  55, 180,  48,   1, BROKEN
            DEGRADED,         0,    , 180, 185, 0.5, HOLDS
            DEGRADED,         0,    , 180,  48, 0.5, BROKEN
            DOWN_UNTIL_NODE,  0,    , 180, 185,   1, HOLDS
            DOWN_UNTIL_NODE,  0,    ,  75,  80,   1, UNDECIDED
            DOWN_UNTIL_NODE,  0,    , 180, 170,   1, BROKEN
            """)
    void verdict_comparesTheIntervals(
            ApplicationImpact.Effect effect,
            long from,
            @Nullable Long to,
            long hold,
            double outage,
            double failing,
            VerdictKind expected) {
        Random random = new Random(1);
        ApplicationImpact predicted =
                new ApplicationImpact("docs/wiki", effect, new ApplicationImpact.Seconds(from, to), 0.5, "why", null);

        Verdict verdict = new AsPredicted()
                .evaluate(ProbedRuns.of(
                                predicted, hold, at -> at >= 0 && at < outage * 1_000 && random.nextDouble() < failing)
                        .ended(300_000)
                        .build());

        assertThat(verdict.kind()).as(verdict.why()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(longs = {1_000, 3_000, 10_000})
    void interval_containsTheOutage_atAnyPhaseOfTheCalls(long millis) {
        for (long phase = 0; phase < 200; phase += 7) {
            ProbeMeasurement seen = ProbeMeasurement.of(
                            ProbedRuns.down(phase, phase + millis).build())
                    .getFirst();

            assertThat(seen.leastNanos() / 1_000_000).isBetween(millis - 1_400, millis);
            assertThat(Objects.requireNonNull(seen.mostNanos()) / 1_000_000).isBetween(millis, millis + 410);
        }
    }

    @Test
    void partialOutage_staysOne_andStrayFailuresDoNotStretchIt() {
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            Evidence run = ProbedRuns.of(
                            ApplicationImpact.unknown("docs/wiki", "why"),
                            180,
                            at -> at == 80_000 || at == 115_000 || (at >= 0 && at < 73_000 && random.nextBoolean()))
                    .build();

            assertThat(ProbeMeasurement.of(run).getFirst().mostNanos()).isBetween(69_000_000_000L, 74_000_000_000L);
            assertThat(new ProbeGap("wiki", Duration.ofSeconds(10))
                            .evaluate(run)
                            .kind())
                    .isEqualTo(VerdictKind.BROKEN);
        }
    }
}
