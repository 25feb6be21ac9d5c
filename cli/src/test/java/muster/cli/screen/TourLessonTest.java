package muster.cli.screen;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import muster.engine.check.LostWrites;
import muster.engine.drill.Drill;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.report.Findings;
import muster.engine.report.Reporter;
import muster.engine.report.SampleEvidence;
import org.junit.jupiter.api.Test;

class TourLessonTest {

    @Test
    void lesson_isTaughtByARunThatShowsIt() {
        assertThat(TourLesson.LEADER.learnedFrom(SampleEvidence.report().findings()))
                .startsWith("The members of etcd elect a new leader");
    }

    @Test
    void lesson_isNotTaughtByAnUndecidedRun() {
        Evidence unsteady = EvidenceBuilder.members(3)
                .steadyWrites(0, 100, 10)
                .refusedWrites(100, 2_000, 10)
                .steadyWrites(2_000, 5_000, 10)
                .killed(1, "m1", 1_000)
                .stalled(3)
                .ended(5_200)
                .build();

        assertThat(TourLesson.LEADER.learnedFrom(
                        Reporter.report(SampleEvidence.drill(), unsteady).findings()))
                .contains("write-gap is undecided", "muster run etcd-leader-kill")
                .doesNotContain("elect a new leader");
    }

    @Test
    void lesson_isNotTaughtIfItsFailureDidNotShow() {
        Drill sample = SampleEvidence.drill();
        Drill lenient = new Drill(
                sample.name(),
                sample.title(),
                sample.believes(),
                sample.teaches(),
                sample.store(),
                sample.load(),
                List.of(sample.timeline().getFirst()),
                List.of(new LostWrites(0)),
                sample.runbook());
        Evidence undisturbed = EvidenceBuilder.members(3)
                .steadyWrites(0, 30, 10)
                .stalled(3)
                .readBack(40, 0, 1, 2)
                .ended(50)
                .build();
        Findings findings = Reporter.report(lenient, undisturbed).findings();

        assertThat(TourLesson.LEADER.learnedFrom(findings)).contains("writes did not stop");
        assertThat(TourLesson.SPLIT_BRAIN.learnedFrom(findings)).contains("no write existed on only one");
    }
}
