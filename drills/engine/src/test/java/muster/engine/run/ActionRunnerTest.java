package muster.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import muster.engine.cluster.Shell;
import muster.engine.drill.Action;
import muster.engine.drill.Drill;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.evidence.Event;
import muster.engine.fault.ProcessKill;
import muster.engine.fault.ScriptedSite;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Actions within complete runs: when they run, which member they affect, and how a run ends if its action fails. */
class ActionRunnerTest {

    @TempDir
    Path folder;

    @Test
    void action_runsWhileFaultIsOpen() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);

        Rehearsal.Judged run = rehearsal.run(site, drill(new Target.Follower()));

        assertThat(run.events())
                .containsSubsequence(
                        "FaultVerified", "ActionStarted", "ActionCompleted", "RecoveryStarted", "FaultClosed");
        Event.ActionStarted began =
                run.evidence().events(Event.ActionStarted.class).getFirst();
        assertThat(began).isEqualTo(new Event.ActionStarted("2.1", "promote", "m2", "act m2"));
        assertThat(site.asked()).containsSubsequence("inject m1", "act m2", "heal m1");
    }

    @Test
    void hitTarget_selectsFaultedMember() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);

        Rehearsal.Judged run = rehearsal.run(site, drill(new Target.Hit()));

        assertThat(run.evidence().events(Event.ActionStarted.class).getFirst().member())
                .isEqualTo("m1");
    }

    @Test
    void failedAction_endsRunAndRecoversFault() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(
                3,
                script ->
                        script.startsWith("act") ? new Shell.Result(1, "m2: no standby", "") : rehearsal.obey(script));

        Rehearsal.Judged run = rehearsal.run(site, drill(new Target.Follower()));

        assertThat(run.evidence().events(Event.ActionFailed.class))
                .containsExactly(new Event.ActionFailed("2.1", "m2: no standby"));
        assertThat(run.evidence().events(Event.RunFailed.class).getFirst().why())
                .isEqualTo("promote m2 failed: m2: no standby");
        assertThat(run.events())
                .containsSubsequence("ActionFailed", "RecoveryStarted", "RecoveryVerified", "FaultClosed");
        assertThat(run.findings().exit()).isEqualTo(3);
    }

    @Test
    void actionWithoutLock_isRefusedByNode() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        CompletableFuture<ScriptedSite> lost = new CompletableFuture<>();
        ScriptedSite site = new ScriptedSite(3, script -> {
            if (script.startsWith("bit")) {
                lost.join().leasesRunOut();
            }
            return rehearsal.obey(script);
        });
        lost.complete(site);

        Rehearsal.Judged run = rehearsal.run(site, drill(new Target.Follower()));

        assertThat(site.asked()).noneMatch(script -> script.startsWith("act")).contains("heal m1");
        assertThat(run.evidence().events(Event.ActionFailed.class))
                .containsExactly(new Event.ActionFailed("2.1", "n2 refuses it: the lock's lease has run out"));
        assertThat(run.findings().exit()).isEqualTo(3);
    }

    private static Drill drill(Target target) {
        return Rehearsal.drill(
                Rehearsal.USUAL,
                List.of(
                        new Step.Steady(Rehearsal.STEADY),
                        new Step.Inject(
                                new ProcessKill(),
                                new Target.Leader(),
                                Rehearsal.HELD,
                                List.of(new Step.Perform(new Action.Promote(), target, Duration.ofSeconds(1)))),
                        new Step.Steady(Rehearsal.STEADY)));
    }
}
