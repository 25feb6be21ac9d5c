package muster.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import muster.checker.verdict.VerdictKind;
import muster.engine.call.Operation;
import muster.engine.check.BankInvariant;
import muster.engine.check.Check;
import muster.engine.check.ElementsPersist;
import muster.engine.check.LostWrites;
import muster.engine.check.SessionGuarantees;
import muster.engine.check.StalenessBound;
import muster.engine.drill.Drill;
import muster.engine.drill.LoadSettings;
import muster.engine.drill.Observation;
import muster.engine.drill.Runbook;
import muster.engine.drill.Step;
import muster.engine.fault.ScriptedSite;
import muster.engine.report.MeasuredThroughput;
import muster.engine.workload.BankWorkload;
import muster.engine.workload.CallMix;
import muster.engine.workload.InsertWorkload;
import muster.engine.workload.RegisterWorkload;
import muster.engine.workload.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Complete runs with each kind of workload, on a correct store and on a faulty one. */
class WorkloadKindsTest {

    private static final Duration DEADLINE = Duration.ofMillis(500);

    @TempDir
    Path folder;

    private static Drill drill(Function<CallMix, Workload> kind, List<Check> expect) {
        return new Drill(
                "quiet",
                "Nothing happens",
                "All is well.",
                List.of("quorum"),
                "fake",
                new LoadSettings(kind.apply(new CallMix(4, 30, 30, 0)), 6, 300, DEADLINE),
                List.of(new Step.Steady(Duration.ofMillis(1_500))),
                expect,
                new Runbook("s", "f", "d", "v"));
    }

    private Rehearsal.Judged run(Rehearsal rehearsal, Drill drill) throws Exception {
        return rehearsal.run(new ScriptedSite(3, rehearsal::obey), drill);
    }

    @Test
    void registerWorkload_includesLocalReads() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);

        Rehearsal.Judged run = run(
                rehearsal,
                drill(
                        RegisterWorkload::new,
                        List.of(new SessionGuarantees(), new StalenessBound(Duration.ofMillis(100)))));

        assertThat(run.by("session-guarantees").verdict())
                .as(run.by("session-guarantees").why())
                .isEqualTo(VerdictKind.HOLDS);
        assertThat(run.by("staleness").verdict()).isEqualTo(VerdictKind.HOLDS);
        assertThat(run.evidence().ops())
                .as("clients that write read locally as well")
                .anyMatch(op -> op.kind() == Operation.Kind.LOCAL_READ && op.client() < 6)
                .anyMatch(op -> op.kind() == Operation.Kind.WRITE);
    }

    @Test
    void staleReads_breakSessionGuarantees() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        rehearsal.store.answerStale(op -> op % 3 == 0);

        Rehearsal.Judged run = run(
                rehearsal,
                drill(
                        RegisterWorkload::new,
                        List.of(new SessionGuarantees(), new StalenessBound(Duration.ofMillis(1)))));

        assertThat(run.by("session-guarantees").verdict()).isEqualTo(VerdictKind.BROKEN);
        assertThat(run.by("session-guarantees").witness()).hasSizeBetween(2, 4);
        assertThat(run.by("session-guarantees").counts()).isNotNull();
        assertThat(run.by("staleness").verdict()).isEqualTo(VerdictKind.BROKEN);
    }

    @Test
    void insertWorkload_detectsLostElement() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        Drill drill = drill(InsertWorkload::new, List.of(new ElementsPersist(), new LostWrites(0)));
        assertThat(run(rehearsal, drill).findings().exit()).isZero();

        AtomicLong forgotten = new AtomicLong(-1);
        Rehearsal liar = new Rehearsal(folder.resolve("again"));
        liar.store.forget(op -> op > 100 && forgotten.compareAndSet(-1, op));
        Rehearsal.Judged run = run(liar, drill);
        assertThat(run.by("elements-stay").verdict()).isEqualTo(VerdictKind.BROKEN);
        assertThat(String.join("\n", run.by("elements-stay").witness())).contains("e%d".formatted(forgotten.get()));
        assertThat(run.findings().writeCounts().missing())
                .singleElement()
                .satisfies(missing -> assertThat(missing.op()).isEqualTo(forgotten.get()));
    }

    @Test
    void bankWorkload_detectsHalfAppliedTransfer() throws Exception {
        Drill drill = drill(BankWorkload::new, List.of(new BankInvariant(), new LostWrites(0)));
        assertThat(run(new Rehearsal(folder), drill).findings().exit()).isZero();

        AtomicLong halved = new AtomicLong(-1);
        Rehearsal liar = new Rehearsal(folder.resolve("again"));
        liar.store.halve(op -> op > 100 && halved.compareAndSet(-1, op));
        Rehearsal.Judged run = run(liar, drill);
        assertThat(run.by("bank").verdict()).isEqualTo(VerdictKind.BROKEN);
        assertThat(run.by("bank").why()).contains("transfer %d of client".formatted(halved.get()));
        assertThat(run.by("lost-writes").verdict()).isEqualTo(VerdictKind.HOLDS);
    }

    @Test
    void closedLoop_countsTheWritesAfterTheWarmUp() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        rehearsal.store.answerAfter(Duration.ofMillis(40));

        Rehearsal.Judged run = run(rehearsal, Observation.THROUGHPUT.drill(Duration.ofSeconds(1), "fake", List.of()));

        MeasuredThroughput throughput = Objects.requireNonNull(run.findings().throughput());
        // By Little's law, 32 clients that wait 40 ms each cannot exceed this. The warm-up has 79 writes per client.
        assertThat(throughput.perSecond()).isBetween(1L, 800L);
        assertThat(throughput.writes())
                .isLessThanOrEqualTo(run.findings().writeCounts().acknowledged() - 32 * 79);
        assertThat(run.findings().sentence())
                .endsWith("Throughput: at least %d writes per second, with 32 clients."
                        .formatted(throughput.perSecond()));
        assertThat(run.findings().writeCounts().lost()).isZero();
    }

    @Test
    void closedLoop_endsAtItsCallLimitWithoutAnOutage() throws Exception {
        Rehearsal.Judged run =
                run(new Rehearsal(folder), Observation.THROUGHPUT.drill(Duration.ofSeconds(4), "fake", List.of()));

        assertThat(run.findings().writeCounts().acknowledged()).isLessThanOrEqualTo(25_000 + 32);
        assertThat(run.findings().sentence()).doesNotContain("Writes stopped");
        assertThat(run.findings().exit()).isZero();
    }
}
