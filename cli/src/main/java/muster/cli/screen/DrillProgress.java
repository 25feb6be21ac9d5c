package muster.cli.screen;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import muster.engine.application.ApplicationEvent;
import muster.engine.evidence.Event;
import muster.engine.evidence.JournalEntry;
import muster.engine.member.StatusSample;
import muster.engine.member.Terminology;
import muster.engine.run.monitor.LiveStats;
import org.jspecify.annotations.Nullable;

/** Shows the progress of a run: one line for each complete step, and on a terminal a live line for the current step. */
public final class DrillProgress implements Consumer<JournalEntry> {

    private final LiveLine line;
    private final Style style;

    private record RunningStep(String name, long atNanos) {}

    /** The steps that have started but not ended, the innermost last. */
    private final Map<String, RunningStep> began = new LinkedHashMap<>();

    private final Map<Integer, String> affected = new HashMap<>();
    private final Map<Integer, Long> recoveryDeadlines = new HashMap<>();
    private Terminology terms = Terminology.of("");
    private @Nullable LiveStats liveStats;

    /**
     * @param line prints the progress
     * @param style the style of the text
     */
    public DrillProgress(LiveLine line, Style style) {
        this.line = line;
        this.style = style;
    }

    /** Called when the run starts to send load. */
    public synchronized void follow(LiveStats running) {
        liveStats = running;
    }

    @Override
    public synchronized void accept(JournalEntry entry) {
        switch (entry.event()) {
            case Event.RunStarted beginning ->
                terms = Terminology.of(beginning.facts().store());
            case Event.StepStarted step -> begin(step, entry.atNanos());
            case Event.StepEnded step -> end(step, entry.atNanos());
            case Event.FaultIntended fault -> affected.put(fault.injection(), fault.fault() + " " + fault.member());
            case Event.LockTaken lock -> {}
            case Event.LockReleased lock -> {}
            case Event.FaultArmed fault ->
                recoveryDeadlines.put(
                        fault.injection(), entry.atNanos() + fault.within().toNanos());
            case Event.FaultInjected fault -> {}
            case Event.FaultVerified fault -> done(name(fault.injection()), null, fault.evidence());
            case Event.FaultIneffective fault ->
                printProblem(name(fault.injection()), "NOT EFFECTIVE: " + fault.evidence());
            case Event.FaultEndedEarly fault ->
                printProblem(name(fault.injection()), "ENDED EARLY: " + fault.evidence());
            case Event.RecoveryStarted fault -> line.set(() -> "  … heal         " + name(fault.injection()));
            case Event.FaultRecovered fault -> {}
            case Event.RecoveryVerified fault -> done("heal", null, fault.evidence());
            case Event.FaultDisarmed fault -> recoveryDeadlines.remove(fault.injection());
            case Event.FaultClosed fault -> {}
            case Event.RecoveryFailed fault -> printProblem("heal", "NOT RECOVERED: " + fault.evidence());
            case Event.ActionStarted action -> {}
            case Event.ActionCompleted action -> {}
            case Event.ActionFailed action -> printProblem("act", "FAILED: " + action.why());
            case Event.ActionIncomplete action ->
                printProblem("act", "INCOMPLETE: %s: %s".formatted(action.what(), action.remedy()));
            case Event.RedundancyReached reached -> reached(reached);
            case Event.RedundancyMissed missed -> printProblem("redundancy", missed.text());
            case Event.PausesMeasured _, Event.OwnCost _ -> {}
            case Event.LoadShed shed ->
                printProblem("load", "%d calls were not sent: too many in flight".formatted(shed.calls()));
            case Event.ReadBack back -> done("read back", null, "%d writes found".formatted(back.found()));
            case Event.Salvaged salvaged ->
                done(
                        "salvaged",
                        null,
                        "%d writes that existed only on %s"
                                .formatted(salvaged.writes().size(), salvaged.member()));
            case Event.WorkloadRemoved removed -> removed(removed);
            case Event.SecondaryStarted began ->
                done("beside", null, "also measuring %s %s".formatted(began.store(), began.version()));
            case Event.SecondaryReadBack back ->
                done("read back", null, "%d writes found in %s".formatted(back.found(), back.store()));
            case Event.SecondaryRemoved removed -> removed(new Event.WorkloadRemoved(removed.keys(), removed.left()));
            case Event.ClusterStateChanged seen ->
                done("seen", null, "%s: %s, was %s".formatted(seen.what(), seen.now(), seen.before()));
            case Event.OfApplications(ApplicationEvent detail) ->
                detail.lines()
                        .forEach(
                                detail.problem()
                                        ? text -> printProblem(detail.label(), text)
                                        : text -> done(detail.label(), null, text));
            case Event.Interrupted signal ->
                printProblem("interrupted", "by %s; all open faults were reverted".formatted(signal.signal()));
            case Event.RunFailed failed -> printProblem("failed", failed.why());
            case Event.RunEnded ended -> line.set(null);
        }
    }

    /** Describes when the last node will have reverted its faults without Muster; empty if no faults are open. */
    public synchronized String recoversWithin() {
        LiveStats running = liveStats;
        if (recoveryDeadlines.isEmpty() || running == null) {
            return "";
        }
        long left = Collections.max(recoveryDeadlines.values()) - running.nowNanos();
        return "; the nodes recover on their own within %d s".formatted(Math.max(0, left / 1_000_000_000 + 1));
    }

    private void begin(Event.StepStarted step, long atNanos) {
        began.put(step.step(), new RunningStep(step.name(), atNanos));
        resume();
    }

    private void end(Event.StepEnded step, long atNanos) {
        RunningStep open = began.remove(step.step());
        // The faults of an inject step, and the result of an await step, have their own lines.
        if (open == null || open.name().equals("inject") || open.name().equals("await")) {
            return;
        }
        if (step.doubt() != null) {
            printProblem(open.name(), "%s: %s".formatted(step.doubt(), step.text()));
        } else if (step.failedCalls() != null && step.failedCalls() > 0) {
            line.println(
                    row("!", open.name(), atNanos - open.atNanos(), step.text()).replaceFirst("!", style.warning("!")));
            resume();
        } else {
            done(open.name(), atNanos - open.atNanos(), step.text());
        }
    }

    private void reached(Event.RedundancyReached reached) {
        long since = began.values().stream()
                .filter(open -> open.name().equals("await"))
                .mapToLong(RunningStep::atNanos)
                .max()
                .orElse(reached.reached().fromNanos());
        done("redundancy", reached.reached().toNanos() - since, reached.text());
    }

    private void removed(Event.WorkloadRemoved removed) {
        if (removed.left() == 0) {
            done("clean up", null, "%d keys deleted, none left".formatted(removed.keys()));
            return;
        }
        printProblem("clean up", "%d keys of the workload are left".formatted(removed.left()));
    }

    private String name(int injection) {
        return affected.getOrDefault(injection, "fault");
    }

    private void done(String what, @Nullable Long nanos, String text) {
        line.println(row("✓", what, nanos, text).replaceFirst("✓", style.good("✓")));
        resume();
    }

    private void printProblem(String what, String text) {
        line.println(row("✗", what, null, text).replaceFirst("✗", style.bad("✗")));
        resume();
    }

    /** Shows the innermost step in progress on the live line again. */
    private void resume() {
        line.set(began.isEmpty() ? null : live(List.copyOf(began.values()).getLast()));
    }

    /** Returns the line for work that has begun, and takes a while. */
    public static String working(String what, String text) {
        return row("…", what, null, text);
    }

    private static String row(String mark, String what, @Nullable Long nanos, String text) {
        String took = nanos == null ? "" : "%.1f s".formatted(nanos / 1e9);
        return Paragraph.labelled("  %s %-11s %7s ".formatted(mark, what, took), 25, text);
    }

    private @Nullable Supplier<String> live(RunningStep step) {
        LiveStats running = liveStats;
        if (running == null) {
            return null;
        }
        return () -> "  … %-11s %5.1f s  %s  %s"
                .formatted(
                        step.name(), (running.nowNanos() - step.atNanos()) / 1e9, roles(running), lastWrite(running));
    }

    private String roles(LiveStats running) {
        return running.view().statusSamples().stream()
                .map(sample -> sample.member() + " " + role(sample))
                .collect(Collectors.joining(", "));
    }

    private String role(StatusSample sample) {
        return switch (sample.response()) {
            case StatusSample.MemberState state ->
                state.role() == StatusSample.Role.LEADER
                        ? terms.leader().toUpperCase(Locale.ROOT)
                        : terms.role(state.role());
            case StatusSample.ConnectionRefused closed -> "dead";
            case StatusSample.TimedOut timedOut -> "silent";
            case StatusSample.InvalidResponse invalid -> "invalid answer";
        };
    }

    private static String lastWrite(LiveStats running) {
        long since = running.sinceLastWriteNanos();
        return since < 0 ? "" : "last write %.1f s ago".formatted(since / 1e9);
    }
}
