package muster.study.site;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import muster.engine.cluster.ResolvedFault;
import muster.engine.error.UserException;
import muster.engine.fault.NodeFault;
import muster.engine.fault.ScriptedSite;
import muster.engine.member.Member;
import muster.study.error.StudyError;
import muster.study.exam.Incident;
import muster.study.exam.Incident.Kind;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;

class SiteIncidentsTest {

    private final ScriptedSite site = ScriptedSite.working(3);

    private List<Incident.Candidate> atLevel(int level) {
        return new SiteIncidents(site).atLevel(level);
    }

    @Test
    void lowestLevel_endsTheProcessOfAnyMember() {
        assertThat(atLevel(1))
                .containsExactly(
                        new Incident.Candidate("m1", Kind.ENDED),
                        new Incident.Candidate("m2", Kind.ENDED),
                        new Incident.Candidate("m3", Kind.ENDED));
    }

    @Test
    void highestLevel_hasEveryKindThatASiteKnows() {
        assertThat(atLevel(3))
                .extracting(Incident.Candidate::kind)
                .containsOnly(Kind.ENDED, Kind.SUSPENDED, Kind.CUT_OFF)
                .containsAll(new SiteIncidents(site).kinds());
    }

    @Test
    void nodeThatIsNotAllowed_isNeverChosen() {
        site.forbids(fault -> !fault.member().name().equals("m2"));

        assertThat(atLevel(3)).extracting(Incident.Candidate::member).containsOnly("m2");
    }

    @Test
    void faultOfAHigherLevelOnly_suggestsThatLevel() {
        site.forbids(fault -> !(fault instanceof ResolvedFault.Impair));

        assertThatExceptionOfType(UserException.class)
                .isThrownBy(() -> atLevel(1))
                .satisfies(error(StudyError.NO_INCIDENT_POSSIBLE)
                        .with("level", 1)
                        .with("site", "lab")
                        .with("reason", "not allowed on m1"))
                .extracting(UserException::remedy)
                .isEqualTo("muster practice --site lab --level 3");
        assertThat(atLevel(3)).hasSize(3);
    }

    @Test
    void nothingAllowed_suggestsWhatTheSiteSuggests() {
        site.forbids(_ -> true);

        assertThatExceptionOfType(UserException.class)
                .isThrownBy(() -> atLevel(3))
                .satisfies(
                        refused -> assertThat(refused.error().template().code()).isEqualTo("no-incident-possible"))
                .extracting(UserException::remedy)
                .isEqualTo("allow it");
    }

    @Test
    void clusterThatToleratesNoFailure_isRefused() {
        assertThatExceptionOfType(UserException.class)
                .isThrownBy(() -> new SiteIncidents(ScriptedSite.working(2)).atLevel(1))
                .extracting(refusal -> refusal.error().template().code())
                .isEqualTo("practice-exceeds-tolerance");
    }

    @Test
    void everySeed_setsTheSameRecoveryTimers() {
        ScriptedSite servers = ScriptedSite.of(server("postgres-0"), server("postgres-1"));
        SiteIncidents incidents = new SiteIncidents(site, servers, List.of("postgres-1"));
        Set<Incident.Candidate> chosen = new HashSet<>();
        for (long seed = 0; seed < 200; seed++) {
            Incident incident = Incident.choose(seed, incidents.atLevel(3));
            chosen.add(new Incident.Candidate(incident.member(), incident.kind()));

            assertThat(incidents.faults(incident, Duration.ofMinutes(15)))
                    .as("%s", incident)
                    .extracting(fault -> fault.member().name(), NodeFault::recoversWithin)
                    .containsExactly(
                            Tuple.tuple("m1", Duration.ofSeconds(930)),
                            Tuple.tuple("m2", Duration.ofSeconds(930)),
                            Tuple.tuple("m3", Duration.ofSeconds(930)),
                            Tuple.tuple("postgres-0", Duration.ofSeconds(930)),
                            Tuple.tuple("postgres-1", Duration.ofSeconds(930)));
        }
        assertThat(incidents.kinds()).containsExactly(Kind.values());
        assertThat(chosen)
                .as("the process of five members, the network of three, and a standby")
                .hasSize(2 * 5 + 3 + 2)
                .contains(
                        new Incident.Candidate("postgres-0", Kind.ENDED),
                        new Incident.Candidate("postgres-1", Kind.REPLAY_PAUSED),
                        new Incident.Candidate("postgres-1", Kind.SECOND_PRIMARY));
    }

    @Test
    void secondPrimary_isPossibleOnlyIfTheFormerPrimaryCanRejoin() {
        ScriptedSite servers = ScriptedSite.of(server("postgres-0"), server("postgres-1"));
        servers.forbids(fault -> fault.member().name().equals("postgres-0"));

        assertThat(new SiteIncidents(site, servers, List.of("postgres-1")).atLevel(3))
                .contains(new Incident.Candidate("postgres-1", Kind.REPLAY_PAUSED))
                .doesNotContain(new Incident.Candidate("postgres-1", Kind.SECOND_PRIMARY));
    }

    private static Member server(String name) {
        return new Member(name, "n1", URI.create("postgresql://127.0.0.1:5432/muster"));
    }
}
