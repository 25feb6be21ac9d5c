package muster.engine.run;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import muster.engine.check.Check;
import muster.engine.check.DurationLimit;
import muster.engine.check.Elections;
import muster.engine.check.Linearizable;
import muster.engine.check.LostWrites;
import muster.engine.check.WriteGap;
import muster.engine.cluster.FakeStore;
import muster.engine.cluster.Shell;
import muster.engine.drill.Drill;
import muster.engine.drill.LoadSettings;
import muster.engine.drill.Runbook;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.fault.ProcessKill;
import muster.engine.fault.ScriptedSite;
import muster.engine.plan.Plan;
import muster.engine.plan.Planner;
import muster.engine.report.Findings;
import muster.engine.report.Reporter;
import muster.engine.run.monitor.StatusProbe;

/**
 * Runs a leader kill of two seconds on three in-memory members. The scripts of {@link ScriptedSite} affect the {@link FakeStore} as they would
 * affect real servers, unless a test defines other answers.
 */
final class Rehearsal {

    static final LoadSettings USUAL = new LoadSettings(9, 200, 4, 50, 10, Duration.ofMillis(200));

    static final Duration STEADY = Duration.ofMillis(300);
    static final Duration HELD = Duration.ofMillis(800);
    private static final Duration ELECTION = Duration.ofMillis(400);

    final FakeStore store = new FakeStore(3);
    final List<JournalEntry> seen = new CopyOnWriteArrayList<>();
    private final StateFolder state;

    Rehearsal(Path folder) {
        state = new StateFolder(folder.resolve("state of a test"));
    }

    StateFolder state() {
        return state;
    }

    /** Simulates a successful script: the leader fails and another is elected, or the member restarts. */
    Shell.Result obey(String script) {
        String member = script.substring(script.indexOf(' ') + 1);
        if (script.startsWith("inject")) {
            store.kill(member);
            store.lead(null);
            store.shut(FakeStore.WhileShut.HANGS);
            CompletableFuture.delayedExecutor(ELECTION.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> {
                        store.lead("m2");
                        store.open();
                    });
        } else if (script.startsWith("heal")) {
            store.start(member);
        }
        return new Shell.Result(0, script + ": done", "");
    }

    Runner runner(ScriptedSite site, List<Consumer<JournalEntry>> others) {
        List<Consumer<JournalEntry>> subscribers = new CopyOnWriteArrayList<>(others);
        subscribers.add(seen::add);
        return new Runner(new RunContext(site, store), state, subscribers, liveStats -> {});
    }

    RunRequest request(ScriptedSite site, Drill drill) throws InterruptedException {
        Plan plan = new Planner(site)
                .plan(drill, StatusProbe.pollAll(store, site.members(), System.nanoTime(), Duration.ofSeconds(1)));
        return new RunRequest(drill, "title: x\n", plan, "muster run leader-kill", "test");
    }

    /** Runs a drill and judges it. */
    Judged run(ScriptedSite site, Drill drill) throws IOException, InterruptedException {
        return judge(drill, runner(site, List.of()).run(request(site, drill)));
    }

    Judged judge(Drill drill, RunFolder folder) throws IOException {
        Evidence evidence = folder.evidence();
        return new Judged(folder, evidence, Reporter.report(drill, evidence).findings());
    }

    /** A run's files, its evidence and the findings. */
    record Judged(RunFolder folder, Evidence evidence, Findings findings) {

        Findings.CheckResult by(String check) {
            return findings.verdicts().stream()
                    .filter(verdict -> verdict.check().equals(check))
                    .findFirst()
                    .orElseThrow();
        }

        /** Leaves out the calls that were not sent: any run has some if the machine stalls. */
        List<String> events() {
            return evidence.journal().stream()
                    .filter(entry -> !(entry.event() instanceof Event.LoadShed))
                    .map(entry -> entry.event().getClass().getSimpleName())
                    .toList();
        }
    }

    static Drill leaderKill() {
        return leaderKill(USUAL);
    }

    static Drill leaderKill(LoadSettings workload) {
        return leaderKill(workload, HELD);
    }

    static Drill leaderKill(LoadSettings workload, Duration held) {
        return drill(
                workload,
                List.of(
                        new Step.Steady(STEADY),
                        new Step.Inject(new ProcessKill(), new Target.Leader(), held, List.of()),
                        new Step.AwaitRedundancy(Duration.ofSeconds(2)),
                        new Step.Steady(STEADY)));
    }

    static Drill drill(LoadSettings workload, List<Step> timeline) {
        List<Check> expect = List.of(
                new WriteGap(new DurationLimit.Predicted()), new LostWrites(0), new Linearizable(), new Elections(2));
        return new Drill(
                "leader-kill",
                "The leader dies",
                "One election.",
                List.of("quorum"),
                "fake",
                workload,
                timeline,
                expect,
                new Runbook("s", "f", "d", "v"));
    }
}
