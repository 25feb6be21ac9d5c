package muster.pages.decision;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.check.OutageAccount;
import muster.engine.command.Suggestion;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.DrillDecision;
import muster.engine.evidence.RunFacts;
import muster.engine.member.StoreKind;
import muster.engine.member.Timers;
import muster.engine.report.Figure;
import muster.engine.report.Findings;
import muster.engine.report.JudgedRun;
import muster.engine.report.PromotionRound;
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
 * @param until the step for which writes waited
 * @param notes what a figure includes or leaves out, or what a variant did, to follow that figure
 */
record MeasuredOption(
        DecisionOption option,
        String run,
        String failure,
        List<OptionFigure> figures,
        boolean promoted,
        OutageAccount.Until until,
        Map<OptionFigure.Kind, String> notes) {

    /** The election timeout in milliseconds that identifies a profile of timers. */
    private static final Map<String, Long> ELECTION = Map.of("stock", 1_000L, "k3s", 5_000L);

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
                                option,
                                judged.run(),
                                failure,
                                figures,
                                promoted,
                                round(option, findings).isPresent()
                                        ? OutageAccount.Until.PROMOTION
                                        : new RunFigures(findings).until(),
                                notes(option, findings))));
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

    private static Map<OptionFigure.Kind, String> notes(DecisionOption option, Findings findings) {
        Optional<VariantResult> variant = variant(option, findings);
        if (variant.isPresent()) {
            return Map.of(
                    OptionFigure.Kind.ANOMALIES,
                    "; in that run, "
                            + Markdown.escape(Objects.requireNonNullElse(
                                    variant.get().undecided(), variant.get().summary())));
        }
        RunFigures run = new RunFigures(findings);
        String busy = run.busyMachine() ? ", on a busy machine" : "";
        boolean partOfRun = round(option, findings).isPresent();
        return Map.of(
                OptionFigure.Kind.WRITE_LATENCY,
                busy,
                OptionFigure.Kind.WRITE_OUTAGE,
                (partOfRun
                                ? " from the promotion on"
                                : run.division()
                                        .map(", in that run %s"::formatted)
                                        .orElse(""))
                        + busy,
                OptionFigure.Kind.MISSING_WRITES,
                run.missingWrites()
                        .filter(all -> partOfRun && all.least() > 0)
                        .map(all -> " under this setting, of %s in all %d failovers of that run"
                                .formatted(all.text(), findings.rounds().size()))
                        .orElse(""));
    }

    String note(OptionFigure.Kind kind) {
        return notes.getOrDefault(kind, "");
    }

    /** True if a lab with the usual servers and timers can measure an option. */
    static boolean inUsualLab(DecisionOption option) {
        return option.members() == 0 && option.timers().isEmpty() && !option.onCluster();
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
        return round(option, findings).map(round -> OptionFigure.of(new RunFigures(findings), round));
    }

    private static Optional<PromotionRound> round(DecisionOption option, Findings findings) {
        return findings.rounds().stream()
                .filter(round -> option.synchronousCommit().equals(round.synchronousCommit()))
                .findFirst();
    }

    /** Returns how the option behaves where that is a matter of kind, so that one run shows it; empty where only a number differs. */
    Optional<String> behaviour(OptionFigure.Kind kind) {
        return figure(kind).map(OptionFigure::figure).filter(Figure::decided).flatMap(figure -> switch (kind) {
            case WRITE_OUTAGE ->
                Optional.of(
                        switch (until) {
                            case ITSELF -> "writes go on without an operator";
                            case PROMOTION -> "writes stop until a standby is promoted";
                            case RECOVERY -> "writes stop until the failure is repaired";
                        });
            case ANOMALIES -> Optional.of(figure.least() > 0 ? "the anomaly happens" : "the anomaly is prevented");
            // No loss is luck for an option that may lose writes.
            case MISSING_WRITES ->
                figure.least() > 0
                        ? Optional.of("acknowledged writes go missing")
                        : Optional.of("every acknowledged write stays").filter(_ -> !option.mayLoseWrites());
            case WRITE_LATENCY, APPLICATION_OUTAGE -> Optional.empty();
        });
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
            return switch (option.onCluster() ? StoreKind.Service.NONE : store.service()) {
                case ETCD -> Suggestion.of("%s --etcd %d", run, option.members());
                case POSTGRES -> Suggestion.of("%s --postgres %d", run, option.members());
                case NODES -> Suggestion.of("%s --nodes %d", run, option.members());
                case NONE -> Suggestion.of("%s --site NAME", run);
            };
        }
        if (site.equals("lab") && option.onCluster()) {
            return Suggestion.of("%s --site NAME", run);
        }
        return site.equals("lab") ? run : Suggestion.of("%s --site %s", run, site);
    }
}
