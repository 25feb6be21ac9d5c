package muster.cli.run;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import muster.catalog.SourcedDrill;
import muster.cli.context.CliContext;
import muster.cli.flags.MetricsFlags;
import muster.cli.flags.ProgramFlags;
import muster.cli.flags.SteadinessFlags;
import muster.cli.screen.Paragraph;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.drill.Observation;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.fault.DiskFull;
import muster.engine.member.StoreKind;
import muster.engine.report.Findings;
import muster.lab.DiskLimit;
import muster.lab.Lab;
import muster.lab.LabService;
import muster.lab.LabSpec;
import muster.lab.TimerProfile;
import muster.sites.OpenCluster;
import muster.study.comparison.NeededRun;

/** Makes several runs in one lab, with their progress and the time that is left on standard error. */
public final class RunSeries {

    private static final Duration OBSERVED = Duration.ofSeconds(10);
    private static final Duration SATURATED = Duration.ofSeconds(5);

    private final CliContext context;
    private final SteadinessFlags steadiness;
    private boolean lackedDiskLimit;

    public RunSeries(CliContext context, SteadinessFlags steadiness) {
        this.context = context;
        this.steadiness = steadiness;
    }

    /** A drill with the text that its run stores. */
    private record Planned(Drill drill, String text) {

        boolean fillsDisk() {
            return drill.injects().stream().anyMatch(inject -> inject.fault() instanceof DiskFull);
        }
    }

    /**
     * Makes the missing runs, in the lab that is up or in a new one. Goes on after a run that is broken, undecided or not steady. A machine is
     * seldom busy all the time, so what is still missing then gets a second turn.
     *
     * @return 0, or the exit code of the run that ended the series: it failed, left a fault open or was interrupted
     */
    public int run(Supplier<List<NeededRun>> missing) throws InterruptedException {
        List<NeededRun> needed = missing.get();
        if (needed.isEmpty()) {
            return Exit.OK;
        }
        List<Planned> runs = needed.stream().map(this::plan).toList();
        LabSpec servers = new LabSpec(
                uses(runs, StoreKind.Service.ETCD) ? 3 : 0,
                TimerProfile.STOCK,
                uses(runs, StoreKind.Service.POSTGRES) ? 2 : 0,
                null,
                false,
                uses(runs, StoreKind.Service.NODES)
                        ? LabSpec.of(LabService.NODES).nodes()
                        : null);
        LabSpec spec = runs.stream().anyMatch(Planned::fillsDisk) ? servers.with(DiskLimit.USUAL) : servers;
        return new LabSession(context, false).with(spec, lab -> {
            int exit = runAll(runs, lab);
            return exit == Exit.OK
                    ? runAll(
                            missing.get().stream()
                                    .filter(needed::contains)
                                    .map(this::plan)
                                    .filter(run -> !(lackedDiskLimit && run.fillsDisk()))
                                    .toList(),
                            lab)
                    : exit;
        });
    }

    /** Returns how to get the runs that were skipped or undecided. */
    public Suggestion next() {
        Suggestion again = context.typed().suggestion();
        return lackedDiskLimit
                ? Suggestion.of("muster lab down && %s", again)
                : steadiness.gentler(context).orElse(Suggestion.of("%s  # on a quiet machine", again));
    }

    private static boolean uses(List<Planned> runs, StoreKind.Service service) {
        return runs.stream().anyMatch(run -> run.drill().kind().service() == service);
    }

    private Planned plan(NeededRun run) {
        Optional<Observation> observation = Observation.named(run.drill());
        if (observation.isEmpty()) {
            SourcedDrill drill = steadiness.apply(context, context.drills().find(run.drill()));
            return new Planned(drill.drill(), drill.text());
        }
        Duration length = observation.get() == Observation.THROUGHPUT ? SATURATED : OBSERVED;
        String text = Observation.text(length, steadiness.rate(context));
        return new Planned(observation.get().described(text, length, run.store(), List.of()), text);
    }

    private int runAll(List<Planned> runs, Lab lab) throws InterruptedException {
        TimeLeft time = new TimeLeft(runs.stream().map(Planned::drill).toList());
        long began = System.nanoTime();
        for (int i = 0; i < runs.size(); i++) {
            Planned run = runs.get(i);
            context.terminal()
                    .err()
                    .println(context.terminal()
                            .errStyle()
                            .strong("%d of %d: %s%s · %s"
                                    .formatted(
                                            i + 1,
                                            runs.size(),
                                            run.drill().name(),
                                            Observation.named(run.drill().name())
                                                            .isPresent()
                                                    ? " " + run.drill().store()
                                                    : "",
                                            time.describe(i, Duration.ofNanos(System.nanoTime() - began)))));
            int exit = runOne(run, lab);
            if (exit > Exit.UNDECIDED) {
                return exit;
            }
        }
        return Exit.OK;
    }

    private int runOne(Planned run, Lab lab) throws InterruptedException {
        if (run.fillsDisk() && lab.facts().spec().disk() == null) {
            lackedDiskLimit = true;
            note(
                    "skipped",
                    "The lab that is up has no disk limit. After \"muster lab down\", this command starts one that has.");
            return Exit.UNDECIDED;
        }
        try (OpenCluster cluster = open(run.drill())) {
            BlastRadiusConfirmation confirmed =
                    new BlastRadiusConfirmation(context, cluster.site().name());
            Findings findings = new DrillCommandRunner(context, false, confirmed, new MetricsFlags(), steadiness)
                    .rehearse(run.drill(), run.text(), cluster)
                    .findings();
            note("measured", findings.summary());
            return findings.exit();
        } catch (UserException e) {
            if (e.exit() != Exit.UNDECIDED) {
                throw e;
            }
            note("skipped", String.valueOf(e.getMessage()));
            return Exit.UNDECIDED;
        }
    }

    /** A drill on a program runs Muster's reference nodes. */
    private OpenCluster open(Drill drill) throws InterruptedException {
        return context.sites().drillCluster(drill.store(), new ProgramFlags().choose(context, drill));
    }

    private void note(String label, String text) {
        context.terminal().err().println(Paragraph.labelled("  " + label, 13, text) + "\n");
    }
}
