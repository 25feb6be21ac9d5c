package muster.pages.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.check.Quantities;
import muster.engine.drill.Observation;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence.FaultRecord;
import muster.engine.member.StoreKind;
import muster.engine.member.Terminology;
import muster.engine.report.Figure;
import muster.engine.report.Findings;
import muster.engine.report.Findings.LongestCall;
import muster.engine.report.Findings.WriteCounts;
import muster.engine.report.Report;
import muster.engine.report.RunFigures;
import muster.engine.workload.VariantComparison;
import muster.engine.workload.Workload;

/**
 * The facts from a run for on-call engineers: how long the outage lasts, what clients experience, and what recovers the cluster. All
 * sentences are derived from the findings. Figures that were not measured are marked as such.
 */
public final class RunbookFacts {

    private final Report report;
    private final Findings findings;

    /** @param report the run */
    public RunbookFacts(Report report) {
        this.report = report;
        this.findings = report.findings();
    }

    /** Returns the start time of the run by the wall clock, as date and time in UTC. */
    public String began() {
        return ReportView.started(findings.facts());
    }

    /** Returns the effects on the run's clients, each with its figure. */
    public List<Fact> figures() {
        VariantComparison variants = findings.variants();
        if (variants != null) {
            return variants.results().stream()
                    .map(result -> new Fact(
                            "With " + result.title(), Objects.requireNonNullElse(result.undecided(), result.summary())))
                    .toList();
        }
        if (findings.ofClientProgram()) {
            return findings.verdicts().stream()
                    .map(checked -> new Fact(checked.check(), checked.measured()))
                    .toList();
        }
        return Stream.of(
                        new Fact("Write outage", gap("writes")),
                        new Fact("Read outage", gap("reads")),
                        new Fact("Longest call", longest()),
                        new Fact(
                                "Writes with an unknown outcome",
                                Quantities.grouped(findings.writeCounts().unknown())),
                        new Fact("Acknowledged writes lost", lost()),
                        new Fact("Predicted", findings.prediction().predicted()),
                        new Fact("Result", result()))
                .toList();
    }

    private String result() {
        return new RunFigures(findings)
                        .writeOutage()
                        .filter(outage -> !outage.decided())
                        .isPresent()
                ? VerdictKind.UNDECIDED.toString()
                : findings.prediction().fits();
    }

    /** Returns the longest time without an acknowledgement for reads or writes, with its uncertainty. */
    public String gap(String kind) {
        RunFigures figures = new RunFigures(findings);
        return (kind.equals("writes") ? figures.writeOutage() : figures.readOutage())
                .map(Figure::text)
                .map(whole -> whole
                        + figures.division()
                                .filter(_ -> kind.equals("writes"))
                                .map(", that is %s"::formatted)
                                .orElse(""))
                .or(() -> findings.gaps().stream()
                        .filter(gap -> gap.of().equals("all") && gap.kind().equals(kind))
                        .findFirst()
                        .map(gap -> "undecided: " + gap.undecided()))
                .orElse("not measured");
    }

    /** Describes what recovered the cluster, with one sentence for each action. */
    public List<String> recoveries() {
        List<String> lines = new ArrayList<>();
        int elections = findings.elections().elections();
        if (elections > 0 && findings.variants() == null) {
            boolean elects = findings.facts().kind().leader() != StoreKind.Leader.PROMOTED;
            Terminology terms = Terminology.of(findings.facts().store());
            lines.add(
                    !elects
                            ? "%s; timeline %d at the beginning and %d at the end."
                                    .formatted(
                                            terms.leaderOrigin(findings.elections()
                                                    .leaders()
                                                    .getLast()
                                                    .leader()),
                                            findings.elections().firstTerm(),
                                            findings.elections().lastTerm())
                            : "%s: %s, %s %d at the beginning and %d at the end."
                                    .formatted(
                                            terms.leaderOrigin(
                                                    findings.elections()
                                                                    .leaders()
                                                                    .isEmpty()
                                                            ? "a leader"
                                                            : findings.elections()
                                                                    .leaders()
                                                                    .getLast()
                                                                    .leader()),
                                            Quantities.count(elections, "election"),
                                            terms.term(),
                                            findings.elections().firstTerm(),
                                            findings.elections().lastTerm()));
        }
        report.drill()
                .program()
                .flatMap(Workload::provocation)
                .ifPresent(fault -> report.evidence()
                        .provocations()
                        .forEach(window -> lines.add("The workload's own fault lasted %s: %s."
                                .formatted(Quantities.length(window.widthNanos()), fault))));
        for (FaultRecord fault : report.evidence().faults()) {
            lines.add(recoveries(fault));
        }
        findings.phases().stream()
                .filter(phase -> phase.name().equals(RunFigures.REDUNDANCY))
                .forEach(phase -> lines.add("Full redundancy: %s%s"
                        .formatted(
                                phase.at() == null ? "" : IntervalText.span(phase.at()) + " after the injection; ",
                                phase.text())));
        return lines.isEmpty() ? List.of("No fault was injected, and no recovery was needed.") : lines;
    }

    /** Returns the scripts that reverted the faults, without duplicates. */
    public List<PageBlock.Code> recoveryCommands() {
        return report.evidence().events(Event.FaultIntended.class).stream()
                .map(intended -> new PageBlock.Code(
                        "%s of %s, reverted on %s".formatted(intended.fault(), intended.member(), intended.node()),
                        "sh",
                        intended.recover()))
                .distinct()
                .toList();
    }

    /** Returns the table of phases; empty if no fault was injected. */
    public List<PageTable> phases() {
        return findings.phases().isEmpty() ? List.of() : List.of(FailoverSection.phases(findings));
    }

    /** Returns the command that repeats the run. */
    public String command() {
        String drill = findings.facts().drill();
        String site = findings.facts().site();
        return Observation.named(drill)
                        .map(observation -> observation.command(findings.facts().store()))
                        .orElse("muster run " + drill)
                + (site.equals("lab") ? "" : " --site " + site);
    }

    /** Describes the outcome of all writes in one sentence. */
    public String writes() {
        if (findings.ofClientProgram()) {
            return "The history has %s of the workload's client program."
                    .formatted(Quantities.count(report.evidence().ops().size(), "operation"));
        }
        WriteCounts writeCounts = findings.writeCounts();
        String sent = "%s: %s acknowledged%s, %s refused, %s unknown"
                .formatted(
                        Quantities.count(writeCounts.attempted(), "write"),
                        Quantities.grouped(writeCounts.acknowledged() + writeCounts.acknowledgedLate()),
                        writeCounts.acknowledgedLocally() == 0
                                ? ""
                                : ", %s acknowledged locally"
                                        .formatted(Quantities.grouped(writeCounts.acknowledgedLocally())),
                        Quantities.grouped(writeCounts.refused()),
                        Quantities.grouped(writeCounts.unknown()));
        return writeCounts.readBack()
                ? "%s. After recovery %s were found, %s lost%s, %s resurrected, %s duplicated; %s with an unknown outcome had been applied."
                        .formatted(
                                sent,
                                Quantities.grouped(writeCounts.found()),
                                Quantities.grouped(writeCounts.lost()),
                                writeCounts.diverged() == 0
                                        ? ""
                                        : ", %s only on the losing side"
                                                .formatted(Quantities.grouped(writeCounts.diverged())),
                                Quantities.grouped(writeCounts.resurrected()),
                                Quantities.grouped(writeCounts.duplicated()),
                                Quantities.grouped(writeCounts.unknownApplied()))
                : sent + ". They were not read back after recovery.";
    }

    private String lost() {
        WriteCounts writeCounts = findings.writeCounts();
        return writeCounts.readBack()
                ? Quantities.grouped(writeCounts.lost())
                        + (writeCounts.diverged() == 0
                                ? ""
                                : ", and %s discarded".formatted(Quantities.grouped(writeCounts.diverged())))
                : "not known: they were not read back";
    }

    private String longest() {
        LongestCall longest = findings.longestCall();
        return longest == null
                ? "not measured"
                : "%s, %s, %s".formatted(Quantities.length(longest.latencyNanos()), longest.kind(), longest.outcome());
    }

    private String recoveries(FaultRecord fault) {
        if (fault.injected() == null) {
            return "%s of %s was never injected.".formatted(fault.fault(), fault.member());
        }
        if (fault.recovered() == null) {
            return "%s of %s was NOT recovered by the run.".formatted(fault.fault(), fault.member());
        }
        return "The drill reverted %s of %s %s after the injection; its node was %s."
                .formatted(
                        fault.fault(),
                        fault.member(),
                        Quantities.length(
                                Objects.requireNonNull(fault.recovered()).fromNanos() - findings.zeroNanos()),
                        fault.recoveryVerified() ? "verified as recovered" : "NOT verified as recovered");
    }
}
