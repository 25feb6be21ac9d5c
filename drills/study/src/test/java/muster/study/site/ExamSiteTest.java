package muster.study.site;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.util.List;
import muster.engine.cluster.FakeStore;
import muster.engine.cluster.ResolvedFault;
import muster.engine.error.UserException;
import muster.engine.fault.NodeFault;
import muster.engine.fault.ScriptedSite;
import muster.engine.member.StatusSample;
import muster.engine.member.StatusSample.Role;
import muster.sites.OpenCluster;
import muster.study.error.StudyError;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExamSiteTest {

    private static final Duration LENGTH = Duration.ofMinutes(20);

    private final FakeStore servers = new FakeStore("postgres", 2);
    private final FakeStore members = new FakeStore("etcd", 3);
    private final ScriptedSite postgres = ScriptedSite.working(2);

    private ExamSite site(int etcd) {
        return new ExamSite(new OpenCluster(postgres, servers), new OpenCluster(ScriptedSite.working(etcd), members));
    }

    private void say(String server, Role role, long timeline) {
        servers.say(
                server,
                new StatusSample.ReplicationSample(
                        "7", role, role == Role.LEADER ? server : "m1", timeline, 1, 1, "15.20", 1, 0, List.of()));
    }

    @BeforeEach
    void replicate() {
        say("m1", Role.LEADER, 1);
        say("m2", Role.FOLLOWER, 1);
    }

    @Test
    void everyServer_hasARecoveryTimerThatFiresAfterTheExam() throws Exception {
        site(3).requireReady();

        assertThat(site(3).faults(LENGTH))
                .extracting(fault -> fault.scripts().recover().text(), NodeFault::recoversWithin)
                .containsExactly(
                        Tuple.tuple("heal m1", LENGTH.plusSeconds(90)),
                        Tuple.tuple("heal m2", LENGTH.plusSeconds(90)),
                        Tuple.tuple("heal m1", LENGTH.plusSeconds(90)),
                        Tuple.tuple("heal m2", LENGTH.plusSeconds(90)),
                        Tuple.tuple("heal m3", LENGTH.plusSeconds(90)));
    }

    @Test
    void serverThatIsNotAllowed_isRefused() {
        postgres.forbids(fault -> fault instanceof ResolvedFault.ByHand);

        assertThatExceptionOfType(UserException.class)
                .isThrownBy(() -> site(3).faults(LENGTH))
                .withMessage("not allowed on m1");
    }

    @Test
    void etcdThatToleratesNoFailure_isRefused() {
        assertThatExceptionOfType(UserException.class)
                .isThrownBy(() -> site(1).requireReady())
                .satisfies(error(StudyError.EXAM_EXCEEDS_TOLERANCE)
                        .with("site", "lab")
                        .with("count", 1));
    }

    @Test
    void splitBrain_isLeftToThePersonAtOnce() throws Exception {
        say("m2", Role.LEADER, 2);

        assertThat(site(3).awaitHealthy(Duration.ofMinutes(5))).hasValueSatisfying(problem -> {
            assertThat(problem.text()).contains("disagree about the primary");
            assertThat(problem.next().text()).isEqualTo("muster reconcile --site lab");
        });
        assertThatExceptionOfType(UserException.class)
                .isThrownBy(() -> site(3).requireReady())
                .extracting(refusal -> refusal.error().template().code())
                .isEqualTo("cluster-unhealthy");
    }

    @Test
    void missingMember_isAwaitedUntilTheLimit() throws Exception {
        members.kill("m3");

        assertThat(site(3).awaitHealthy(Duration.ZERO)).hasValueSatisfying(problem -> {
            assertThat(problem.text()).contains("m3 does not answer");
            assertThat(problem.next().text()).isEqualTo("muster status --site lab");
        });
        members.start("m3");
        assertThat(site(3).awaitHealthy(Duration.ZERO)).isEmpty();
    }
}
