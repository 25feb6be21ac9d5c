package muster.study.history;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import muster.checker.verdict.VerdictKind;
import muster.engine.check.FaultEffective;
import muster.engine.check.Quantities;
import muster.engine.member.Timers;
import muster.engine.report.Figure;
import muster.engine.report.Findings;
import muster.engine.report.RunFigures;
import muster.engine.workload.VariantComparison;
import muster.pages.view.RunOutcome;
import org.jspecify.annotations.Nullable;

/**
 * A summary of one run.
 *
 * @param run the run's name, such as {@code etcd-leader-kill/2026-11-21T02-03-04Z}
 * @param drill the drill's name
 * @param title the drill's title
 * @param site the site
 * @param started the start time by the wall clock
 * @param conditions the conditions that must be equal to compare figures: the number of members and the timers
 * @param servers the store and the version of its servers, such as {@code etcd 3.5.16}
 * @param exit the exit code
 * @param verdict the verdict of the whole run
 * @param ended describes how the run ended
 * @param sentence the summary of its findings
 * @param measurements the measured figures
 * @param excluded why the trends exclude this run; null if they include it
 * @param anomaly what the wrong variants of its workload showed, such as {@code lost updates}; null if they showed nothing, or if it has none
 * @param division how its write outage divides, such as {@code until promotion + 234 ms}; null if all of it was the store's time
 * @param probes the outage of each probe
 * @param files the names of its existing files for people: report, runbook, decision record
 */
public record PastRun(
        String run,
        String drill,
        String title,
        String site,
        Instant started,
        String conditions,
        String servers,
        int exit,
        VerdictKind verdict,
        String ended,
        String sentence,
        List<Measurement> measurements,
        @Nullable String excluded,
        @Nullable String anomaly,
        @Nullable String division,
        List<ProbeRow> probes,
        List<String> files) {

    /** The worst outage of one probe, in words and as a figure. */
    public record ProbeRow(String name, String summary, Figure outage, double failedShare) {}

    static final int LAST_JUDGED_EXIT = 2;

    static PastRun of(String run, Findings findings, List<String> files) {
        RunOutcome runOutcome = RunOutcome.of(findings);
        return new PastRun(
                run,
                findings.facts().drill(),
                findings.facts().title(),
                findings.facts().site(),
                findings.facts().started(),
                conditions(findings),
                "%s %s".formatted(findings.facts().store(), findings.facts().storeVersion()),
                findings.exit(),
                runOutcome.verdict(),
                runOutcome.description(),
                new RunFigures(findings).sentence(),
                List.of(Indicator.values()).stream()
                        .flatMap(indicator -> indicator.measure(findings).stream())
                        .toList(),
                excluded(findings, runOutcome),
                Optional.ofNullable(findings.variants())
                        .filter(variants -> variants.leading().anomalies() > 0)
                        .map(VariantComparison::anomaly)
                        .orElse(null),
                new RunFigures(findings).division().orElse(null),
                findings.probes().stream()
                        .map(probe -> new ProbeRow(probe.name(), probe.summary(), probe.outage(), probe.failedShare()))
                        .toList(),
                files);
    }

    /** Returns the measurement of one figure; empty if the run did not measure it. */
    public Optional<Measurement> measurement(Indicator indicator) {
        return measurements.stream()
                .filter(measurement -> measurement.indicator() == indicator)
                .findFirst();
    }

    private static String conditions(Findings findings) {
        String members = Quantities.count(findings.facts().members().size(), "member");
        Timers timers = findings.facts().timers();
        return timers == null
                ? members
                : "%s, timers %d/%d ms"
                        .formatted(
                                members,
                                timers.heartbeat().toMillis(),
                                timers.election().toMillis());
    }

    private static @Nullable String excluded(Findings findings, RunOutcome runOutcome) {
        if (findings.exit() > LAST_JUDGED_EXIT) {
            return runOutcome.description();
        }
        return findings.verdicts().stream()
                .filter(judged -> FaultEffective.isNamed(judged.check()) && judged.verdict() != VerdictKind.HOLDS)
                .findFirst()
                .map(judged -> Objects.requireNonNull(judged.why()))
                .orElse(null);
    }
}
