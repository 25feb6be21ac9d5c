package muster.engine.run;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import muster.checker.verdict.VerdictKind;
import muster.engine.cluster.ClusterStateSource;
import muster.engine.cluster.FakeStore;
import muster.engine.cluster.SecondaryStore;
import muster.engine.cluster.Shell;
import muster.engine.drill.Drill;
import muster.engine.error.ClusterException;
import muster.engine.error.EngineError;
import muster.engine.fault.ScriptedSite;
import muster.engine.member.Timers;
import muster.engine.report.Findings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other stores on the nodes of the faulted store. Each is measured and judged separately, with the same clock. */
class SecondaryWorkloadTest {

    private static final Timers TIMERS = new Timers(Duration.ofMillis(100), Duration.ofMillis(1_000));

    @TempDir
    Path folder;

    private final FakeStore secondary = new FakeStore("etcd", 3);
    private final AtomicBoolean ready = new AtomicBoolean(true);

    @Test
    void secondaryStore_isMeasuredSeparatelyOnSharedTimeline() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        Rehearsal.Judged run = run(rehearsal, script -> {
            if (script.startsWith("inject")) {
                secondary.kill("m1");
                secondary.lead(null);
                secondary.shut(FakeStore.WhileShut.HANGS);
                ready.set(false);
                // Muster subtracts its own delays, so a short outage can pass for jitter on a busy machine.
                CompletableFuture.delayedExecutor(2_500, TimeUnit.MILLISECONDS).execute(() -> {
                    secondary.lead("m3");
                    secondary.open();
                });
            } else if (script.startsWith("heal")) {
                secondary.start("m1");
            }
            return rehearsal.obey(script);
        });

        Findings.SecondaryFindings etcd = only(run.findings().secondary());
        assertThat(etcd.writes().mostNanos()).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(2_450));
        assertThat(etcd.shares()).isEqualTo("m1, which was the leader");
        assertThat(etcd.writeCounts().lost()).isZero();
        assertThat(etcd.writeCounts().acknowledged()).isPositive();
        assertThat(etcd.each()).extracting(Findings.Gap::of).containsExactly("m1", "m2", "m3");
        assertThat(etcd.elections().leaders().getLast().leader()).isEqualTo("m3");
        assertThat(run.by("secondary-lost-writes").verdict()).isEqualTo(VerdictKind.HOLDS);
        assertThat(run.findings().timeline())
                .isSortedAccordingTo((one, other) ->
                        Long.compare(one.at().toNanos(), other.at().toNanos()))
                .extracting(moment -> "%s: %s".formatted(moment.of(), moment.text()))
                .contains("node n1: NotReady, was Ready", "etcd: write outage ends")
                .anyMatch(line -> line.startsWith("etcd: first seen: m3 leads in term"));
        assertThat(rehearsal.state().workloads()).isEmptyDirectory();
        assertThat(run.evidence().ops()).as("the run's own calls are its own").hasSizeGreaterThan(50);
    }

    @Test
    void lostWriteOfSecondaryStore_breaksDrill() throws Exception {
        // Reads have ids too, so a fixed id is not always that of a write.
        AtomicLong forgotten = new AtomicLong(-1);
        secondary.forget(op -> forgotten.compareAndSet(-1, op));
        Rehearsal rehearsal = new Rehearsal(folder);

        Rehearsal.Judged run = run(rehearsal, rehearsal::obey);

        assertThat(run.by("secondary-lost-writes").verdict()).isEqualTo(VerdictKind.BROKEN);
        assertThat(run.by("secondary-lost-writes").witness())
                .anyMatch(line -> line.startsWith("etcd: write %d ".formatted(forgotten.get())));
        assertThat(run.findings().writeCounts().lost()).isZero();
        assertThat(run.findings().exit()).isEqualTo(1);
    }

    @Test
    void degradedSecondaryStore_preventsInjection() throws Exception {
        secondary.kill("m2");
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);

        assertThatThrownBy(() -> run(rehearsal, site))
                .isInstanceOf(ClusterException.class)
                .satisfies(error(EngineError.SECONDARY_STORE_FAILED).with("store", "etcd"));
        assertThat(site.asked()).isEmpty();
    }

    private Rehearsal.Judged run(Rehearsal rehearsal, Function<String, Shell.Result> scripts) throws Exception {
        return run(rehearsal, new ScriptedSite(3, scripts));
    }

    private Rehearsal.Judged run(Rehearsal rehearsal, ScriptedSite site) throws Exception {
        Drill usual = Rehearsal.leaderKill(Rehearsal.USUAL, Duration.ofSeconds(3));
        Drill drill = new Drill(
                usual.name(),
                usual.title(),
                usual.believes(),
                usual.teaches(),
                usual.store(),
                usual.load(),
                usual.timeline(),
                usual.expect(),
                usual.runbook(),
                List.of("etcd"),
                usual.decision(),
                usual.needs());
        ClusterStateSource nodes = deadline -> {
            Map<String, String> seen = new LinkedHashMap<>();
            seen.put("node n1", ready.get() ? "Ready" : "NotReady");
            return seen;
        };
        RunContext ground = new RunContext(
                site, rehearsal.store, List.of(new SecondaryStore(secondary, secondary.members(), TIMERS)), nodes);
        Runner runner = new Runner(ground, rehearsal.state(), List.of(), liveStats -> {});
        return rehearsal.judge(drill, runner.run(rehearsal.request(site, drill)));
    }

    private static Findings.SecondaryFindings only(List<Findings.SecondaryFindings> all) {
        assertThat(all).hasSize(1);
        return all.getFirst();
    }
}
