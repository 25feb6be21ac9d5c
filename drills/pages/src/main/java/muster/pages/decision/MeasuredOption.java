package muster.pages.decision;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import muster.engine.command.Suggestion;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.DrillDecision;
import muster.engine.history.RunFacts;
import muster.engine.history.Timers;
import muster.engine.report.Findings;
import muster.engine.report.JudgedRun;
import muster.engine.report.RunFigures;

/**
 * One option of a decision, as one run measured it.
 *
 * @param option the option
 * @param run the run's name
 * @param figures the measured figures
 */
record MeasuredOption(DecisionOption option, String run, List<OptionFigure> figures) {

    /** The election timeout in milliseconds that identifies a profile of timers. */
    private static final Map<String, Long> ELECTION = Map.of("stock", 1_000L, "k3s", 5_000L);

    /** The first words of the names of drills that the lab cannot run. */
    private static final Set<String> CLUSTERS_ONLY = Set.of("k3s", "patroni", "cnpg");

    MeasuredOption {
        figures = List.copyOf(figures);
    }

    /** Returns the options of a decision that a run measured, in the decision's order. */
    static List<MeasuredOption> of(DrillDecision decision, JudgedRun judged) {
        List<MeasuredOption> measured = new ArrayList<>();
        for (DecisionOption option : decision.options()) {
            if (fits(option, judged.findings().facts())) {
                figures(option, judged.findings())
                        .ifPresent(figures -> measured.add(new MeasuredOption(option, judged.run(), figures)));
            }
        }
        return measured;
    }

    private static boolean fits(DecisionOption option, RunFacts facts) {
        Timers timers = facts.timers();
        return option.drills().contains(facts.drill())
                && (option.members() == 0 || option.members() == facts.members().size())
                && (option.timers().isEmpty()
                        || (timers != null
                                && timers.election().toMillis() == ELECTION.getOrDefault(option.timers(), 0L)));
    }

    /** Returns the figures of the run, or of its promotion under the option's setting; empty if there was none. */
    private static Optional<List<OptionFigure>> figures(DecisionOption option, Findings findings) {
        if (option.synchronousCommit().isEmpty()) {
            return Optional.of(OptionFigure.of(new RunFigures(findings)));
        }
        Pattern setting = Pattern.compile("synchronous_commit is %s\\b".formatted(option.synchronousCommit()));
        return findings.rounds().stream()
                .filter(round -> setting.matcher(round.settings()).find())
                .findFirst()
                .map(round -> OptionFigure.of(new RunFigures(findings), round));
    }

    /** Returns a figure; empty if the run did not measure it. */
    Optional<OptionFigure> figure(OptionFigure.Kind kind) {
        return figures.stream().filter(figure -> figure.kind() == kind).findFirst();
    }

    /**
     * Returns the command that measures an option.
     *
     * @param usual the drill to run if it measures this option
     * @param site the site that the decision is about
     */
    static Suggestion command(DecisionOption option, String usual, String site) {
        String drill = option.drills().contains(usual) ? usual : option.drills().getFirst();
        Suggestion run = Suggestion.of("muster run %s", drill);
        if (!option.timers().isEmpty()) {
            return Suggestion.of("%s --timers %s", run, option.timers());
        }
        String kind = drill.split("-", 2)[0];
        if (option.members() > 0 && kind.equals("etcd")) {
            return Suggestion.of("%s --etcd %d", run, option.members());
        }
        if (option.members() > 0 && kind.equals("postgres")) {
            return Suggestion.of("%s --postgres %d", run, option.members());
        }
        if (option.members() > 0 || (site.equals("lab") && CLUSTERS_ONLY.contains(kind))) {
            return Suggestion.of("%s --site NAME", run);
        }
        return site.equals("lab") ? run : Suggestion.of("%s --site %s", run, site);
    }
}
