package muster.study.exam;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import muster.engine.report.Findings;
import muster.engine.report.SampleEvidence;
import org.junit.jupiter.api.Test;

class IncidentLessonTest {

    @Test
    void everyLesson_namesAShippedRunbook() {
        for (Incident.Kind kind : Incident.Kind.values()) {
            for (boolean postgres : List.of(true, false)) {
                for (boolean led : List.of(true, false)) {
                    String drill = IncidentLesson.of(kind, postgres, led).drill();
                    assertThat(Path.of("..", "..", "runbooks", drill + ".md")).exists();
                }
            }
        }
    }

    @Test
    void lesson_dependsOnTheRoleBeforeTheIncident() {
        Findings findings = SampleEvidence.report().findings();
        String first = findings.elections().leaders().getFirst().leader();
        String second = findings.elections().leaders().getLast().leader();

        assertThat(IncidentLesson.of(new Incident(Duration.ZERO, first, Incident.Kind.ENDED), findings)
                        .drill())
                .isEqualTo("etcd-leader-kill");
        assertThat(IncidentLesson.of(new Incident(Duration.ZERO, second, Incident.Kind.ENDED), findings)
                        .drill())
                .isEqualTo("etcd-follower-kill");
    }
}
