package muster.pages.decision;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.DrillDecision;
import muster.engine.evidence.RunFacts;
import muster.engine.member.Prediction;
import muster.engine.member.StoreKind;
import muster.engine.member.Timers;
import muster.engine.report.Findings;
import muster.engine.report.JudgedRun;
import muster.engine.report.RunFigures;
import muster.engine.workload.VariantResult;
import muster.pages.markup.Markdown;

/**
 * One option of a decision, as one run measured it.
 *
 * @param option the option
 * @param run the run's name
 * @param failure the name of the failure; only runs of one failure are compared
 * @param figures the measured figures
 * @param promoted true if the run promoted a standby
 * @param note what the write outage includes or leaves out, or what a variant did, to follow the figure; empty if it needs no note
 */
record MeasuredOption(
        DecisionOption option, String run, String failure, List<OptionFigure> figures, boolean promoted, String note) {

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
        Findings findings = judged.findings();
        String failure = decision.failureOf(findings.facts().drill())
                .orElse(findings.facts().title());
        boolean promoted = !findings.rounds().isEmpty()
                || new RunFigures(findings).untilPromotion().isPresent();
        for (DecisionOption option : decision.options()) {
            if (fits(option, judged.findings().facts())) {
                figures(option, judged.findings())
                        .ifPresent(figures -> measured.add(new MeasuredOption(
                                option, judged.run(), failure, figures, promoted, note(option, findings))));
            }
        }
        return measured;
    }

    private static Optional<VariantResult> variant(DecisionOption option, Findings findings) {
        return Stream.ofNullable(findings.variants())
                .flatMap(variants -> variants.results().stream())
                .filter(result -> result.variant().equals(option.variant()))
                .findFirst();
    }

    private static String note(DecisionOption option, Findings findings) {
        Optional<VariantResult> variant = variant(option, findings);
        if (variant.isPresent()) {
            return "; in that run, "
                    + Markdown.escape(Objects.requireNonNullElse(
                            variant.get().undecided(), variant.get().summary()));
        }
        if (!option.synchronousCommit().isEmpty() && !findings.rounds().isEmpty()) {
            return " from the promotion on";
        }
        Prediction prediction = findings.facts().prediction();
        if (prediction instanceof Prediction.UntilRecovery) {
            return ", for as long as the drill held the failure";
        }
        return prediction instanceof Prediction.Promotion ? ", with the drill's wait before the promotion" : "";
    }

    /** True if a lab with the usual servers and timers can measure an option. */
    static boolean inUsualLab(DecisionOption option) {
        return option.members() == 0
                && option.timers().isEmpty()
                && option.drills().stream().anyMatch(drill -> !needsCluster(option, drill));
    }

    /** A decision knows what its own drill needs, and its other drills only by name. */
    private static boolean needsCluster(DecisionOption option, String drill) {
        return option.onCluster() || CLUSTERS_ONLY.contains(drill.split("-", 2)[0]);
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
        if (!option.variant().isEmpty()) {
            return variant(option, findings).map(OptionFigure::of);
        }
        if (option.synchronousCommit().isEmpty()) {
            return Optional.of(OptionFigure.of(new RunFigures(findings)));
        }
        if (findings.rounds().isEmpty() && option.drills().size() > 1) {
            // The setting selects a promotion in another of the option's drills. The latency of this run is not that of
            // the setting.
            return Optional.of(OptionFigure.of(new RunFigures(findings)).stream()
                    .filter(figure -> figure.kind() != OptionFigure.Kind.WRITE_LATENCY)
                    .toList());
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
     * @param store the store whose members the decision counts
     * @param site the site that the decision is about
     */
    static Suggestion command(DecisionOption option, String usual, StoreKind store, String site) {
        String drill = option.drills().contains(usual) ? usual : option.drills().getFirst();
        Suggestion run = Suggestion.of("muster run %s", drill);
        if (!option.timers().isEmpty()) {
            return Suggestion.of("%s --timers %s", run, option.timers());
        }
        if (option.members() > 0) {
            return switch (needsCluster(option, drill) ? StoreKind.Service.NONE : store.service()) {
                case ETCD -> Suggestion.of("%s --etcd %d", run, option.members());
                case POSTGRES -> Suggestion.of("%s --postgres %d", run, option.members());
                case NODES -> Suggestion.of("%s --nodes %d", run, option.members());
                case NONE -> Suggestion.of("%s --site NAME", run);
            };
        }
        if (site.equals("lab") && needsCluster(option, drill)) {
            return Suggestion.of("%s --site NAME", run);
        }
        return site.equals("lab") ? run : Suggestion.of("%s --site %s", run, site);
    }
}
