package muster.study.exam;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IncidentTest {

    private static List<Incident> incidents(int level) {
        return LongStream.range(0, 200)
                .mapToObj(seed -> Incident.choose(level, seed, "p2"))
                .toList();
    }

    @Test
    void sameSeed_choosesTheSameIncident() {
        assertThat(incidents(3)).isEqualTo(incidents(3));
    }

    @Test
    void highestLevel_hasEveryKindAndMember() {
        assertThat(incidents(3)).extracting(Incident::kind).contains(Incident.Kind.values());
        assertThat(incidents(3)).extracting(Incident::member).containsAll(Incident.members());
    }

    @Test
    void lowestLevel_onlyEndsProcesses() {
        assertThat(incidents(1)).extracting(Incident::kind).containsOnly(Incident.Kind.ENDED);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void incidentsOfReplication_affectTheStandby(int level) {
        assertThat(incidents(level))
                .filteredOn(incident -> incident.kind() == Incident.Kind.REPLAY_PAUSED
                        || incident.kind() == Incident.Kind.SECOND_PRIMARY)
                .isNotEmpty()
                .extracting(Incident::member)
                .containsOnly("p2");
    }

    @Test
    void hints_addOneMinuteEachToTheDiagnosis() {
        PracticeResult result = new PracticeResult(
                Incident.choose(1, 1, "p2"),
                Duration.ofSeconds(30),
                Duration.ofSeconds(40),
                Duration.ofSeconds(90),
                null,
                1,
                2);

        assertThat(result.diagnosis()).isEqualTo(Duration.ofMinutes(3));
        assertThat(result.moments())
                .extracting(PracticeResult.DebriefLine::at)
                .isSorted()
                .hasSize(3);
    }
}
