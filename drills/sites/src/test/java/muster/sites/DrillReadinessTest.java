package muster.sites;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import muster.engine.cluster.Shell;
import muster.engine.drill.Drill;
import muster.engine.drill.LoadSettings;
import muster.engine.drill.Runbook;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.ExpectedError;
import muster.engine.error.UserException;
import muster.engine.fault.ProcessKill;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.settings.RecordedServer;
import muster.kubernetes.site.SiteServer;
import muster.sites.error.SiteError;
import org.junit.jupiter.api.Test;

/** The requirements for a cluster's servers before a drill. */
class DrillReadinessTest {

    private final long now = Instant.now().getEpochSecond();

    @Test
    void missingTool_isRefused() {
        refused(
                "now %d\nuser 0\nlacks nft".formatted(now),
                new Target.Leader(),
                error(SiteError.PROGRAM_MISSING).with("node", "n1").with("programs", "nft"));
    }

    @Test
    void nonRootLogin_isRefused() {
        refused(
                "now %d\nuser 1000".formatted(now),
                new Target.Leader(),
                error(SiteError.ROOT_NEEDED).with("node", "n1").with("user", "1000"));
    }

    @Test
    void quorumLoss_requiresARecentSnapshot() {
        String none = "now %d\nuser 0".formatted(now);

        refused(none, new Target.QuorumOfMembers(), error(SiteError.NO_SNAPSHOT));
        refused(none, new Target.Every(), error(SiteError.NO_SNAPSHOT));
        refused(
                aged(Duration.ofHours(30)),
                new Target.Every(),
                error(SiteError.NO_SNAPSHOT).with("newest", ": the newest is 30 h old, on n1"));
        assertThatCode(() -> ready(aged(Duration.ofHours(7))).require(drill(new Target.Every())))
                .doesNotThrowAnyException();
    }

    @Test
    void oneTarget_losesTheQuorumOfFewerThanThreeServers() {
        String none = "now %d\nuser 0".formatted(now);
        for (int size : List.of(1, 2)) {
            assertThatThrownBy(
                            () -> ready(none, size, RecordedServer.installed()).require(drill(new Target.Leader())))
                    .satisfies(error(SiteError.NO_SNAPSHOT));
        }
        assertThatCode(() -> ready(none, 3, RecordedServer.installed()).require(drill(new Target.Leader())))
                .doesNotThrowAnyException();
        assertThatCode(() -> ready(none, 1, RecordedServer.installed().state("sqlite yes\n"))
                        .require(drill(new Target.Every())))
                .as("SQLite has no snapshots")
                .doesNotThrowAnyException();
    }

    @Test
    void unsupportedSystem_isRefused() {
        String fine = aged(Duration.ZERO);
        assertThatThrownBy(() -> ready(fine, 3, RecordedServer.installed().state("read-only-units yes\n"))
                        .require(drill(new Target.Leader())))
                .satisfies(error(KubernetesError.UNITS_READ_ONLY));
        assertThatThrownBy(() -> ready(fine, 3, RecordedServer.installed("--node-ip=fd00::1"))
                        .require(drill(new Target.Leader())))
                .satisfies(error(KubernetesError.IPV6_NOT_SUPPORTED));
    }

    private static void refused(String output, Target target, ExpectedError expected) {
        assertThatThrownBy(() -> ready(output).require(drill(target)))
                .isInstanceOf(UserException.class)
                .satisfies(expected);
    }

    private String aged(Duration age) {
        return "now %d\nuser 0\nsnapshot %d".formatted(now, now - age.toSeconds());
    }

    private static DrillReadiness ready(String output) {
        return ready(output, 3, RecordedServer.installed());
    }

    private static DrillReadiness ready(String output, int size, RecordedServer recorded) {
        List<SiteServer> servers = IntStream.rangeClosed(1, size)
                .mapToObj(number -> new SiteServer(
                        "n" + number,
                        "198.18.1.1",
                        "198.18.1.1",
                        URI.create("https://198.18.1.1:2379"),
                        "/data",
                        recorded.survey()))
                .toList();
        return new DrillReadiness("home", new FixedReplyAccess(output), servers);
    }

    private static Drill drill(Target target) {
        return new Drill(
                "a-drill",
                "A drill",
                "Something.",
                List.of(),
                "etcd",
                new LoadSettings(3, 20, 4, 50, 0, Duration.ofSeconds(1)),
                List.of(new Step.Inject(new ProcessKill(), target, Duration.ofSeconds(15), List.of())),
                List.of(),
                new Runbook("s", "f", "d", "v"));
    }

    /** Nodes that all print the same output. */
    private record FixedReplyAccess(String reply) implements ShellOnlyAccess {

        @Override
        public Shell shell(String node) {
            return (script, deadline) -> new Shell.Result(0, reply, "");
        }

        @Override
        public String id() {
            return "ssh";
        }
    }
}
