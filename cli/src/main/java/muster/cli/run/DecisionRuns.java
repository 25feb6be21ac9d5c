package muster.cli.run;

import java.util.List;
import java.util.stream.IntStream;
import muster.catalog.SourcedDrill;
import muster.cli.context.CliContext;
import muster.engine.report.Figure;
import muster.engine.report.JudgedRun;
import muster.engine.report.RunFigures;
import muster.pages.ReportFile;
import muster.sites.SiteDrills;
import muster.study.comparison.NeededRun;

/**
 * Finds the runs of some drills for a decision record.
 *
 * @param context the state folder and the installed drills
 * @param drills the names of the drills
 */
public record DecisionRuns(CliContext context, List<String> drills) {

    private static final String LAB = "lab";

    /** Returns the complete runs on the site of the newest one, newest first. */
    public List<JudgedRun> onNewestSite() {
        List<JudgedRun> complete = complete();
        return complete.isEmpty() ? complete : on(site(complete.getFirst()), complete);
    }

    /** Returns the complete runs in the lab, newest first. */
    public List<JudgedRun> inLab() {
        return on(LAB, complete());
    }

    /**
     * Returns the runs that are needed until the lab has a number of runs of each drill with a decided write outage, or with decided variants.
     *
     * @throws muster.engine.error.UserException if there is no such drill, or the lab cannot run it
     */
    public List<NeededRun> needed(int repeat) {
        List<SourcedDrill> found = drills.stream().map(context.drills()::find).toList();
        found.forEach(drill -> SiteDrills.requireLab("run", drill.drill()));
        List<String> decided = inLab().stream()
                .filter(run -> run.findings().ofClientProgram()
                        ? run.findings().exit() == 0
                        : new RunFigures(run.findings())
                                .writeOutage()
                                .filter(Figure::decided)
                                .isPresent())
                .map(run -> run.findings().facts().drill())
                .toList();
        return IntStream.range(0, repeat)
                .boxed()
                .flatMap(done -> found.stream()
                        .map(SourcedDrill::drill)
                        .filter(drill ->
                                decided.stream().filter(drill.name()::equals).count() <= done))
                .map(drill -> new NeededRun(drill.name(), drill.store()))
                .toList();
    }

    private List<JudgedRun> complete() {
        return ReportFile.all(context.state()).stream()
                .filter(run -> drills.contains(run.findings().facts().drill()))
                .filter(run -> new RunFigures(run.findings()).complete())
                .toList();
    }

    private static List<JudgedRun> on(String site, List<JudgedRun> runs) {
        return runs.stream().filter(run -> site(run).equals(site)).toList();
    }

    private static String site(JudgedRun run) {
        return run.findings().facts().site();
    }
}
