package muster.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.Shell;
import muster.engine.command.TestCommand;
import muster.engine.drill.Action;
import muster.engine.drill.Drill;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.ClusterException;
import muster.engine.error.FakeError;
import muster.engine.evidence.Event;
import muster.engine.fault.DiskLoss;
import muster.engine.fault.Fault;
import muster.engine.fault.ProcessKill;
import muster.engine.fault.ScriptedSite;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An action on several nodes within a complete run. */
class ProcedureRunnerTest {

    @TempDir
    Path folder;

    /** Two steps on two nodes. The second may fail. */
    private static final class TwoSteps implements Procedure {

        private final String second;
        private boolean left;

        TwoSteps(String second) {
            this.second = second;
        }

        @Override
        public String script() {
            return "n1: act one\nn2: act two";
        }

        @Override
        public String perform(Guards session, ProgressListener listener) throws InterruptedException {
            listener.begins("one", "n1: act one");
            demand(session.run("n1", TestCommand.of("act one"), Duration.ofSeconds(5)));
            listener.done("one done");
            left = true;
            listener.begins("two", "n2: " + second);
            demand(session.run("n2", TestCommand.of(second), Duration.ofSeconds(5)));
            listener.done("two done");
            left = false;
            return "both done";
        }

        private static void demand(Shell.Result result) {
            if (!result.ok()) {
                throw new ClusterException(FakeError.FAILED.with(result.describe()));
            }
        }

        @Override
        public Optional<String> left() {
            return left ? Optional.of("muster recover etcd --site lab") : Optional.empty();
        }
    }

    private Rehearsal.Judged run(ScriptedSite site, Rehearsal rehearsal, Duration within) throws Exception {
        return run(site, rehearsal, new ProcessKill(), Rehearsal.HELD, within);
    }

    private Rehearsal.Judged run(ScriptedSite site, Rehearsal rehearsal, Fault fault, Duration holds, Duration within)
            throws Exception {
        Drill drill = Rehearsal.drill(
                Rehearsal.USUAL,
                List.of(
                        new Step.Steady(Rehearsal.STEADY),
                        new Step.Inject(
                                fault,
                                new Target.Leader(),
                                holds,
                                List.of(new Step.Perform(new Action.Recover(), new Target.Spared(), within))),
                        new Step.Steady(Rehearsal.STEADY)));
        return rehearsal.run(site, drill);
    }

    @Test
    void steps_runThroughGuardsAndAreRecorded() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);
        site.proceeds(new TwoSteps("act two"));

        Rehearsal.Judged run = run(site, rehearsal, Duration.ofSeconds(1));

        assertThat(site.asked()).containsSubsequence("inject m1", "act one", "act two", "heal m1");
        assertThat(run.evidence().events(Event.ActionStarted.class))
                .containsExactly(new Event.ActionStarted("2.1", "recover", "m3", "n1: act one\nn2: act two"));
        assertThat(run.evidence().events(Event.StepEnded.class))
                .contains(new Event.StepEnded("2.1.1", "one done"), new Event.StepEnded("2.1.2", "two done"));
        assertThat(run.evidence().events(Event.ActionCompleted.class))
                .singleElement()
                .extracting(Event.ActionCompleted::evidence)
                .isEqualTo("both done");
        assertThat(run.evidence().events(Event.ActionIncomplete.class)).isEmpty();
    }

    @Test
    void diskLoss_endsOnceClusterIsRebuilt() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);
        site.proceeds(new TwoSteps("act two"));

        Rehearsal.Judged run = run(site, rehearsal, new DiskLoss(), Duration.ofMinutes(5), Duration.ofSeconds(1));

        assertThat(run.events()).containsSubsequence("ActionCompleted", "RecoveryStarted", "FaultClosed");
        assertThat(Duration.ofNanos(run.evidence().journal().getLast().atNanos()))
                .isLessThan(Duration.ofMinutes(1));
    }

    @Test
    void failedProcedure_isReportedWithCommandToContinue() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(
                3, script -> script.equals("act no") ? new Shell.Result(1, "", "n2: no") : rehearsal.obey(script));
        site.proceeds(new TwoSteps("act no"));

        Rehearsal.Judged run = run(site, rehearsal, Duration.ofSeconds(1));

        assertThat(run.events())
                .containsSubsequence("ActionFailed", "ActionIncomplete", "RecoveryStarted", "RecoveryVerified");
        assertThat(run.findings().exit()).isEqualTo(4);
        assertThat(run.findings().unrecovered())
                .containsExactly("recover m3 has not finished: muster recover etcd --site lab");
    }

    @Test
    void procedureWithoutLock_isRefusedByNodes() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite[] lost = new ScriptedSite[1];
        ScriptedSite site = new ScriptedSite(3, script -> {
            if (script.startsWith("bit")) {
                lost[0].leasesRunOut();
            }
            return rehearsal.obey(script);
        });
        lost[0] = site;
        site.proceeds(new TwoSteps("act two"));

        Rehearsal.Judged run = run(site, rehearsal, Duration.ofSeconds(1));

        assertThat(site.asked()).doesNotContain("act one", "act two").contains("heal m1");
        assertThat(run.evidence().events(Event.ActionFailed.class))
                .containsExactly(new Event.ActionFailed("2.1", "n1 refuses it: the lock's lease has run out"));
        assertThat(run.findings().exit()).isEqualTo(3);
    }
}
