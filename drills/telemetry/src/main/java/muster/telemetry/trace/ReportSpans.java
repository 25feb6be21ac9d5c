package muster.telemetry.trace;

import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import muster.engine.call.Interval;
import muster.engine.check.LeaderTerm;
import muster.engine.check.LeaderTerms;
import muster.engine.check.Quantities;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.ServerLog;
import muster.engine.member.Terminology;
import muster.engine.report.Findings;
import muster.engine.report.Report;
import muster.telemetry.timeline.EventTimeline;
import muster.telemetry.timeline.JournalEvent;
import muster.telemetry.timeline.OutageInterval;
import muster.telemetry.timeline.RunTimeline;
import org.jspecify.annotations.Nullable;

/** Creates the spans for one report. */
final class ReportSpans {

    /** The maximum number of calls in the trace. Trace viewers cannot display many more. */
    private static final int CALLS = 1_000;

    private static final int CALLS_OF_SECONDARY_STORE = 200;

    private final Evidence evidence;
    private final Findings findings;
    private final SpanRecorder recorder;
    private final SpanContext drill;

    ReportSpans(Report report) {
        evidence = report.evidence();
        findings = report.findings();
        recorder = new SpanRecorder(evidence);
        drill = drill();
    }

    List<SpanData> spans(List<ServerLog> logs) {
        phases();
        steps();
        faults();
        store(evidence, CALLS);
        evidence.secondary().forEach(secondary -> store(secondary, CALLS_OF_SECONDARY_STORE));
        logs(logs);
        return recorder.spans();
    }

    /** Adds a span for each server's log, with its entries as events. */
    private void logs(List<ServerLog> logs) {
        if (logs.isEmpty()) {
            return;
        }
        Map<String, SpanDraft> members = new TreeMap<>();
        for (EventTimeline.Item event : RunTimeline.of(evidence, logs).events()) {
            if (event.source() != EventTimeline.Source.LOG || event.clockOffset() == null) {
                continue;
            }
            String member = event.member();
            SpanDraft draft = members.computeIfAbsent(
                    member,
                    _ -> new SpanDraft("log " + member, "log of " + member, span(0, findings.endNanos()))
                            .under(drill)
                            .with("muster.member", member));
            draft.moment(Math.max(0, event.at().fromNanos()), event.text());
        }
        members.values().forEach(recorder::record);
    }

    private SpanContext drill() {
        SpanDraft draft = new SpanDraft("drill", "drill " + evidence.facts().drill(), span(0, findings.endNanos()))
                .with("muster.run", evidence.facts().run())
                .with("muster.drill", evidence.facts().drill())
                .with("muster.site", evidence.facts().site())
                .with("muster.store", evidence.facts().store())
                .with("muster.store.version", evidence.facts().storeVersion())
                .with("muster.exit", findings.exit())
                .with("muster.finding", findings.summary());
        JournalEvent.of(evidence)
                .forEach(event -> draft.moment(event.at().toNanos(), "%s: %s".formatted(event.source(), event.text())));
        if (findings.exit() != 0) {
            draft.failed(findings.summary());
        }
        return recorder.record(draft);
    }

    /** Adds the spans before, during and after the fault. The span of the fault has the phases of the failover as events. */
    private void phases() {
        Interval fault = findings.fault();
        if (fault == null) {
            return;
        }
        recorder.record(new SpanDraft("phase before", "phase before fault", span(0, fault.fromNanos())).under(drill));
        SpanDraft during = new SpanDraft("phase fault", "phase fault", fault).under(drill);
        for (Findings.Phase phase : findings.phases()) {
            Interval at = phase.at();
            if (at != null) {
                during.moment(findings.zeroNanos() + at.toNanos(), "%s: %s".formatted(phase.name(), phase.text()));
            }
        }
        recorder.record(during);
        recorder.record(new SpanDraft("phase after", "phase after fault", span(fault.toNanos(), findings.endNanos()))
                .under(drill));
    }

    private void steps() {
        Map<String, JournalEntry> ends = new HashMap<>();
        for (JournalEntry entry : evidence.journal()) {
            switch (entry.event()) {
                case Event.StepEnded step -> ends.put("step " + step.step(), entry);
                case Event.ActionCompleted action -> ends.put("action " + action.step(), entry);
                case Event.ActionFailed action -> ends.put("action " + action.step(), entry);
                case Event.ActionIncomplete action -> ends.put("action " + action.step(), entry);
                case Event _ -> {}
            }
        }
        Map<String, SpanContext> steps = new HashMap<>();
        for (JournalEntry entry : evidence.journal()) {
            switch (entry.event()) {
                case Event.StepStarted step -> {
                    String key = "step " + step.step();
                    SpanDraft draft = spanBetween(entry, ends.get(key), key, "%s: %s".formatted(key, step.name()))
                            .under(steps.getOrDefault(outer(step.step()), drill))
                            .with("muster.step", step.text());
                    steps.put(step.step(), recorder.record(draft));
                }
                case Event.ActionStarted action -> {
                    String key = "action " + action.step();
                    recorder.record(spanBetween(
                                    entry,
                                    ends.get(key),
                                    key,
                                    "action %s %s".formatted(action.action(), action.member()))
                            .under(steps.getOrDefault(action.step(), drill))
                            .with("muster.member", action.member()));
                }
                case Event _ -> {}
            }
        }
    }

    private SpanDraft spanBetween(JournalEntry began, @Nullable JournalEntry ended, String key, String name) {
        long end = ended == null ? findings.endNanos() : ended.atNanos();
        SpanDraft draft = new SpanDraft(key, name, span(began.atNanos(), end));
        return switch (ended == null ? null : ended.event()) {
            case null -> draft.failed("the run did not finish");
            case Event.StepEnded(String _, String _, String doubt, Long _, String _)
            when doubt != null -> draft.failed(doubt);
            case Event.ActionFailed failed -> draft.failed(failed.why());
            case Event.ActionIncomplete left -> draft.failed(left.what());
            case Event _ -> draft;
        };
    }

    private static String outer(String step) {
        int dot = step.lastIndexOf('.');
        return dot < 0 ? "" : step.substring(0, dot);
    }

    private void faults() {
        for (Evidence.FaultRecord fault : evidence.faults()) {
            Interval injected = fault.injected();
            if (injected == null) {
                continue;
            }
            Interval recovered = fault.recovered();
            String key = "fault " + fault.injection();
            String name = "%s %s".formatted(fault.fault(), fault.member());
            long end = recovered == null ? findings.endNanos() : recovered.toNanos();
            SpanDraft draft = new SpanDraft(key, "fault " + name, span(injected.fromNanos(), end))
                    .under(drill)
                    .with("muster.fault", fault.fault())
                    .with("muster.member", fault.member());
            if (!fault.recoveryVerified()) {
                draft.failed("recovery was not verified");
            }
            SpanContext root = recorder.record(draft);
            part(root, key + " inject", "inject " + name, injected);
            part(root, key + " verify", "verify injected " + name, fault.verified());
            part(root, key + " recover", "recover " + name, recovered);
        }
    }

    private void part(SpanContext root, String key, String name, @Nullable Interval at) {
        if (at != null) {
            recorder.record(new SpanDraft(key, name, at).under(root));
        }
    }

    private void store(Evidence of, int calls) {
        String store = of.facts().store();
        for (OutageInterval outage : OutageInterval.of(of)) {
            Interval at = outage.at();
            SpanDraft draft = new SpanDraft(
                            "outage %s %d".formatted(store, at.fromNanos()),
                            "outage %s: no acknowledged write for %s"
                                    .formatted(store, Quantities.length(at.widthNanos())),
                            at)
                    .under(drill)
                    .with("muster.store", store)
                    .with("muster.writes.attempted", outage.attempts());
            recorder.record(draft.failed(outage.over() ? "no write was acknowledged" : "ongoing when the load ended"));
        }
        leaders(of, store);
        new CallSpans(recorder, findings.endNanos()).record(of, calls, drill);
    }

    /**
     * Adds a span for each change of leader, from the last time at which the old leader reported its role until a member first reported the
     * new leader.
     */
    private void leaders(Evidence of, String store) {
        Terminology terminology = Terminology.of(store);
        List<LeaderTerm> terms = LeaderTerms.of(of).terms();
        for (int i = 1; i < terms.size(); i++) {
            LeaderTerm next = terms.get(i);
            long from = Math.min(terms.get(i - 1).toNanos(), next.fromNanos());
            recorder.record(new SpanDraft(
                            "leader %s %d".formatted(store, next.term()),
                            "new %s %s: %s %d"
                                    .formatted(terminology.leader(), next.leader(), terminology.term(), next.term()),
                            span(from, next.fromNanos()))
                    .under(drill)
                    .with("muster.store", store)
                    .with("muster.member", next.leader())
                    .with("muster.term", next.term()));
        }
    }

    /** Creates an interval that does not end before it starts. The journal of an incomplete run can end too early. */
    private static Interval span(long from, long to) {
        return new Interval(from, Math.max(from, to));
    }
}
