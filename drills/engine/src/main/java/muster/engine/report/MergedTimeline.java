package muster.engine.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.Gap;
import muster.engine.check.LeaderTerms;
import muster.engine.check.Quantities;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import muster.engine.history.OperationList;
import muster.engine.member.StoreKind;
import muster.engine.member.Terminology;
import org.jspecify.annotations.Nullable;

/**
 * Merges the events of all stores of a run that share nodes into one timeline with one clock. The time of each event is the interval in
 * which it was observed.
 */
final class MergedTimeline {

    private final Evidence evidence;
    private final long zeroNanos;
    private final List<Findings.TimelineEntry> moments = new ArrayList<>();

    private MergedTimeline(Evidence evidence, long zeroNanos) {
        this.evidence = evidence;
        this.zeroNanos = zeroNanos;
    }

    /** Returns the timeline; empty without secondary stores. */
    static List<Findings.TimelineEntry> of(Evidence evidence, long zeroNanos) {
        if (evidence.secondary().isEmpty()) {
            return List.of();
        }
        MergedTimeline merged = new MergedTimeline(evidence, zeroNanos);
        merged.faults();
        merged.journal();
        merged.store(evidence);
        evidence.secondary().forEach(merged::store);
        merged.moments.sort(Comparator.comparingLong(moment -> moment.at().toNanos()));
        return List.copyOf(merged.moments);
    }

    private void faults() {
        List<Event.FaultIntended> intended = evidence.events(Event.FaultIntended.class);
        for (Evidence.FaultRecord fault : evidence.faults()) {
            String node = intended.stream()
                    .filter(event -> event.injection() == fault.injection())
                    .map(Event.FaultIntended::node)
                    .findFirst()
                    .orElse("");
            if (fault.injected() != null) {
                at(
                        fault.injected().fromNanos(),
                        node,
                        "%s begins, with %s on it".formatted(fault.fault(), fault.member()));
                addLastWrite(fault, Objects.requireNonNull(fault.injected()));
            }
            if (fault.recovered() != null) {
                at(fault.recovered().fromNanos(), node, "%s is being reverted".formatted(fault.fault()));
                add(fault.recovered(), node, "%s is reverted".formatted(fault.fault()));
            }
        }
    }

    /** Adds the last write that a member with a fault acknowledged before its recovery. */
    private void addLastWrite(Evidence.FaultRecord fault, Interval injected) {
        long recoveredNanos =
                fault.recovered() == null ? Long.MAX_VALUE : fault.recovered().fromNanos();
        OperationList calls = evidence.calls();
        OperationList held = calls.where(index -> calls.mutates(index)
                && calls.sentNanos(index) >= injected.toNanos()
                && calls.returnNanos(index) < recoveredNanos);
        OperationList unsorted = held.where(index -> fault.member().equals(respondingMember(held.get(index))));
        OperationList acknowledgedWrites = unsorted.sorted(unsorted::returnNanos);
        if (!acknowledgedWrites.isEmpty()) {
            add(
                    new Interval(
                            acknowledgedWrites.getLast().sentNanos(),
                            acknowledgedWrites.getLast().returnNanos()),
                    fault.member(),
                    "the last of %s that it acknowledged while %s was active"
                            .formatted(Quantities.count(acknowledgedWrites.size(), "write"), fault.fault()));
        }
    }

    /**
     * Returns the member that acknowledged a call; null if none did. It may differ from the endpoint, because a client may have switched to
     * another member.
     */
    private static @Nullable String respondingMember(Operation op) {
        return switch (op.settled()) {
            case Outcome.Acked acked -> acked.stamp().member();
            case Outcome.AckedLocally acked -> acked.stamp().member();
            case Outcome.Refused _, Outcome.Unknown _ -> null;
        };
    }

    private void journal() {
        Map<String, Event.ActionStarted> startedActions = new HashMap<>();
        for (JournalEntry entry : evidence.journal()) {
            Interval now = new Interval(entry.atNanos(), entry.atNanos());
            switch (entry.event()) {
                case Event.ActionStarted action -> {
                    startedActions.put(action.step(), action);
                    add(now, action.member(), "%s ordered".formatted(action.action()));
                }
                case Event.ActionCompleted done -> {
                    Event.ActionStarted action = Objects.requireNonNull(startedActions.get(done.step()));
                    add(done.command(), action.member(), "%s done".formatted(action.action()));
                }
                case Event.ClusterStateChanged seen ->
                    add(seen.between(), seen.what(), "%s, was %s".formatted(seen.now(), seen.before()));
                case Event.RedundancyReached reached ->
                    add(reached.reached(), evidence.facts().store(), reached.text());
                case Event.RedundancyMissed missed ->
                    add(now, evidence.facts().store(), "no full redundancy: " + missed.text());
                case Event other -> {}
            }
        }
    }

    private void store(Evidence of) {
        String store = of.facts().store();
        Outage outage = Outage.of(of.sinceInjection());
        if (outage.noticeable()) {
            Gap gap = outage.gap().orElseThrow();
            long from = gap.window().fromNanos();
            at(
                    from,
                    store,
                    "write outage begins: no member acknowledges a write for %s"
                            .formatted(Figure.between(
                                            Figure.Unit.NANOSECONDS,
                                            gap.leastNanos(),
                                            gap.open() ? null : gap.mostNanos())
                                    .bounds()));
            if (!gap.open()) {
                add(gap.ended(), store, "write outage ends");
            }
        }
        if (ledByDatastore(of)) {
            return;
        }
        Terminology terms = Terminology.of(store);
        LeaderTerms.of(of).terms().stream()
                .skip(1)
                .forEach(term ->
                        at(term.fromNanos(), store, "first seen: " + terms.leaderTerm(term.leader(), term.term())));
    }

    /**
     * True for an API server in a run that also observes etcd. Its leader changes are those of its etcd, which the timeline already has.
     */
    private boolean ledByDatastore(Evidence of) {
        return of.facts().kind() != StoreKind.DATASTORE
                && evidence.secondary().contains(of)
                && evidence.secondary().stream().anyMatch(other -> other.facts().kind() == StoreKind.DATASTORE);
    }

    private void at(long nanos, String of, String text) {
        add(new Interval(nanos, nanos), of, text);
    }

    private void add(Interval at, String of, String text) {
        moments.add(new Findings.TimelineEntry(
                new Interval(at.fromNanos() - zeroNanos, at.toNanos() - zeroNanos), of, text));
    }
}
