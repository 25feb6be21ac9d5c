package muster.engine.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import muster.engine.cluster.Shell;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;
import muster.engine.evidence.Event;
import muster.engine.evidence.JournalEntry;
import muster.engine.fault.Ledger;
import muster.engine.fault.ScriptedSite;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A signal can cancel a drill at any time. Its fault is recovered, the evidence is complete, and the exit code is that of the signal. */
class CancelTest {

    @TempDir
    Path folder;

    private final CompletableFuture<Runner> running = new CompletableFuture<>();

    private Rehearsal.Judged cancelled(Rehearsal rehearsal, ScriptedSite site, String signal, Predicate<Event> at)
            throws Exception {
        Consumer<JournalEntry> canceller = entry -> {
            if (at.test(entry.event())) {
                CompletableFuture.runAsync(() -> running.join().cancel(signal)).join();
            }
        };
        Runner runner = rehearsal.runner(site, List.of(canceller));
        running.complete(runner);
        Drill drill = Rehearsal.leaderKill();
        return rehearsal.judge(drill, runner.run(rehearsal.request(site, drill)));
    }

    @Test
    void signalBeforeFault_preventsInjection() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);

        Rehearsal.Judged run = cancelled(rehearsal, site, "INT", event -> event instanceof Event.StepStarted);

        assertThat(site.asked()).isEmpty();
        assertThat(run.events())
                .contains("Interrupted", "ReadBack", "WorkloadRemoved")
                .endsWith("RunEnded");
        assertThat(run.findings().exit()).isEqualTo(130);
    }

    @ParameterizedTest
    @CsvSource({"INT, 130", "TERM, 143", "HUP, 129"})
    void signalDuringFault_recoversFaultAndSetsExitCode(String signal, int exit) throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);

        Rehearsal.Judged run = cancelled(rehearsal, site, signal, event -> event instanceof Event.FaultVerified);

        assertThat(site.asked()).containsExactly("inject m1", "bit m1", "bit m1", "heal m1", "clean m1");
        assertThat(run.events())
                .containsSubsequence(
                        "FaultVerified",
                        "RecoveryStarted",
                        "FaultRecovered",
                        "RecoveryVerified",
                        "Interrupted",
                        "RunEnded");
        assertThat(run.findings().exit()).isEqualTo(exit);
        assertThat(run.findings().unrecovered()).isEmpty();
        assertThat(Ledger.openIn(rehearsal.state().ledger())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "FaultIntended",
        "FaultArmed",
        "FaultInjected",
        "RecoveryStarted",
        "FaultRecovered",
        "RecoveryVerified",
        "FaultDisarmed"
    })
    void signalInAnyPhase_leavesNodeRecovered(String step) throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);

        Rehearsal.Judged run = cancelled(
                rehearsal,
                site,
                "INT",
                event -> event.getClass().getSimpleName().equals(step));

        // A recovery script that the signal killed runs again; it may be repeated.
        assertThat(site.asked()).contains("heal m1").endsWith("clean m1");
        assertThat(run.events()).contains("RecoveryVerified", "Interrupted").endsWith("RunEnded");
        assertThat(run.findings().exit()).isEqualTo(130);
        assertThat(run.findings().doubts()).isEmpty();
        assertThat(Ledger.openIn(rehearsal.state().ledger())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"INT, 130", "TERM, 143", "HUP, 129"})
    void signalDuringLocking_changesNothingAndSetsExitCode(String signal, int exit) throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);
        RunRequest request = rehearsal.request(site, Rehearsal.leaderKill());
        Runner runner = rehearsal.runner(site, List.of());
        assertThat(runner.cancel(signal)).isTrue();
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> runner.run(request))
                .isInstanceOfSatisfying(
                        UserException.class, e -> assertThat(e.exit()).isEqualTo(exit));

        assertThat(site.asked()).isEmpty();
        assertThat(rehearsal.run(site, Rehearsal.leaderKill()).events()).contains("LockTaken");
    }

    @Test
    void secondSignal_isIgnored() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        Function<String, Shell.Result> again = script -> {
            if (script.startsWith("heal")) {
                running.join().cancel("INT");
            }
            return rehearsal.obey(script);
        };
        ScriptedSite site = new ScriptedSite(3, again);

        Rehearsal.Judged run = cancelled(rehearsal, site, "TERM", event -> event instanceof Event.FaultVerified);

        assertThat(site.asked()).containsExactly("inject m1", "bit m1", "bit m1", "heal m1", "clean m1");
        assertThat(run.evidence().events(Event.Interrupted.class)).containsExactly(new Event.Interrupted("TERM"));
        assertThat(run.findings().exit()).isEqualTo(143);
    }

    @Test
    void signalAfterTimeline_isIgnored() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);

        Rehearsal.Judged run = cancelled(rehearsal, site, "INT", event -> event instanceof Event.PausesMeasured);

        assertThat(run.events()).endsWith("PausesMeasured", "ReadBack", "WorkloadRemoved", "LockReleased", "RunEnded");
        assertThat(run.findings().exit()).isZero();
    }
}
