package muster.pages.view;

import muster.engine.application.ApplicationEvent;
import muster.engine.check.Quantities;
import muster.engine.evidence.Event;
import muster.engine.evidence.JournalEntry;
import muster.engine.report.Report;

/** Describes each event of the journal. */
final class JournalSection {

    private JournalSection() {}

    static PageTable of(Report report) {
        long zero = report.findings().zeroNanos();
        PageTable.Builder table = new PageTable.Builder(
                "All events of the journal", Column.figures("When"), Column.text("Event"), Column.text("Text"));
        for (JournalEntry entry : report.evidence().journal()) {
            Fact fact = describe(entry.event());
            table.row(Quantities.moment(entry.atNanos() - zero), fact.label(), fact.text());
        }
        return table.build();
    }

    private static Fact describe(Event event) {
        return switch (event) {
            case Event.RunStarted began -> new Fact("run begins", began.facts().run());
            case Event.StepStarted step ->
                new Fact("step %s begins".formatted(step.step()), step.name() + ": " + step.text());
            case Event.StepEnded step ->
                new Fact(
                        "step %s ends".formatted(step.step()),
                        step.doubt() == null ? step.text() : "%s: %s".formatted(step.doubt(), step.text()));
            case Event.FaultIntended fault ->
                new Fact(
                        "fault %d recorded".formatted(fault.injection()),
                        "%s %s on %s; its recovery is in the ledger"
                                .formatted(fault.fault(), fault.member(), fault.node()));
            case Event.LockTaken lock -> new Fact("site locked", lock.evidence());
            case Event.LockReleased lock -> new Fact("site unlocked", lock.evidence());
            case Event.FaultArmed fault ->
                new Fact("fault %d armed".formatted(fault.injection()), "its node " + fault.evidence());
            case Event.FaultInjected fault ->
                new Fact(
                        "fault %d injected".formatted(fault.injection()),
                        "its command took " + Quantities.length(fault.command().widthNanos()));
            case Event.FaultVerified fault ->
                new Fact("fault %d effective".formatted(fault.injection()), fault.evidence());
            case Event.FaultIneffective fault ->
                new Fact("fault %d not effective".formatted(fault.injection()), fault.evidence());
            case Event.FaultEndedEarly fault ->
                new Fact("FAULT %d ENDED EARLY".formatted(fault.injection()), fault.evidence());
            case Event.RecoveryStarted fault -> new Fact("fault %d is being reverted".formatted(fault.injection()), "");
            case Event.FaultRecovered fault ->
                new Fact(
                        "fault %d reverted".formatted(fault.injection()),
                        "its command took " + Quantities.length(fault.command().widthNanos()));
            case Event.RecoveryVerified node ->
                new Fact("recovery of fault %d verified".formatted(node.injection()), node.evidence());
            case Event.FaultDisarmed fault ->
                new Fact("fault %d disarmed".formatted(fault.injection()), fault.evidence());
            case Event.FaultClosed fault ->
                new Fact("fault %d closed".formatted(fault.injection()), "its ledger entry is closed");
            case Event.RecoveryFailed node ->
                new Fact(
                        "FAULT %d NOT RECOVERED".formatted(node.injection()),
                        "%s. To revert it by hand: %s".formatted(node.evidence(), node.remedy()));
            case Event.ActionStarted action ->
                new Fact("%s of %s requested".formatted(action.action(), action.member()), action.command());
            case Event.ActionCompleted action ->
                new Fact("action of step %s done".formatted(action.step()), action.evidence());
            case Event.ActionFailed action ->
                new Fact("action of step %s failed".formatted(action.step()), action.why());
            case Event.ActionIncomplete action ->
                new Fact(
                        "ACTION INCOMPLETE, step %s".formatted(action.step()),
                        "%s. To continue: %s".formatted(action.what(), action.remedy()));
            case Event.RedundancyReached reached -> new Fact("full redundancy", reached.text());
            case Event.RedundancyMissed missed -> new Fact("no full redundancy", missed.text());
            case Event.PausesMeasured pauseMonitor ->
                new Fact(
                        "Muster's pauses",
                        "p99 %s of %s measurements"
                                .formatted(
                                        Quantities.length(pauseMonitor.p99Nanos()),
                                        Quantities.grouped(pauseMonitor.samples())));
            case Event.OwnCost cost ->
                new Fact("Muster's CPU time", Quantities.length(cost.processor().toNanos()));
            case Event.LoadShed shed -> new Fact("calls not sent", Quantities.grouped(shed.calls()));
            case Event.ReadBack back ->
                new Fact(
                        "writes read back",
                        "%s are in the store; %s".formatted(Quantities.grouped(back.found()), back.text()));
            case Event.Salvaged salvaged ->
                new Fact(
                        "salvaged from " + salvaged.member(),
                        "%s that existed only there, to %s"
                                .formatted(Quantities.count(salvaged.writes().size(), "write"), salvaged.file()));
            case Event.WorkloadRemoved removed ->
                new Fact(
                        "workload removed",
                        "%s keys deleted, %s left"
                                .formatted(Quantities.grouped(removed.keys()), Quantities.grouped(removed.left())));
            case Event.SecondaryStarted began ->
                new Fact("%s watched".formatted(began.store()), "version %s, beside".formatted(began.version()));
            case Event.SecondaryReadBack back ->
                new Fact(
                        "%s read back".formatted(back.store()),
                        "%s are in it; %s not sent"
                                .formatted(
                                        Quantities.count(back.found(), "write"),
                                        Quantities.count(back.shed(), "call")));
            case Event.SecondaryRemoved removed ->
                new Fact(
                        "%s cleaned".formatted(removed.store()),
                        "%s keys deleted, %s left"
                                .formatted(Quantities.grouped(removed.keys()), Quantities.grouped(removed.left())));
            case Event.ClusterStateChanged seen ->
                new Fact(seen.what(), "%s, was %s".formatted(seen.now(), seen.before()));
            case Event.OfApplications(ApplicationEvent detail) ->
                new Fact(detail.label(), String.join("; ", detail.lines()));
            case Event.Interrupted interrupted -> new Fact("interrupted", "by signal " + interrupted.signal());
            case Event.RunFailed failed -> new Fact("could not continue", failed.why());
            case Event.RunEnded ended -> new Fact("run ends", "");
        };
    }
}
