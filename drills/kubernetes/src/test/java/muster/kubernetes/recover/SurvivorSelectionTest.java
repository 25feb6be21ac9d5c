package muster.kubernetes.recover;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import muster.engine.error.UserException;
import muster.kubernetes.error.KubernetesError;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SurvivorSelectionTest {

    private static final String ROOM = "room 9000000000\n";

    private static MemberReport answering(String node, long term, long index, long revision) {
        return MemberReport.of(
                node,
                "unit active\nwal yes\ndatabase 1000\nterm %d\nindex %d\nrevision %d\nvoters 3\n%s"
                        .formatted(term, index, revision, ROOM));
    }

    private static MemberReport wiped(String node) {
        return MemberReport.of(node, "unit failed\n" + ROOM);
    }

    private static MemberReport silent(String node) {
        return MemberReport.of(node, "unit inactive\nwal yes\ndatabase 1000\n" + ROOM);
    }

    private static String survivor(MemberReport... reports) {
        return choose(null, Set.of(), false, reports).node();
    }

    private static MemberReport choose(
            @Nullable String wanted, Set<String> lost, boolean snapshot, MemberReport... reports) {
        return new SurvivorSelection("home", List.of(reports)).choose(wanted, lost, snapshot);
    }

    @Test
    void laterTerm_winsOverLongerLog() {
        assertThat(survivor(answering("n1", 4, 900, 700), answering("n2", 5, 800, 650), wiped("n3")))
                .isEqualTo("n2");
    }

    @Test
    void longerLog_winsInTheSameTerm() {
        assertThat(survivor(answering("n1", 4, 900, 700), answering("n2", 4, 901, 700), wiped("n3")))
                .isEqualTo("n2");
    }

    @Test
    void clusterWithQuorum_isRefused() {
        MemberReport serving = MemberReport.of("n1", "unit active\nwal yes\nterm 4\nindex 9\nserves yes\n" + ROOM);
        assertThatThrownBy(() -> survivor(serving, wiped("n2"), wiped("n3")))
                .isInstanceOf(UserException.class)
                .satisfies(error(KubernetesError.QUORUM_EXISTS).with("node", "n1"));
        assertThat(choose("n1", Set.of(), true, serving, wiped("n2"), wiped("n3"))
                        .node())
                .isEqualTo("n1");
    }

    @Test
    void memberWithUnknownLogPosition_requiresExplicitChoice() {
        assertThatThrownBy(() -> survivor(answering("n1", 4, 900, 700), silent("n2"), wiped("n3")))
                .satisfies(error(KubernetesError.NEWEST_SERVER_UNKNOWN).containing("servers", "n2"));
        assertThat(choose("n1", Set.of(), false, answering("n1", 4, 900, 700), silent("n2"), wiped("n3"))
                        .node())
                .isEqualTo("n1");
    }

    @Test
    void unreachableMember_mustBeDeclaredLost() {
        MemberReport away = MemberReport.failed("n3", "no route to host");
        assertThatThrownBy(() -> survivor(answering("n1", 4, 900, 700), wiped("n2"), away))
                .satisfies(error(KubernetesError.LOST_SERVER_MAY_RUN).with("node", "n3"));
        assertThat(choose(null, Set.of("n3"), false, answering("n1", 4, 900, 700), wiped("n2"), away)
                        .node())
                .isEqualTo("n1");
    }

    @Test
    void survivorWithoutDiskSpace_isRefused() {
        MemberReport full =
                MemberReport.of("n1", "unit active\nwal yes\ndatabase 500000000\nterm 4\nindex 9\nroom 400000000\n");
        assertThatThrownBy(() -> survivor(full, wiped("n2"), wiped("n3")))
                .satisfies(error(KubernetesError.NO_SPACE_FOR_BACKUP));
    }

    @Test
    void clusterWithoutAnyData_isRefused() {
        assertThatThrownBy(() -> survivor(wiped("n1"), wiped("n2"), wiped("n3")))
                .satisfies(error(KubernetesError.NO_ETCD_DATA));
    }

    @Test
    void unknownServer_isRefused() {
        assertThatThrownBy(() -> choose("n9", Set.of(), false, answering("n1", 4, 900, 700)))
                .satisfies(error(KubernetesError.UNKNOWN_SERVER).with("server", "n9"));
    }
}
