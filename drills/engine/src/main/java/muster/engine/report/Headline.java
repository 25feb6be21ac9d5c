package muster.engine.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.check.Gap;
import muster.engine.check.IncompleteRun;
import muster.engine.check.Quantities;
import muster.engine.check.QuorumLoss;
import muster.engine.check.ServiceReturns;
import muster.engine.check.WriteAccounting;
import muster.engine.drill.Observation;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.member.Terminology;

/** Summarizes in one sentence what the system gave up under stress: the worst result first, then the cost, then what is undecided. */
final class Headline {

    private Headline() {}

    static String of(
            Evidence evidence, List<Findings.CheckResult> verdicts, Outage outage, WriteAccounting accounting) {
        return qualified(main(evidence, verdicts, outage, accounting), evidence, verdicts);
    }

    /**
     * Returns the headline of a run with a client program.
     *
     * @param own the program's own sentence; without one, the worst verdict explains the run
     */
    static String ofProgram(Evidence evidence, List<Findings.CheckResult> verdicts, Optional<String> own) {
        String main = missedFault(evidence)
                .or(() -> own)
                .or(() -> Stream.of(VerdictKind.BROKEN, VerdictKind.HOLDS, VerdictKind.UNDECIDED)
                        .flatMap(verdict -> verdicts.stream().filter(judged -> judged.verdict() == verdict))
                        .map(Findings.CheckResult::why)
                        .findFirst())
                .orElse("Nothing was checked.");
        return qualified(main, evidence, verdicts);
    }

    private static String qualified(String result, Evidence evidence, List<Findings.CheckResult> verdicts) {
        // A short outage is no comfort if the store never came back.
        String main = verdicts.stream()
                .filter(judged -> judged.check().equals(ServiceReturns.ID) && judged.verdict() == VerdictKind.BROKEN)
                .map(Findings.CheckResult::why)
                .filter(why -> !why.equals(result))
                .findFirst()
                .map(why -> result + " " + why)
                .orElse(result);
        Optional<String> cut = IncompleteRun.why(evidence);
        if (cut.isPresent()) {
            return "%s. Until then: %s".formatted(capital(cut.get()), main);
        }
        String undecided = verdicts.stream()
                .filter(judged -> judged.verdict() == VerdictKind.UNDECIDED)
                .map(Findings.CheckResult::check)
                .collect(Collectors.joining(", "));
        return undecided.isEmpty() ? main : "%s Undecided: %s.".formatted(main, undecided);
    }

    private static Optional<String> missedFault(Evidence evidence) {
        if (!evidence.events(Event.FaultIneffective.class).isEmpty()) {
            return Optional.of("The fault had no effect, so nothing was tested.");
        }
        boolean practised = Observation.named(evidence.facts().drill()).isPresent();
        return !practised && !evidence.events(Event.FaultEndedEarly.class).isEmpty()
                ? Optional.of("The fault ended early: something else reverted it before the drill did.")
                : Optional.empty();
    }

    private static String main(
            Evidence evidence, List<Findings.CheckResult> verdicts, Outage outage, WriteAccounting accounting) {
        Optional<String> missed = missedFault(evidence);
        if (missed.isPresent()) {
            return missed.get();
        }
        if (outage.gap().isEmpty()) {
            return outage.writes() == 0
                    ? "Nothing was measured: no write was attempted."
                    : "No write was acknowledged: all of %s failed."
                            .formatted(Quantities.count(outage.writes(), "write"));
        }
        Optional<Findings.CheckResult> inconsistent = verdicts.stream()
                .filter(judged -> judged.check().equals("linearizable") && judged.verdict() == VerdictKind.BROKEN)
                .findFirst();
        String cost = cost(evidence, verdicts, outage, outage.gap().get());
        if (inconsistent.isPresent()) {
            return "%s The history is not linearizable. %s; %s."
                    .formatted(inconsistent.get().why(), cost, survival(evidence, verdicts, accounting));
        }
        if (!accounting.missing().isEmpty()) {
            return "%s. %s.".formatted(capital(missing(evidence, verdicts, accounting)), cost);
        }
        return "%s; %s.".formatted(cost, survival(evidence, verdicts, accounting));
    }

    private static String cost(Evidence evidence, List<Findings.CheckResult> verdicts, Outage outage, Gap gap) {
        Optional<String> doubt = RunFigures.outageDoubt(verdicts);
        if (doubt.isPresent() && !gap.open() && IncompleteRun.why(evidence).isEmpty()) {
            Figure paused = Figure.between(Figure.Unit.NANOSECONDS, gap.leastNanos(), gap.mostNanos());
            return "Writes paused for " + paused.undecided(doubt.get()).text();
        }
        if (!outage.noticeable()) {
            return (gap.mostNanos() > outage.jitter().toNanos()
                            ? "Writes paused for at most %s"
                            : "Writes continued (longest pause %s)")
                    .formatted(Quantities.length(gap.mostNanos()));
        }
        if (gap.open()) {
            return "Writes stopped at %s and had not returned %s later, when the load ended"
                    .formatted(Quantities.moment(gap.window().fromNanos()), Quantities.length(gap.leastNanos()));
        }
        String stopped = Terminology.of(evidence.facts().store()).stopped();
        return QuorumLoss.of(evidence)
                .filter(loss -> gap.window().fromNanos() < loss.window().toNanos()
                        && gap.window().toNanos() > loss.window().toNanos())
                .map(loss -> "For %s %s: as long as %d of %d members were down, and %s more"
                        .formatted(
                                outage.length(),
                                stopped,
                                loss.dead().size(),
                                evidence.facts().members().size(),
                                Quantities.length(
                                        gap.window().toNanos() - loss.window().toNanos())))
                .orElseGet(() -> Promotions.first(evidence, gap.window().fromNanos())
                        .filter(promotion -> promotion.atNanos() < gap.window().toNanos())
                        .map(promotion -> split(outage, gap, promotion))
                        .orElseGet(() -> "For %s %s".formatted(outage.length(), stopped)));
    }

    /**
     * Describes an outage with a promotion by the drill. The time before the promotion is the drill's own wait, and not time that the store
     * needed.
     */
    private static String split(Outage outage, Gap gap, Promotions.PromotionStart promotion) {
        return "%s after the promotion of %s began, writes resumed; with the wait before it, the outage lasted %s"
                .formatted(
                        Quantities.length(gap.window().toNanos() - promotion.atNanos()),
                        promotion.member(),
                        outage.length());
    }

    private static String survival(Evidence evidence, List<Findings.CheckResult> verdicts, WriteAccounting accounting) {
        if (!accounting.readBack()) {
            return "whether every acknowledged write survived was not checked";
        }
        return accounting.missing().isEmpty()
                ? "every acknowledged write survived"
                : missing(evidence, verdicts, accounting);
    }

    private static String missing(Evidence evidence, List<Findings.CheckResult> verdicts, WriteAccounting accounting) {
        List<String> parts = new ArrayList<>();
        if (!accounting.diverged().isEmpty()) {
            parts.add("%s existed only on the losing side, salvaged to %s"
                    .formatted(
                            Quantities.count(accounting.diverged().size(), "acknowledged write"),
                            evidence.events(Event.Salvaged.class).stream()
                                    .map(Event.Salvaged::file)
                                    .distinct()
                                    .collect(Collectors.joining(", "))));
        }
        if (!accounting.lost().isEmpty()) {
            // Writes that a restore had to discard do not count as lost if the check of the restore holds.
            boolean restored = verdicts.stream()
                    .anyMatch(judged ->
                            judged.check().equals("restored-to-snapshot") && judged.verdict() == VerdictKind.HOLDS);
            parts.add(countWithVerb(accounting.lost().size(), "acknowledged write")
                    + (restored ? " discarded by the restore" : " lost"));
        }
        return String.join("; ", parts);
    }

    private static String countWithVerb(long number, String what) {
        return "%s %s".formatted(Quantities.count(number, what), number == 1 ? "was" : "were");
    }

    private static String capital(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
