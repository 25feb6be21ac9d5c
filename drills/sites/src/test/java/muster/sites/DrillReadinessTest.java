package muster.sites;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import muster.engine.cluster.Shell;
import muster.engine.drill.Drill;
import muster.engine.drill.Runbook;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.drill.Workload;
import muster.engine.error.UserException;
import muster.engine.fault.ProcessKill;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.site.SiteServer;
import org.junit.jupiter.api.Test;

/** The requirements for a cluster's servers before a drill. */
class DrillReadinessTest {

    private final long now = Instant.now().getEpochSecond();

    @Test
    void missingTool_isRefused() {
        demand("now %d\nuser 0\nlacks nft".formatted(now), new Target.Leader(), "n1 lacks nft");
    }

    @Test
    void nonRootLogin_isRefused() {
        demand("now %d\nuser 1000".formatted(now), new Target.Leader(), "the login on n1 has user ID 1000");
    }

    @Test
    void quorumLoss_requiresARecentSnapshot() {
        String none = "now %d\nuser 0".formatted(now);
        String text = "a-drill causes quorum loss, and home has no etcd snapshot from the last 24 hours";

        demand(none, new Target.QuorumOfMembers(), text);
        demand(none, new Target.Every(), text);
        demand(aged(Duration.ofHours(30)), new Target.Every(), text + ": the newest is 30 h old, on n1");
        assertThatCode(() -> ready(aged(Duration.ofHours(7))).require(drill(new Target.Every())))
                .doesNotThrowAnyException();
        assertThatCode(() -> ready(none).require(drill(new Target.Leader()))).doesNotThrowAnyException();
    }

    private static void demand(String output, Target target, String text) {
        assertThatThrownBy(() -> ready(output).require(drill(target)))
                .isInstanceOf(UserException.class)
                .hasMessageStartingWith(text);
    }

    private String aged(Duration age) {
        return "now %d\nuser 0\nsnapshot %d".formatted(now, now - age.toSeconds());
    }

    private static DrillReadiness ready(String output) {
        SiteServer server = new SiteServer("n1", "198.18.1.1", URI.create("https://198.18.1.1:2379"), "/data");
        return new DrillReadiness("home", new FixedReplyAccess(output), List.of(server));
    }

    private static Drill drill(Target target) {
        return new Drill(
                "a-drill",
                "A drill",
                "Something.",
                List.of(),
                "etcd",
                new Workload(3, 20, 4, 50, 0, Duration.ofSeconds(1)),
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
