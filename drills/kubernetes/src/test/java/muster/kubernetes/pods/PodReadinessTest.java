package muster.kubernetes.pods;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import muster.engine.error.ExpectedError;
import muster.engine.error.UserException;
import muster.engine.member.LeadershipView;
import muster.engine.member.StatusSample;
import muster.kubernetes.error.KubernetesError;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PodReadinessTest {

    private static final StatusSample PRIMARY = server("a-0", "7", StatusSample.Role.LEADER, "a-0", 3);

    @Test
    void primaryWithStandby_isAccepted() {
        assertThatCode(() -> PodReadiness.require(
                        new LeadershipView(List.of(PRIMARY, server("a-1", "7", StatusSample.Role.FOLLOWER, "a-0", 3))),
                        "home"))
                .doesNotThrowAnyException();
    }

    @Test
    void twoPrimaries_remedyIsReconcile() {
        refused(
                server("a-1", "7", StatusSample.Role.LEADER, "a-1", 4),
                error(KubernetesError.SPLIT_BRAIN).with("servers", "a-0 and a-1"),
                "muster reconcile --site home");
    }

    @Test
    void standbyWithoutPrimary_isRefused() {
        refused(
                server("a-1", "7", StatusSample.Role.NO_LEADER, null, 3),
                error(KubernetesError.STANDBY_WITHOUT_PRIMARY).with("standby", "a-1"),
                "kubectl logs");
    }

    @Test
    void standbyOnOldTimeline_isRefused() {
        refused(
                server("a-1", "7", StatusSample.Role.FOLLOWER, "a-0", 2),
                error(KubernetesError.ANOTHER_TIMELINE)
                        .with("standby", "a-1")
                        .with("timeline", "2")
                        .with("primary", "a-0")
                        .with("primaryTimeline", "3"),
                "kubectl logs");
    }

    @Test
    void serverOfAnotherCluster_isRefused() {
        refused(
                server("a-1", "8", StatusSample.Role.NO_LEADER, null, 3),
                error(KubernetesError.ANOTHER_SYSTEM_IDENTIFIER)
                        .with("standby", "a-1")
                        .with("primary", "a-0"),
                "delete its claim");
    }

    @Test
    void unresponsiveServer_isRefusedWithItsError() {
        refused(
                new StatusSample("a-1", 0, 1, new StatusSample.TimedOut("no answer within 3000 ms")),
                error(KubernetesError.POSTGRES_UNREACHABLE).with("member", "a-1"),
                "kubectl logs");
    }

    @Test
    void missingPrimary_isRefused() {
        assertThatThrownBy(() -> PodReadiness.require(
                        new LeadershipView(List.of(server("a-0", "7", StatusSample.Role.NO_LEADER, null, 3))), "home"))
                .isInstanceOf(UserException.class)
                .satisfies(error(KubernetesError.NO_PRIMARY));
    }

    @Test
    void volume_needsSpaceForTwoCopiesAndNewWrites() {
        long used = 100L << 20;
        long enough = 2 * used + (256L << 20);
        assertThatCode(() -> PodReadiness.requireRoom("a-0", "used_bytes=%d\nfree_bytes=%d\n".formatted(used, enough)))
                .doesNotThrowAnyException();
        assertThatThrownBy(() ->
                        PodReadiness.requireRoom("a-0", "used_bytes=%d\nfree_bytes=%d\n".formatted(used, enough - 1)))
                .isInstanceOf(UserException.class)
                .satisfies(error(KubernetesError.VOLUME_TOO_SMALL)
                        .with("server", "a-0")
                        .with("free", 455)
                        .with("used", 100)
                        .with("needed", 456));
    }

    @Test
    void unmeasurableVolume_isRefused() {
        assertThatThrownBy(() -> PodReadiness.requireRoom("a-0", "used_bytes=\nfree_bytes=12\n"))
                .isInstanceOf(UserException.class)
                .satisfies(error(KubernetesError.DISK_SPACE_UNKNOWN)
                        .with("server", "a-0")
                        .with("field", "used_bytes"));
    }

    private static void refused(StatusSample standby, ExpectedError why, String next) {
        assertThatThrownBy(() -> PodReadiness.require(new LeadershipView(List.of(PRIMARY, standby)), "home"))
                .isInstanceOfSatisfying(
                        UserException.class,
                        refusal -> assertThat(refusal.remedy()).contains(next))
                .satisfies(why);
    }

    private static StatusSample server(
            String name, String id, StatusSample.Role role, @Nullable String leader, long timeline) {
        return new StatusSample(
                name,
                0,
                1,
                new StatusSample.ReplicationSample(id, role, leader, timeline, 100, 100, "15.18", 1, 0, List.of()));
    }
}
