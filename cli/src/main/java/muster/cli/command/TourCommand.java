package muster.cli.command;

import java.util.ArrayList;
import java.util.List;
import muster.catalog.SourcedDrill;
import muster.cli.flags.MetricsFlags;
import muster.cli.flags.SteadinessFlags;
import muster.cli.run.BlastRadiusConfirmation;
import muster.cli.run.DrillCommandRunner;
import muster.cli.run.LabSession;
import muster.cli.screen.TourLesson;
import muster.cli.screen.TourScreen;
import muster.engine.report.Findings;
import muster.sites.OpenCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster tour}. */
@Command(
        name = "tour",
        description = "Show three failures in the lab, and explain each.",
        footer = {
            "",
            "Takes about three minutes: a leader dies, a majority dies, and two PostgreSQL",
            "servers accept writes at the same time.",
            "",
            "Exit: 0 all three went as expected, or the code of the drill that did not.",
            "",
            "  muster tour"
        })
public final class TourCommand extends MusterCommand {

    /** A run with this exit code or a higher one did not reach its end. */
    private static final int NOT_COMPLETE = 3;

    @Option(names = "--keep", description = "Keep the lab that this command started.")
    private boolean keep;

    @Mixin
    private SteadinessFlags steadiness = new SteadinessFlags();

    @Override
    public Integer call() throws InterruptedException {
        steadiness.validate(context());
        return new LabSession(context(), keep).withBothStores(_ -> visit());
    }

    private int visit() throws InterruptedException {
        TourScreen screen = new TourScreen(terminal().outStyle());
        List<Integer> exits = new ArrayList<>();
        int number = 0;
        for (TourLesson stop : TourLesson.values()) {
            number++;
            Findings findings = rehearse(stop.drill());
            exits.add(findings.exit());
            if (findings.exit() >= NOT_COMPLETE) {
                return findings.exit();
            }
            stdout().print(screen.stop(
                    "%d of %d".formatted(number, TourLesson.values().length),
                    findings.facts().title(),
                    findings.summary(),
                    stop.learnedFrom(findings)));
        }
        stdout().print(screen.end());
        return exits.stream().filter(exit -> exit != 0).findFirst().orElse(0);
    }

    private Findings rehearse(String name) throws InterruptedException {
        SourcedDrill drill = steadiness.apply(context(), context().drills().find(name));
        try (OpenCluster cluster = sites().drillCluster(drill.drill().store())) {
            BlastRadiusConfirmation confirmation =
                    new BlastRadiusConfirmation(context(), cluster.site().name());
            return new DrillCommandRunner(context(), false, confirmation, new MetricsFlags(), steadiness)
                    .rehearse(drill.drill(), drill.text(), cluster)
                    .findings();
        }
    }
}
