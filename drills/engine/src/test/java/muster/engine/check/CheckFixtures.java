package muster.engine.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;

/** Evidence and assertions for the tests of checks. */
final class CheckFixtures {

    static final long MILLI = 1_000_000;

    private CheckFixtures() {}

    static EvidenceBuilder members() {
        return EvidenceBuilder.members(3);
    }

    /** Writes stop for a second while m1 is down. */
    static EvidenceBuilder outage() {
        return members()
                .steadyWrites(0, 1_000, 10)
                .refusedWrites(1_000, 2_000, 10)
                .steadyWrites(2_000, 5_000, 10)
                .killed(1, "m1", 1_000)
                .recovered(1, 3_000)
                .stalled(3);
    }

    static DurationLimit millis(long millis) {
        return new DurationLimit.Fixed(Duration.ofMillis(millis));
    }

    static void holds(Check check, Evidence evidence, String measured) {
        assertThat(check.evaluate(evidence)).isInstanceOf(Verdict.Holds.class);
        assertThat(check.evaluate(evidence).measured()).isEqualTo(measured);
    }

    static void broken(Check check, Evidence evidence, String witness) {
        Verdict verdict = check.evaluate(evidence);
        assertThat(verdict).isInstanceOf(Verdict.Broken.class);
        assertThat(String.join("\n", ((Verdict.Broken) verdict).witness())).contains(witness);
    }

    static void undecided(Check check, Evidence evidence, String why) {
        Verdict verdict = check.evaluate(evidence);
        assertThat(verdict).isInstanceOf(Verdict.Undecided.class);
        assertThat(verdict.why()).contains(why);
    }
}
