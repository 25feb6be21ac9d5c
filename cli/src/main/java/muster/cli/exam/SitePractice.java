package muster.cli.exam;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.cli.run.AttendedRun;
import muster.cli.run.SiteSession;
import muster.cli.screen.PracticeScreen;
import muster.engine.call.Interval;
import muster.engine.check.IncompleteRun;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.drill.Observation;
import muster.engine.drill.Step;
import muster.engine.error.Exit;
import muster.engine.evidence.Event;
import muster.engine.member.StoreKind;
import muster.engine.report.Findings;
import muster.lab.LabSite;
import muster.sites.OpenCluster;
import muster.sites.cleanup.WorkloadCleanup;
import muster.sites.recovery.OpenFaults;
import muster.sites.registry.SiteEntry;
import muster.study.exam.CommandLog;
import muster.study.exam.Incident;
import muster.study.exam.PracticeResult;
import muster.study.site.PracticeCluster;
import muster.study.site.PractisedSite;

/**
 * A practice on the etcd and the PostgreSQL pods of a site. The nodes recover at the time limit without Muster, and {@code muster heal} works as
 * after any drill.
 */
public final class SitePractice {

    private static final int FAILED = 1;

    private final CliContext context;
    private final SiteEntry entry;
    private final CommandLog typed;

    /** @param name the site's name */
    public SitePractice(CliContext context, String name) {
        this.context = context;
        this.entry = context.sites().registry().find(name);
        this.typed = new CommandLog(context.state().typedCommands(name));
    }

    /**
     * Holds the practice.
     *
     * @return the exit code
     */
    public int hold(int level, long seed) throws InterruptedException {
        return new SiteSession(context, entry.name())
                .inside(Observation.PRACTICE.drill(PracticeCluster.LIMIT, LabSite.ETCD, List.of()), etcd -> {
                    try (PractisedSite site = PractisedSite.open(context.sites(), entry, etcd, context::notice)) {
                        typed.begin();
                        return hold(site, site.choose(level, seed), "--level %d --seed %d".formatted(level, seed));
                    } finally {
                        typed.delete();
                    }
                });
    }

    /** @param options the options that repeat this incident */
    private int hold(PractisedSite site, Incident incident, String options) throws InterruptedException {
        OpenCluster observed = site.observed();
        Drill drill = Observation.PRACTICE.drill(
                "A practice",
                List.of(new Step.Steady(incident.delay()), new Step.Steady(PracticeCluster.LIMIT)),
                observed.store().name(),
                site.servers().isEmpty() ? List.of() : List.of(LabSite.ETCD));
        PracticeDialog dialog = new PracticeDialog(context, site, incident);
        Terminal terminal = context.terminal();
        AttendedRun.Result run = new AttendedRun(context, site.faults())
                .runUnannounced(
                        observed,
                        drill,
                        (start, _) -> {
                            terminal.err()
                                    .print(new PracticeScreen(terminal.errStyle())
                                            .siteTask(entry, site.etcd(), site.servers()));
                            dialog.hold(start);
                        },
                        entry -> {
                            if (entry.event() instanceof Event.FaultInjected) {
                                dialog.happens();
                            }
                        });
        if (dialog.happened()) {
            debrief(
                    run,
                    dialog,
                    Suggestion.of("muster practice --site %s", entry.name()).text() + " " + options);
        } else {
            terminal.err()
                    .println("\nNo fault was injected: %s."
                            .formatted(IncompleteRun.why(run.evidence()).orElse("you ended the practice")));
        }
        OpenFaults.requireNone(context.state());
        // A person who replaces a pod also ends the run's connections, so that the run could not delete its test data.
        boolean clean = new WorkloadCleanup(context.sites(), context::notice).remove();
        int exit = run.findings().exit();
        if (dialog.result().repaired() == null) {
            return exit == Exit.OK ? FAILED : exit;
        }
        return clean ? Exit.OK : exit;
    }

    private void debrief(AttendedRun.Result run, PracticeDialog dialog, String again) {
        PracticeResult result = dialog.result();
        List<PracticeResult.DebriefLine> others = new ArrayList<>(dialog.notes());
        others.addAll(roles(run, result.happened()));
        typed.since(run.start())
                .forEach(command -> others.add(new PracticeResult.DebriefLine(
                        Duration.between(run.start(), command.at()),
                        "%s# %s".formatted(command.member(), command.text()))));
        Terminal terminal = context.terminal();
        terminal.out().print(new PracticeScreen(terminal.outStyle()).debriefing(result, others, again));
        dialog.teach(run.findings());
    }

    /**
     * Returns when the roles of the members changed. The dialog and the run have different clocks, which are aligned at the incident.
     *
     * @param happened the time of the incident by the dialog's clock
     */
    private static List<PracticeResult.DebriefLine> roles(AttendedRun.Result observed, Duration happened) {
        Interval injected =
                observed.evidence().events(Event.FaultInjected.class).getFirst().command();
        List<PracticeResult.DebriefLine> debriefLines = new ArrayList<>();
        Findings findings = observed.findings();
        List<Findings.Lane> lanes = new ArrayList<>(findings.lanes());
        findings.secondary().forEach(store -> lanes.addAll(store.lanes()));
        for (Findings.Lane lane : lanes) {
            String before = "";
            for (Findings.RolePeriod period : lane.stretches()) {
                if (!before.isEmpty() && !period.state().equals(before)) {
                    // Consequences that were seen while the fault was still being injected come after it.
                    long at = period.fromNanos() < injected.fromNanos()
                            ? period.fromNanos()
                            : Math.max(period.fromNanos(), injected.toNanos() + 1);
                    debriefLines.add(new PracticeResult.DebriefLine(
                            happened.plusNanos(at - injected.toNanos()),
                            "%s: %s"
                                    .formatted(
                                            lane.member(),
                                            describe(
                                                    period,
                                                    (findings.lanes().contains(lane)
                                                                    ? findings.facts()
                                                                            .kind()
                                                                    : StoreKind.ETCD)
                                                            .terms()
                                                            .term()))));
                }
                before = period.state();
            }
        }
        return debriefLines;
    }

    private static String describe(Findings.RolePeriod period, String term) {
        return switch (period.state()) {
            case "leader" -> "leads, %s %d".formatted(term, period.term());
            case "follower" -> "follows the leader";
            case "no-leader" -> "has no leader";
            case "dead" -> "refuses connections";
            case "silent" -> "does not answer";
            case "garbled" -> "gives an invalid answer";
            default -> period.state();
        };
    }
}
