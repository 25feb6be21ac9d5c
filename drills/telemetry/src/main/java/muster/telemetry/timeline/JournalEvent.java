package muster.telemetry.timeline;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import muster.engine.application.ApplicationEvent;
import muster.engine.call.Interval;
import muster.engine.check.Quantities;
import muster.engine.drill.Action;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import org.jspecify.annotations.Nullable;

/**
 * Describes an event from a run's journal.
 *
 * @param at the interval in which it happened, since the start of the run
 * @param source the member, node or pod that it concerns; otherwise {@code muster}
 * @param text describes the event
 * @param own true if Muster caused the event, false if it only observed it
 * @param promotes true if it is the start of a promotion
 */
public record JournalEvent(Interval at, String source, String text, boolean own, boolean promotes) {

    private static final String OWN = "muster";

    private JournalEvent(Interval at, String source, String text, boolean own) {
        this(at, source, text, own, false);
    }

    /** Returns the events that are relevant for operators, in the journal's order. Preparatory events are omitted. */
    public static List<JournalEvent> of(Evidence evidence) {
        Reader reader = new Reader();
        return evidence.journal().stream().flatMap(reader::read).toList();
    }

    /** Converts entries. It remembers the member of each fault and action, because later events do not repeat it. */
    private static final class Reader {

        private final Map<Integer, Event.FaultIntended> faults = new HashMap<>();
        private final Map<String, Event.ActionStarted> actions = new HashMap<>();

        Stream<JournalEvent> read(JournalEntry entry) {
            long at = entry.atNanos();
            return switch (entry.event()) {
                case Event.RunStarted began ->
                    one(at, OWN, "run begins: " + began.facts().title());
                case Event.StepStarted step ->
                    one(at, OWN, "step %s (%s): %s".formatted(step.step(), step.name(), step.text()));
                case Event.StepEnded step -> one(at, OWN, "step %s ends%s".formatted(step.step(), after(step.doubt())));
                case Event.FaultIntended fault -> {
                    faults.put(fault.injection(), fault);
                    yield Stream.of();
                }
                case Event.LockTaken _, Event.LockReleased _, Event.FaultDisarmed _, Event.FaultClosed _ -> Stream.of();
                case Event.FaultArmed fault ->
                    one(
                            at,
                            member(fault.injection()),
                            "recovery timer armed on the node: %s".formatted(Quantities.length(fault.within())));
                case Event.FaultInjected fault -> fault(fault.command(), fault.injection(), "injected");
                case Event.FaultVerified fault ->
                    fault(fault.proof(), fault.injection(), "effective: %s".formatted(fault.evidence()));
                case Event.FaultIneffective fault ->
                    fault(at, fault.injection(), "had no effect: %s".formatted(fault.evidence()));
                case Event.FaultEndedEarly fault ->
                    fault(at, fault.injection(), "ended before its recovery: %s".formatted(fault.evidence()));
                case Event.RecoveryStarted fault -> fault(at, fault.injection(), "recovery begins");
                case Event.FaultRecovered fault -> fault(fault.command(), fault.injection(), "recovered");
                case Event.RecoveryVerified fault ->
                    fault(at, fault.injection(), "recovery verified: %s".formatted(fault.evidence()));
                case Event.RecoveryFailed fault ->
                    fault(at, fault.injection(), "NOT recovered: %s".formatted(fault.evidence()));
                case Event.ActionStarted action -> {
                    actions.put(action.step(), action);
                    boolean promotes = action.action().equals(new Action.Promote().id());
                    yield Stream.of(
                            new JournalEvent(now(at), action.member(), action.action() + " begins", true, promotes));
                }
                case Event.ActionCompleted done -> action(done.command(), done.step(), "done");
                case Event.ActionFailed failed -> action(now(at), failed.step(), "failed: %s".formatted(failed.why()));
                case Event.ActionIncomplete left ->
                    action(now(at), left.step(), "stopped half way: %s".formatted(left.what()));
                case Event.RedundancyReached reached ->
                    Stream.of(new JournalEvent(reached.reached(), OWN, "full redundancy: " + reached.text(), false));
                case Event.RedundancyMissed missed -> one(at, OWN, "no full redundancy: " + missed.text());
                case Event.PausesMeasured _, Event.OwnCost _, Event.WorkloadRemoved _, Event.SecondaryRemoved _ ->
                    Stream.of();
                case Event.LoadShed shed ->
                    shed.calls() == 0
                            ? Stream.of()
                            : one(at, OWN, "%s not sent".formatted(Quantities.count(shed.calls(), "call")));
                case Event.ReadBack back -> one(at, OWN, "%s read back".formatted(writes(back.found())));
                case Event.SecondaryReadBack back ->
                    one(at, OWN, "%s read back from %s".formatted(writes(back.found()), back.store()));
                case Event.Salvaged salvaged ->
                    one(
                            at,
                            salvaged.member(),
                            "%s exported that existed only on this server"
                                    .formatted(writes(salvaged.writes().size())));
                case Event.SecondaryStarted began -> one(at, OWN, "%s is observed, too".formatted(began.store()));
                case Event.OfApplications(ApplicationEvent detail) ->
                    detail.lines().stream().flatMap(line -> one(at, OWN, detail.label() + ": " + line));
                case Event.ClusterStateChanged noticed ->
                    Stream.of(new JournalEvent(
                            noticed.between(),
                            noticed.what(),
                            "%s, was %s".formatted(noticed.now(), noticed.before()),
                            false));
                case Event.Interrupted signal -> one(at, OWN, "interrupted by SIG%s".formatted(signal.signal()));
                case Event.RunFailed failed -> one(at, OWN, "run failed: %s".formatted(failed.why()));
                case Event.RunEnded _ -> one(at, OWN, "run ends");
            };
        }

        private Stream<JournalEvent> fault(long at, int injection, String text) {
            return fault(now(at), injection, text);
        }

        private Stream<JournalEvent> fault(Interval at, int injection, String text) {
            Event.@Nullable FaultIntended fault = faults.get(injection);
            String name = fault == null ? "fault" : fault.fault();
            return Stream.of(new JournalEvent(at, member(injection), "%s %s".formatted(name, text), true));
        }

        private Stream<JournalEvent> action(Interval at, String step, String text) {
            Event.ActionStarted action = Objects.requireNonNull(actions.get(step), "an action ended without a start");
            return Stream.of(new JournalEvent(at, action.member(), "%s %s".formatted(action.action(), text), true));
        }

        private String member(int injection) {
            Event.@Nullable FaultIntended fault = faults.get(injection);
            return fault == null ? OWN : fault.member();
        }
    }

    private static Stream<JournalEvent> one(long at, String source, String text) {
        return Stream.of(new JournalEvent(now(at), source, text, true));
    }

    private static Interval now(long at) {
        return new Interval(at, at);
    }

    private static String after(@Nullable String doubt) {
        return doubt == null ? "" : ": " + doubt;
    }

    private static String writes(long count) {
        return Quantities.count(count, "write");
    }
}
