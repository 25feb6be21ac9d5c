package muster.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.check.DurationLimit;
import muster.engine.check.WriteGap;
import muster.engine.drill.Drill;
import muster.engine.drill.Step;
import muster.engine.evidence.Event;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.json.Json;
import org.junit.jupiter.api.Test;

/** A report's figures follow from its fields. Only where an earlier version stored no such field do they follow from its sentences. */
class RewordedReportTest {

    private static final String TYPED = ",\"(limit|unsteady|missed|open)\":(true|false)";
    private static final String SENTENCES = "\"(why|allows|text|undecided|sentence)\":\"[^\"]*\"";

    /** Writes fail before the fault and never return after it, and neither does redundancy. */
    private final String report = Json.write(Reporter.report(
                    drill(),
                    EvidenceBuilder.members(3)
                            .steadyWrites(0, 500, 10)
                            .refusedWrites(500, 900, 10)
                            .steadyWrites(900, 1_000, 10)
                            .killed(1, "m1", 1_000)
                            .refusedWrites(1_000, 5_000, 10)
                            .recovered(1, 2_000)
                            .event(5_000, new Event.RedundancyMissed("2 of 3 voters"))
                            .stalled(3)
                            .ended(5_200)
                            .build())
            .findings());

    private static Drill drill() {
        Drill sample = SampleEvidence.drill();
        return new Drill(
                sample.name(),
                sample.title(),
                sample.believes(),
                sample.teaches(),
                sample.store(),
                sample.load(),
                List.of(new Step.Steady(Duration.ofSeconds(5))),
                List.of(new WriteGap(new DurationLimit.Fixed(Duration.ofSeconds(1)))),
                sample.runbook());
    }

    @Test
    void rewordedSentences_changeNoFigure() {
        assertKnown(report.replaceAll(SENTENCES, "\"$1\":\"in other words\""));
    }

    @Test
    void earlierReport_hasTheSameInItsSentences() {
        assertThat(report).containsPattern(TYPED);
        assertKnown(report.replaceAll(TYPED, ""));
    }

    private static void assertKnown(String json) {
        Findings findings = Json.read(Findings.class, json);
        RunFigures figures = new RunFigures(findings);
        assertThat(findings.verdicts().getFirst().limit()).isTrue();
        assertThat(Stream.of(figures.writeOutage(), figures.redundancy()).map(Optional::orElseThrow))
                .allSatisfy(figure -> assertThat(figure.bounds()).startsWith("more than"));
        assertThat(figures.writeLatency().orElseThrow().decided()).isFalse();
    }
}
