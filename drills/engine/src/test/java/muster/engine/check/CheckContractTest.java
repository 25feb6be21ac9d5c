package muster.engine.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import muster.engine.check.session.Guarantee;
import muster.engine.evidence.Evidence;
import muster.engine.report.SampleEvidence;
import org.junit.jupiter.api.Test;

/** The contract of every check: a unique id, the same verdict for the same evidence, and no exception on incomplete evidence. */
class CheckContractTest {

    private static final List<Check> CHECKS = List.of(
            new WriteGap(new DurationLimit.Predicted()),
            new WriteGap(new DurationLimit.Fixed(Duration.ofSeconds(3))),
            new LostWrites(0),
            new LossesSalvaged(),
            new RestoredToSnapshot(),
            new RestoredToArchive(),
            new RestoredToMark(),
            new Linearizable(),
            new Elections(2),
            new WritesStop(),
            new WriteLatency(Duration.ofMillis(100)),
            new LocalReadsAnswer(),
            new LocalReadGap(Duration.ofSeconds(2)),
            new StaleLocalReads(),
            new StalenessBound(Duration.ofMillis(500)),
            new SessionGuarantees(),
            new BrokenGuarantees(Set.of(Guarantee.READ_YOUR_WRITES)),
            new ElementsPersist(),
            new BankInvariant(),
            new FaultEffective(),
            new RedundancyReturns(),
            new ServiceReturns(Set.of()),
            new ProbeGap("", Duration.ofSeconds(1)),
            new AsPredicted(),
            new DrainCompletes(),
            new SecondaryLostWrites());

    private static final Evidence SAMPLE = SampleEvidence.leaderKill();

    @Test
    void checks_includeEveryPermittedType() {
        assertThat(CHECKS.stream().map(Check::getClass).distinct().map(Class::getSimpleName))
                .containsExactlyInAnyOrderElementsOf(
                        Arrays.stream(Objects.requireNonNull(Check.class.getPermittedSubclasses()))
                                .filter(type -> type != WorkloadCheck.class)
                                .map(Class::getSimpleName)
                                .toList());
    }

    @Test
    void everyCheck_hasIdAndDescribesItsLimit() {
        for (Check check : CHECKS) {
            assertThat(check.id()).matches("[a-z]+(-[a-z]+)*");
            assertThat(check.allows()).isNotBlank();
        }
        assertThat(CHECKS.stream().map(Check::id).distinct()).hasSize(CHECKS.size() - 1);
    }

    @Test
    void sameEvidence_givesSameVerdict() {
        for (Check check : CHECKS) {
            assertThat(check.evaluate(SAMPLE)).as(check.id()).isEqualTo(check.evaluate(SAMPLE));
        }
    }

    @Test
    void truncatedRun_isJudgedWithoutException() {
        for (int events = 1; events <= SAMPLE.journal().size(); events++) {
            for (int share = 0; share <= 4; share++) {
                Evidence cut = cut(events, share);
                for (Check check : CHECKS) {
                    Verdict verdict = check.evaluate(cut);
                    assertThat(verdict.why())
                            .as("%s after %d events", check.id(), events)
                            .isNotBlank();
                }
            }
        }
    }

    @Test
    void emptyEvidence_isUndecided() {
        Evidence empty = cut(1, 0);

        for (Check check : CHECKS) {
            assertThat(check.evaluate(empty)).as(check.id()).isInstanceOf(Verdict.Undecided.class);
        }
    }

    private static Evidence cut(int events, int share) {
        return new Evidence(
                SAMPLE.facts(),
                SAMPLE.journal().subList(0, events),
                SAMPLE.ops().subList(0, SAMPLE.ops().size() * share / 4),
                events == SAMPLE.journal().size() ? SAMPLE.found() : List.of(),
                SAMPLE.statusSamples().subList(0, SAMPLE.statusSamples().size() * share / 4),
                SAMPLE.doubts());
    }
}
