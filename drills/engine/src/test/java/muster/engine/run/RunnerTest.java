package muster.engine.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import muster.checker.verdict.VerdictKind;
import muster.engine.call.Operation;
import muster.engine.cluster.FakeStore;
import muster.engine.cluster.Shell;
import muster.engine.drill.Drill;
import muster.engine.drill.LoadSettings;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.ClusterException;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import muster.engine.fault.Ledger;
import muster.engine.fault.ProcessKill;
import muster.engine.fault.ScriptedSite;
import muster.engine.member.StatusSample;
import muster.engine.plan.Sights;
import muster.engine.report.Findings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Complete runs, judged by their files: with a correct store, and with faulty stores and sites. */
class RunnerTest {

    @TempDir
    Path folder;

    @Test
    void healthyRun_holdsAndLeavesCompleteEvidence() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);

        Rehearsal.Judged run = rehearsal.run(site, Rehearsal.leaderKill());

        assertThat(run.findings().verdicts())
                .extracting(Findings.CheckResult::check, Findings.CheckResult::verdict)
                .allSatisfy(pair -> assertThat(pair.toList().get(1)).isEqualTo(VerdictKind.HOLDS))
                .hasSize(7);
        assertThat(run.findings().exit()).isZero();
        assertThat(run.findings().doubts()).isEmpty();
        assertThat(run.events())
                .containsExactly(
                        "RunStarted",
                        "LockTaken",
                        "StepStarted",
                        "StepEnded",
                        "StepStarted",
                        "FaultIntended",
                        "FaultArmed",
                        "FaultInjected",
                        "FaultVerified",
                        "RecoveryStarted",
                        "FaultRecovered",
                        "RecoveryVerified",
                        "FaultDisarmed",
                        "FaultClosed",
                        "StepEnded",
                        "StepStarted",
                        "RedundancyReached",
                        "StepEnded",
                        "StepStarted",
                        "StepEnded",
                        "OwnCost",
                        "PausesMeasured",
                        "ReadBack",
                        "WorkloadRemoved",
                        "LockReleased",
                        "RunEnded");
        assertThat(rehearsal.seen).isEqualTo(run.evidence().journal());
        assertThat(site.asked()).containsExactly("inject m1", "bit m1", "bit m1", "heal m1", "clean m1");
        assertThat(run.folder().path().resolveSibling("latest").toRealPath())
                .isEqualTo(run.folder().path().toRealPath());
    }

    @Test
    void immediateFault_waitsForStatusOfEveryMember() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        rehearsal.store.slowToSay(Duration.ofMillis(150));
        Drill drill = Rehearsal.drill(
                Rehearsal.USUAL,
                List.of(new Step.Inject(new ProcessKill(), new Target.Leader(), Duration.ofMillis(800), List.of())));

        Rehearsal.Judged run = rehearsal.run(new ScriptedSite(3, rehearsal::obey), drill);

        assertThat(run.evidence().faults())
                .singleElement()
                .extracting(Evidence.FaultRecord::member)
                .isEqualTo("m1");
    }

    @Test
    void run_injectsNothingIfMemberLostLeaderAfterPlan() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);
        Drill drill = Rehearsal.leaderKill();
        RunRequest request = rehearsal.request(site, drill);
        rehearsal.store.say("m2", Sights.alone("m2").response());

        Rehearsal.Judged run =
                rehearsal.judge(drill, rehearsal.runner(site, List.of()).run(request));

        assertThat(site.asked()).isEmpty();
        assertThat(run.evidence().faults()).isEmpty();
        assertThat(run.findings().exit()).isEqualTo(3);
        assertThat(run.evidence().events(Event.RunFailed.class))
                .singleElement()
                .extracting(Event.RunFailed::why)
                .asString()
                .contains("before a fault was injected")
                .endsWith("m2 does not follow the leader m1");
    }

    @Test
    void run_doesNotRecordInterruptedStatusRequests() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        rehearsal.store.slowToSay(Duration.ofMillis(100));

        Rehearsal.Judged run = rehearsal.run(new ScriptedSite(3, rehearsal::obey), Rehearsal.leaderKill());

        assertThat(run.evidence().statusSamples())
                .isNotEmpty()
                .noneMatch(sample -> sample.response() instanceof StatusSample.InvalidResponse);
    }

    @Test
    void run_recordsEveryOperationAndDeletesKeys() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);

        Rehearsal.Judged run = rehearsal.run(new ScriptedSite(3, rehearsal::obey), Rehearsal.leaderKill());

        List<Operation> ops = run.evidence().ops();
        assertThat(ops)
                .extracting(Operation::id)
                .isEqualTo(
                        java.util.stream.LongStream.range(0, ops.size()).boxed().toList());
        assertThat(ops)
                .allSatisfy(op -> assertThat(op.doneNanos())
                        .isGreaterThanOrEqualTo(op.sentNanos())
                        .isLessThan(Long.MAX_VALUE));
        // At least 1.4 s at 200 operations per second, plus local reads.
        assertThat(ops).hasSizeGreaterThan(200);
        Findings.WriteCounts writeCounts = run.findings().writeCounts();
        assertThat(writeCounts.readBack()).isTrue();
        assertThat(writeCounts.acknowledged()
                        + writeCounts.acknowledgedLate()
                        + writeCounts.refused()
                        + writeCounts.unknown())
                .isEqualTo(writeCounts.attempted())
                .isEqualTo(ops.stream().filter(Operation::mutates).count());
        assertThat(run.evidence().events(Event.WorkloadRemoved.class))
                .singleElement()
                .satisfies(removed -> assertThat(removed.left()).isZero());
    }

    @Test
    void firstStep_beginsAfterEveryClientIsWarm() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);

        Evidence evidence = rehearsal
                .run(new ScriptedSite(3, rehearsal::obey), Rehearsal.leaderKill())
                .evidence();

        Map<Integer, Long> warm = evidence.ops().stream()
                .filter(op -> op.doneNanos() < evidence.stepsBeginNanos()
                        && op.outcome().acknowledged())
                .collect(Collectors.groupingBy(Operation::client, Collectors.counting()));
        // Nine clients send the load of 200 calls per second, and each of three more sends five local reads.
        assertThat(warm).hasSize(12);
        assertThat(warm).allSatisfy((client, calls) -> assertThat(calls).isGreaterThanOrEqualTo(client < 9 ? 56 : 13));
    }

    @Test
    void lostWrites_areReportedWithTheirIds() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        Set<Long> forgotten = ConcurrentHashMap.newKeySet();
        rehearsal.store.forget(op -> op % 10 == 7 && forgotten.add(op));

        Rehearsal.Judged run = rehearsal.run(new ScriptedSite(3, rehearsal::obey), Rehearsal.leaderKill());

        assertThat(forgotten).isNotEmpty();
        assertThat(run.by("lost-writes").verdict()).isEqualTo(VerdictKind.BROKEN);
        assertThat(run.findings().writeCounts().lostOps()).containsExactlyInAnyOrderElementsOf(forgotten);
        assertThat(run.by("lost-writes").witness())
                .anySatisfy(line -> assertThat(line)
                        .contains(forgotten.stream()
                                .sorted()
                                .findFirst()
                                .orElseThrow()
                                .toString()));
        assertThat(run.findings().exit()).isEqualTo(1);
    }

    @Test
    void run_isUndecidedWhenCallsFailedBeforeTheFault() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);
        Drill drill = Rehearsal.leaderKill();
        Consumer<JournalEntry> trouble = entry -> {
            if (entry.event() instanceof Event.StepStarted(String step, String _, String _) && step.equals("1")) {
                rehearsal.store.shut(FakeStore.WhileShut.REFUSED);
            } else if (entry.event() instanceof Event.StepEnded ended
                    && ended.step().equals("1")) {
                rehearsal.store.open();
            }
        };

        Rehearsal.Judged run =
                rehearsal.judge(drill, rehearsal.runner(site, List.of(trouble)).run(rehearsal.request(site, drill)));

        assertThat(run.by("write-gap").verdict()).isEqualTo(VerdictKind.UNDECIDED);
        assertThat(run.by("write-gap").why()).startsWith("Not steady before the fault: ");
        assertThat(run.evidence().events(Event.StepEnded.class).getFirst().doubt())
                .isEqualTo("not steady, although no fault is active");
        assertThat(run.findings().exit()).isEqualTo(2);
    }

    @Test
    void staleReads_areNotLinearizable() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        rehearsal.store.answerStale(op -> op % 5 == 0);

        Rehearsal.Judged run = rehearsal.run(new ScriptedSite(3, rehearsal::obey), Rehearsal.leaderKill());

        assertThat(run.by("linearizable").verdict()).isEqualTo(VerdictKind.BROKEN);
        assertThat(run.by("linearizable").witness()).isNotEmpty();
        assertThat(run.by("lost-writes").verdict()).isEqualTo(VerdictKind.HOLDS);
        assertThat(run.findings().exit()).isEqualTo(1);
    }

    @Test
    void ineffectiveFault_breaksDrill() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(
                3, script -> new Shell.Result(script.startsWith("bit") ? 1 : 0, "m1 still answers", ""));

        Rehearsal.Judged run = rehearsal.run(site, Rehearsal.leaderKill());

        assertThat(run.by("fault-effective").verdict()).isEqualTo(VerdictKind.BROKEN);
        assertThat(run.by("fault-effective").witness()).containsExactly("kill of m1: m1 still answers");
        assertThat(run.findings().exit()).isEqualTo(1);
        assertThat(Ledger.openIn(rehearsal.state().ledger())).isEmpty();
    }

    @Test
    void sparseTraffic_isUndecided() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        LoadSettings sparse = new LoadSettings(3, 2, 4, 0, 0, Rehearsal.USUAL.deadline());

        Rehearsal.Judged run = rehearsal.run(new ScriptedSite(3, rehearsal::obey), Rehearsal.leaderKill(sparse));

        assertThat(run.by("write-gap").verdict()).isEqualTo(VerdictKind.UNDECIDED);
        assertThat(run.by("write-gap").why()).contains("10 are needed");
        assertThat(run.findings().exit()).isEqualTo(2);
    }

    @Test
    void failedRecovery_isReportedAndStaysInLedger() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(
                3,
                script -> script.startsWith("heal") || script.startsWith("clean")
                        ? new Shell.Result(1, "", "no such file")
                        : rehearsal.obey(script));

        Rehearsal.Judged run = rehearsal.run(site, Rehearsal.leaderKill());

        assertThat(run.findings().exit()).isEqualTo(4);
        assertThat(run.findings().unrecovered())
                .singleElement()
                .satisfies(line -> assertThat(line)
                        .contains("kill of m1 on n1", "no such file")
                        .endsWith("heal m1"));
        assertThat(Ledger.openIn(rehearsal.state().ledger()))
                .singleElement()
                .satisfies(intent -> assertThat(intent.recover()).isEqualTo("heal m1"));
        assertThat(run.evidence().events(Event.StepEnded.class))
                .extracting(Event.StepEnded::text)
                .contains("m1 NOT recovered")
                .doesNotContain("m1 recovered");
    }

    @Test
    void storeRefusingWorkload_getsNoFault() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);
        Drill drill = Rehearsal.leaderKill();
        RunRequest request = rehearsal.request(site, drill);
        rehearsal.store.shut(FakeStore.WhileShut.REFUSED);

        assertThatThrownBy(() -> rehearsal.runner(site, List.of()).run(request))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("no member serves");

        assertThat(site.asked()).isEmpty();
        assertThat(Ledger.openIn(rehearsal.state().ledger())).isEmpty();
    }

    @Test
    void failedSubscriber_isDroppedWithoutEffect() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);
        List<JournalEntry> heard = new java.util.ArrayList<>();
        Runner runner = rehearsal.runner(site, List.of(entry -> {
            heard.add(entry);
            if (heard.size() == 3) {
                throw new IllegalStateException("a broken subscriber, as the test wants it");
            }
        }));

        Drill drill = Rehearsal.leaderKill();
        Rehearsal.Judged run = rehearsal.judge(drill, runner.run(rehearsal.request(site, drill)));

        assertThat(heard).hasSize(3);
        assertThat(rehearsal.seen).isEqualTo(run.evidence().journal());
        assertThat(run.findings().exit()).isZero();
    }

    @Test
    void unreadableCopy_leavesMissingWritesUndecided() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(
                3,
                script -> script.startsWith("kept") ? new Shell.Result(1, "", "no container") : rehearsal.obey(script));
        site.keepsCopies();
        rehearsal.store.forget(_ -> true);

        Rehearsal.Judged run = rehearsal.run(site, Rehearsal.leaderKill());

        assertThat(run.by("lost-writes").verdict()).isEqualTo(VerdictKind.UNDECIDED);
        assertThat(run.findings().writeCounts().lost()).isZero();
        assertThat(run.findings().summary()).contains("no container").doesNotContain("were lost");
    }

    @Test
    void unsalvagedCommits_areReportedAsFailure() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);
        site.keepsCopies();
        rehearsal.store.losesCommits("table without a primary key: public.log");

        Rehearsal.Judged run = rehearsal.run(site, Rehearsal.leaderKill());

        assertThat(run.evidence().events(Event.RunFailed.class))
                .hasSize(3)
                .allSatisfy(failed -> assertThat(failed.why()).contains("only in the copy of its data", "public.log"));
        assertThat(run.evidence().events(Event.WorkloadRemoved.class)).hasSize(1);
        assertThat(run.findings().exit()).isNotZero();
    }
}
