package muster.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import muster.checker.verdict.VerdictKind;
import muster.engine.call.Operation;
import muster.engine.check.DurationLimit;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.WriteGap;
import muster.engine.cluster.Request;
import muster.engine.drill.Drill;
import muster.engine.drill.LoadSettings;
import muster.engine.drill.Runbook;
import muster.engine.drill.Step;
import muster.engine.evidence.Event;
import muster.engine.fault.ScriptedSite;
import muster.engine.json.Json;
import muster.engine.report.Findings;
import muster.engine.workload.Binding;
import muster.engine.workload.Caller;
import muster.engine.workload.ComparedWorkload;
import muster.engine.workload.OpenOperation;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantHistory;
import muster.engine.workload.VariantResult;
import muster.engine.workload.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole runs of a client program on an in-memory store, judged by their files. */
class WorkloadRunnerTest {
    private static final Variant WRONG = Variant.wrong("careless", "no care", List.of("harm"), "harm()");
    private static final Variant RIGHT = Variant.right("careful", "care", "check()");

    @TempDir
    Path folder;

    /** Each variant makes one call in the fault, which counts as an anomaly if it is named {@code harm}. */
    private record Sample(String setUp, String wrongCall, String rightCall) implements ComparedWorkload {
        @Override
        public String kind() {
            return "sample";
        }

        @Override
        public String anomaly() {
            return "harms";
        }

        @Override
        public List<Variant> variants() {
            return List.of(WRONG, RIGHT);
        }

        @Override
        public Optional<String> provocation() {
            return Optional.of("one call is made");
        }

        @Override
        public Map<String, Binding> bindings() {
            return Map.of(
                    "fake",
                    Binding.of(Map.of(
                            "create",
                            "CREATE",
                            "refuse",
                            "refuse",
                            "harm",
                            "HARM",
                            "check",
                            "CHECK",
                            "careful/check",
                            "OWN")));
        }

        @Override
        public void setUp(ProgramContext context) throws InterruptedException {
            context.connect(0, context.leader()).require(setUp);
        }

        @Override
        public void run(ProgramContext context) throws InterruptedException {
            context.waitWhile(() -> context.provocation().isEmpty());
            OpenOperation whole = context.begin(0, "whole");
            context.connect(0, context.leader())
                    .under(whole)
                    .call(context.variant().wrong() ? wrongCall : rightCall, 7, "a \"b\"");
            context.waitWhile(() -> true);
            whole.succeed("done");
        }

        @Override
        public VariantResult judge(VariantHistory history) {
            return history.result()
                    .undecidedIf(history.acknowledged("whole").isEmpty(), "it did not end")
                    .anomaly("harm", history.of("harm").size())
                    .build(history.of("harm").size() + " did harm");
        }
    }

    private static Drill drill(Sample program) {
        Step steady = new Step.Steady(Duration.ofMillis(50));
        return new Drill(
                "sample",
                "A sample",
                "It holds.",
                List.of(),
                "fake",
                new LoadSettings(program, 1, 10, Duration.ofSeconds(1)),
                List.of(steady, new Step.Provoke(Duration.ofMillis(100)), steady),
                List.of(),
                new Runbook("s", "f", "d", "v"));
    }

    private Rehearsal.Judged run(Sample program) throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        return rehearsal.run(new ScriptedSite(3, rehearsal::obey), drill(program));
    }

    @Test
    void run_recordsFunctionValuesAndParent_andTouchesNoNode() throws Exception {
        Rehearsal.Judged run = run(new Sample("create", "harm", "check"));

        VariantHistory right = new VariantHistory(RIGHT, run.evidence());
        Operation call = right.part(right.of("whole").getFirst(), "check").orElseThrow();
        assertThat(call.argument()).isEqualTo("7 a \"b\"");
        assertThat(call.result()).contains("careful OWN [7, a \"b\"]");
        assertThat(run.findings().exit()).isZero();
        assertThat(run.findings().sentence()).isEqualTo("With no care, 1 did harm; with care, 0 did harm.");
        assertThat(run.findings().fault())
                .isEqualTo(run.evidence().provocations().getFirst());
        assertThat(run.events()).contains("WorkloadRemoved").doesNotContain("LockTaken", "FaultIntended", "ReadBack");
        assertThat(Json.read(Findings.class, Json.write(run.findings())).variants())
                .isEqualTo(run.findings().variants());
    }

    @ParameterizedTest
    @CsvSource({
        "check, check, 2, The anomaly did not appear",
        "harm, harm, 1, The cure failed",
        "check, harm, 1, The cure failed"
    })
    void exitCode_followsFromBothVariants(String wrong, String right, int exit, String sentence) throws Exception {
        Findings findings = run(new Sample("create", wrong, right)).findings();

        assertThat(findings.exit()).isEqualTo(exit);
        assertThat(findings.sentence()).startsWith(sentence);
    }

    @ParameterizedTest
    @CsvSource({
        "refuse, harm, call refuse failed at m1: as asked",
        "create, unbound, the client program of sample failed"
    })
    void errorOfTheProgram_failsTheRunAndCleansUp(String setUp, String call, String why) throws Exception {
        Rehearsal.Judged run = run(new Sample(setUp, call, "check"));

        assertThat(run.findings().exit()).isEqualTo(3);
        assertThat(run.evidence().events(Event.RunFailed.class))
                .singleElement()
                .extracting(Event.RunFailed::why)
                .asString()
                .contains(why);
        assertThat(run.by("anomaly-prevented").verdict()).isEqualTo(VerdictKind.UNDECIDED);
        assertThat(run.events()).contains("WorkloadRemoved");
    }

    @Test
    void cancel_endsTheClientsAndNeverHolds() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);
        Drill drill = drill(new Sample("create", "harm", "check"));
        AtomicReference<Runner> runner = new AtomicReference<>();
        runner.set(rehearsal.runner(site, List.of(entry -> {
            if (entry.event() instanceof Event.StepEnded step && step.step().equals("2")) {
                var _ = Objects.requireNonNull(runner.get()).cancel("INT");
            }
        })));

        Rehearsal.Judged run =
                rehearsal.judge(drill, Objects.requireNonNull(runner.get()).run(rehearsal.request(site, drill)));

        assertThat(run.findings().exit()).isEqualTo(130);
        assertThat(run.by("anomaly-prevented").verdict()).isEqualTo(VerdictKind.UNDECIDED);
        assertThat(run.events()).contains("WorkloadRemoved");
    }

    /** Calls one function in an open loop, and calls it a write. */
    private record Probe(String function) implements Workload {
        @Override
        public String kind() {
            return "probe";
        }

        @Override
        public Map<String, Binding> bindings() {
            return Map.of("fake", (_, name, values) -> new Request(name, values));
        }

        @Override
        public List<WorkloadCheck> checks() {
            return List.of();
        }

        @Override
        public Set<String> writes() {
            return Set.of("put");
        }

        @Override
        public boolean spansAllSteps() {
            return true;
        }

        @Override
        public void run(ProgramContext context) {
            Caller caller = context.connect(0, context.members().getLast());
            context.awaitWarmUp();
            context.atRate(
                    context.ratePerSecond(),
                    1,
                    (_, due) -> () -> caller.due(due).call(function));
        }
    }

    @ParameterizedTest
    @CsvSource({"put, true", "get, false"})
    void functions_getTheSchedulerAndTheChecksOfWrites(String function, boolean writes) throws Exception {
        Drill drill = new Drill(
                "probe",
                "A probe",
                "It holds.",
                List.of(),
                "fake",
                new LoadSettings(new Probe(function), 1, 100, Duration.ofSeconds(1)),
                List.of(new Step.Steady(Duration.ofSeconds(1))),
                List.of(new WriteGap(new DurationLimit.Fixed(Duration.ofMinutes(1)))),
                new Runbook("s", "f", "d", "v"));
        Rehearsal rehearsal = new Rehearsal(folder);

        Rehearsal.Judged run = rehearsal.run(new ScriptedSite(3, rehearsal::obey), drill);

        List<Operation> calls = run.evidence().ops();
        assertThat(calls)
                .isNotEmpty()
                .allMatch(call -> call.kind() == Operation.Kind.FUNCTION && call.dueNanos() < call.sentNanos())
                .allMatch(call -> (call.dueNanos() - calls.getFirst().dueNanos()) % 10_000_000 == 0);
        assertThat(run.findings().verdicts().getFirst().measured().equals("not measured"))
                .isNotEqualTo(writes);
    }
}
