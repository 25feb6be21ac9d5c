package muster.engine.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import muster.checker.verdict.VerdictKind;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.cluster.FakeStore;
import muster.engine.cluster.Shell;
import muster.engine.drill.Drill;
import muster.engine.drill.LoadSettings;
import muster.engine.drill.SteadyLimits;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.evidence.Event;
import muster.engine.evidence.JournalEntry;
import muster.engine.fault.ProcessKill;
import muster.engine.fault.ScriptedSite;
import muster.engine.run.monitor.MachineLoad;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run waits for a steady cluster before its first fault, and injects nothing without one. */
class SteadinessTest {

    private static final long MILLI = 1_000_000;

    private static final Duration LIMIT = Duration.ofMillis(250);

    private static final Outcome ACKNOWLEDGED = new Outcome.Acked(null, new LogPosition("m1", 1, 1));

    private static final Outcome REFUSED = new Outcome.Refused("no leader");

    @TempDir
    Path folder;

    /** Refuses all calls from the first step on, until the given step has ended. */
    private static Consumer<JournalEntry> refuseUntil(Rehearsal rehearsal, String last) {
        return entry -> {
            if (entry.event() instanceof Event.StepStarted step && step.step().equals("1")) {
                rehearsal.store.shut(FakeStore.WhileShut.REFUSED);
            } else if (entry.event() instanceof Event.StepEnded step
                    && step.step().equals(last)) {
                rehearsal.store.open();
            }
        };
    }

    @Test
    void run_stopsBeforeTheFaultIfNoRoundIsSteady() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);
        RunRequest request =
                rehearsal.request(site, Rehearsal.leaderKill()).requiringSteady(new CalmWait(2, Duration.ofSeconds(1)));
        Runner runner = rehearsal.runner(site, List.of(refuseUntil(rehearsal, "2b")));

        UserException error = catchThrowableOfType(UserException.class, () -> runner.run(request));

        assertThat(error.exit()).isEqualTo(2);
        assertThat(error.error().template()).isIn(EngineError.CLUSTER_NOT_STEADY, EngineError.MACHINE_NOT_STEADY);
        assertThat(error.error().arguments().get("problem")).matches("\\d+% of the calls failed");
        assertThat(rehearsal.seen.stream().map(JournalEntry::event))
                .noneMatch(Event.FaultIntended.class::isInstance)
                .anyMatch(Event.WorkloadRemoved.class::isInstance)
                .anyMatch(Event.LockReleased.class::isInstance);
        assertThat(rehearsal.state().runs()).isEmptyDirectory();
    }

    @Test
    void run_measuresFromTheFirstSteadyRound() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);
        Drill drill = Rehearsal.leaderKill();
        RunRequest request = rehearsal.request(site, drill).requiringSteady(new CalmWait(25, Rehearsal.STEADY));

        Rehearsal.Judged run = rehearsal.judge(
                drill,
                rehearsal.runner(site, List.of(refuseUntil(rehearsal, "2a"))).run(request));

        List<JournalEntry> rounds = run.evidence().journal().stream()
                .filter(entry -> entry.event() instanceof Event.StepStarted step
                        && step.name().equals(Event.StepStarted.CALM))
                .toList();
        assertThat(rounds).hasSizeGreaterThan(1);
        assertThat(run.evidence().stepsBeginNanos()).isEqualTo(rounds.getLast().atNanos());
        assertThat(run.by("fault-effective").verdict()).isEqualTo(VerdictKind.HOLDS);
    }

    private static Operation call(Operation.Kind kind, long sentMillis, long doneMillis, Outcome outcome) {
        return new Operation(
                1,
                1,
                1,
                kind,
                "k",
                "v",
                null,
                "m1",
                sentMillis * MILLI,
                sentMillis * MILLI,
                doneMillis * MILLI,
                outcome,
                null);
    }

    private static SteadyWindow window(SteadyLimits limits, Operation.Kind kind, long latencyMillis) {
        SteadyWindow window = new SteadyWindow(limits, 0);
        for (long at = 0; at < 950; at += 10) {
            window.ended(call(kind, at, at + latencyMillis, ACKNOWLEDGED));
        }
        return window;
    }

    @Test
    void window_toleratesOneFailedCallInTwenty() {
        SteadyWindow window = window(new SteadyLimits(null, null, null), Operation.Kind.WRITE, 1);
        for (int failed = 0; failed < 5; failed++) {
            window.ended(call(Operation.Kind.WRITE, 950, 951, REFUSED));
        }
        window.ended(call(Operation.Kind.WRITE, -1, 951, REFUSED));
        assertThat(window.problem(1_000 * MILLI)).isEmpty();

        window.ended(call(Operation.Kind.WRITE, 950, 951, REFUSED));
        assertThat(window.problem(1_000 * MILLI)).contains("6% of the calls failed");
    }

    @Test
    void window_appliesTheLimitsOfTheChecks() {
        SteadyWindow writes = window(new SteadyLimits(LIMIT, null, null), Operation.Kind.WRITE, 1);
        assertThat(writes.problem(1_000 * MILLI)).isEmpty();
        assertThat(writes.problem(1_241 * MILLI)).contains("no write was acknowledged for 300 ms");
        assertThat(window(new SteadyLimits(null, LIMIT, null), Operation.Kind.LOCAL_READ, 1)
                        .problem(1_241 * MILLI))
                .contains("m1 answered no local read for 300 ms");
        assertThat(window(new SteadyLimits(null, null, LIMIT), Operation.Kind.WRITE, 251)
                        .problem(1_241 * MILLI))
                .contains("most writes took more than 250 ms");
    }

    @Test
    void callsOfAFault_thatTimeOutAfterIt_raiseNoDoubt() throws Exception {
        Event.StepEnded last = stepAfterFault(FakeStore::open);

        assertThat(last.failedCalls()).isPositive();
        assertThat(last.doubt()).isNull();
    }

    @Test
    void callsThatFailAfterAFault_raiseADoubt() throws Exception {
        assertThat(stepAfterFault(store -> store.shut(FakeStore.WhileShut.REFUSED))
                        .doubt())
                .isEqualTo("not steady, although no fault is active");
    }

    /** Returns the end of a steady step that follows at once on a fault in which no call was answered. */
    private Event.StepEnded stepAfterFault(Consumer<FakeStore> atRecovery) throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, script -> {
            if (script.startsWith("inject")) {
                rehearsal.store.shut(FakeStore.WhileShut.HANGS);
            } else if (script.startsWith("heal")) {
                atRecovery.accept(rehearsal.store);
            }
            return new Shell.Result(0, script + ": done", "");
        });
        Drill drill = Rehearsal.drill(
                new LoadSettings(9, 200, 4, 50, 0, Duration.ofSeconds(1)),
                List.of(
                        new Step.Steady(Rehearsal.STEADY),
                        new Step.Inject(new ProcessKill(), new Target.Leader(), Rehearsal.HELD, List.of()),
                        new Step.Steady(Duration.ofMillis(1_200))));
        return rehearsal
                .run(site, drill)
                .evidence()
                .events(Event.StepEnded.class)
                .getLast();
    }

    @Test
    void machine_isTheCauseIfItIsLoadedOrPausesMuster() {
        assertThat(new MachineLoad(2.0, 2, Duration.ofMillis(8)).overloaded()).isFalse();
        assertThat(new MachineLoad(7.5, 2, Duration.ofMillis(8)).overloaded()).isTrue();
        assertThat(new MachineLoad(-1, 2, Duration.ofMillis(400)).overloaded()).isTrue();
    }

    @Test
    void lowerRate_leavesEnoughWritesToSeeAGap() {
        LoadSettings usual = new LoadSettings(9, 200, 16, 50, 0, Duration.ofSeconds(1));

        assertThat(new SteadyLimits(Duration.ofSeconds(4), null, null).lowerRate(usual, 3))
                .hasValue(50);
        assertThat(new SteadyLimits(LIMIT, null, null).lowerRate(usual, 3)).hasValue(160);
        assertThat(new SteadyLimits(Duration.ofMillis(100), null, null).lowerRate(usual, 3))
                .isEmpty();
    }
}
