package muster.engine.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.check.Gap;
import muster.engine.check.IncompleteRun;
import muster.engine.check.OutageAccount;
import muster.engine.check.Quantities;
import muster.engine.check.RestoredToMark;
import muster.engine.check.Sentences;
import muster.engine.check.ServiceReturns;
import muster.engine.check.WriteAccounting;
import muster.engine.drill.Observation;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.member.Terminology;

/**
 * Says what the system gave up under stress: the worst result first, then the cost, then what is broken or undecided.
 *
 * @param sentence one sentence of at most {@link Sentences#HEADLINE_WORDS} words. For a load of reads and writes it names no member, so that
 *     the runbook of another cluster can quote it
 * @param details the rest; may be empty
 */
record Headline(String sentence, String details) {
    /** Before a plain word, which may get a capital, unlike the name of a member. */
    private static final Pattern CLAUSE_END = Pattern.compile("[:;] ([a-z])(?=[a-z]* )");

    static Headline of(
            Evidence evidence,
            List<Findings.CheckResult> verdicts,
            Outage outage,
            WriteAccounting accounting,
            Optional<MeasuredThroughput> throughput) {
        String result = missedFault(evidence)
                .orElseGet(() -> ProbeSentences.around(
                        result(evidence, verdicts, outage, accounting), evidence, verdicts, outage));
        return qualified(throughput.map(measured -> measured.sentence() + " ").orElse("") + result, evidence, verdicts);
    }

    /**
     * Returns the headline of a run with a client program.
     *
     * @param own the program's own sentences; without any, the worst verdict explains the run
     */
    static Headline ofProgram(Evidence evidence, List<Findings.CheckResult> verdicts, Optional<String> own) {
        String main = missedFault(evidence)
                .or(() -> own)
                .or(() -> Stream.of(VerdictKind.BROKEN, VerdictKind.HOLDS, VerdictKind.UNDECIDED)
                        .flatMap(verdict -> with(verdict, verdicts))
                        .map(Findings.CheckResult::why)
                        .findFirst())
                .orElse("Nothing was checked.");
        return qualified(main, evidence, verdicts);
    }

    private static Headline qualified(String result, Evidence evidence, List<Findings.CheckResult> verdicts) {
        // A short outage is no comfort if the store never came back.
        String main = result
                + find(ServiceReturns.ID, VerdictKind.BROKEN, verdicts)
                        .map(Findings.CheckResult::why)
                        .filter(why -> !why.equals(result))
                        .map(why -> " " + why)
                        .orElse("");
        Optional<String> cut = IncompleteRun.why(evidence);
        if (cut.isPresent()) {
            return split(
                    "%s. Until then: %s".formatted(Sentences.capital(cut.get()), main),
                    "The run did not reach its end.");
        }
        String undecided = with(VerdictKind.UNDECIDED, verdicts)
                .map(Findings.CheckResult::check)
                .collect(Collectors.joining(", "));
        return split(
                undecided.isEmpty() ? main : "%s Undecided: %s.".formatted(main, undecided),
                Stream.of(VerdictKind.BROKEN, VerdictKind.UNDECIDED)
                        .flatMap(verdict -> with(verdict, verdicts))
                        .findFirst()
                        .map(worst -> "The check %s is %s.".formatted(worst.check(), worst.verdict()))
                        .orElse("Every check holds."));
    }

    /**
     * A long first sentence ends at its colon or semicolon.
     *
     * @param plain the headline if that is still too long, as a sentence that quotes a program may be
     */
    private static Headline split(String text, String plain) {
        String parted =
                CLAUSE_END.matcher(text).replaceFirst(end -> ". " + end.group(1).toUpperCase(Locale.ROOT));
        return Stream.of(text, parted)
                .filter(Sentences::beginsWithHeadline)
                .findFirst()
                .map(fit -> new Headline(
                        Sentences.first(fit),
                        fit.substring(Sentences.first(fit).length()).strip()))
                .orElse(new Headline(plain, text));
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

    private static String result(
            Evidence evidence, List<Findings.CheckResult> verdicts, Outage outage, WriteAccounting accounting) {
        if (outage.gap().isEmpty()) {
            return outage.writes() == 0
                    ? "Nothing was measured: no write was attempted."
                    : "No write was acknowledged: all of %s failed."
                            .formatted(Quantities.count(outage.writes(), "write"));
        }
        Optional<String> doubt = RunFigures.outageDoubt(verdicts)
                .filter(_ -> !outage.gap().get().open()
                        && IncompleteRun.why(evidence).isEmpty());
        String cost = doubt.isPresent()
                ? "writes paused for at most %s (undecided)"
                        .formatted(Quantities.length(outage.gap().get().mostNanos()))
                : cost(evidence, outage)
                        + (find(RunFigures.WRITE_GAP, VerdictKind.BROKEN, verdicts)
                                        .isPresent()
                                ? " (broken)"
                                : "");
        List<String> sentences = new ArrayList<>();
        find("linearizable", VerdictKind.BROKEN, verdicts)
                .ifPresent(broken -> sentences.add("The history is not linearizable. " + broken.why()));
        if (accounting.missing().isEmpty()) {
            sentences.add(joined(
                    cost,
                    accounting.readBack()
                            ? "every acknowledged write survived"
                            : "whether every acknowledged write survived was not checked"));
        } else {
            sentences.add(joined(missing(verdicts, accounting), cost));
        }
        doubt.ifPresent(why -> sentences.add(Sentences.capital(why) + "."));
        if (!accounting.diverged().isEmpty()) {
            sentences.add("What was discarded existed only on the losing side, and is salvaged to %s."
                    .formatted(evidence.events(Event.Salvaged.class).stream()
                            .map(Event.Salvaged::file)
                            .distinct()
                            .collect(Collectors.joining(", "))));
        }
        return String.join(" ", sentences);
    }

    private static String joined(String first, String second) {
        String both = "%s; %s.".formatted(Sentences.capital(first), second);
        return Sentences.beginsWithHeadline(both)
                ? both
                : "%s. %s.".formatted(Sentences.capital(first), Sentences.capital(second));
    }

    private static String cost(Evidence evidence, Outage outage) {
        Gap gap = outage.gap().orElseThrow();
        if (gap.open()) {
            return "writes stopped at %s and had not returned %s later, when the load ended"
                    .formatted(
                            Quantities.moment(evidence, gap.window().fromNanos()), Quantities.length(gap.leastNanos()));
        }
        OutageAccount account = outage.account().orElseThrow();
        String own = RunFigures.storePart(account).bounds();
        String stopped = Terminology.of(evidence.facts().store()).stopped();
        if (account.until() != OutageAccount.Until.ITSELF) {
            return "%s until the %s and %s more".formatted(stopped, account.until(), own);
        }
        if (outage.noticeable()) {
            return "for %s %s".formatted(own, stopped);
        }
        return (gap.mostNanos() > outage.jitter().toNanos()
                        ? "writes paused for %s"
                        : "writes continued (longest pause %s)")
                .formatted(own);
    }

    private static String missing(List<Findings.CheckResult> verdicts, WriteAccounting accounting) {
        int lost = accounting.lost().size();
        int diverged = accounting.diverged().size();
        // Writes that a restore had to discard do not count as lost if the check of the restore holds.
        String fate = find("restored-to-snapshot", VerdictKind.HOLDS, verdicts)
                        .or(() -> find(new RestoredToMark().id(), VerdictKind.HOLDS, verdicts))
                        .isPresent()
                ? " discarded by the restore"
                : " lost";
        return lost == 0
                ? writesWere(diverged) + " discarded"
                : writesWere(lost)
                        + fate
                        + (diverged == 0 ? "" : " and %s discarded".formatted(Quantities.grouped(diverged)));
    }

    private static String writesWere(long number) {
        return Quantities.count(number, "acknowledged write") + (number == 1 ? " was" : " were");
    }

    private static Stream<Findings.CheckResult> with(VerdictKind verdict, List<Findings.CheckResult> verdicts) {
        return verdicts.stream().filter(judged -> judged.verdict() == verdict);
    }

    private static Optional<Findings.CheckResult> find(
            String check, VerdictKind verdict, List<Findings.CheckResult> verdicts) {
        return with(verdict, verdicts)
                .filter(judged -> judged.check().equals(check))
                .findFirst();
    }
}
