package muster.engine.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import muster.engine.call.Interval;
import muster.engine.check.Check;
import muster.engine.check.CheckFigures;
import muster.engine.check.DurationLimit;
import muster.engine.check.FaultEffective;
import muster.engine.check.Quantities;
import muster.engine.check.RedundancyReturns;
import muster.engine.check.SecondaryLostWrites;
import muster.engine.check.ServiceReturns;
import muster.engine.check.Verdict;
import muster.engine.check.WriteAccounting;
import muster.engine.check.WriteGap;
import muster.engine.drill.Drill;
import muster.engine.drill.Step;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import muster.engine.history.OperationList;
import muster.engine.member.StatusSample;
import muster.engine.workload.ComparedWorkload;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantComparison;
import muster.engine.workload.Workload;
import org.jspecify.annotations.Nullable;

/** Analyzes the evidence of a run. This is a pure function: the same evidence always gives the same report, on any machine. */
public final class Reporter {

    private Reporter() {}

    /** Creates the report of a run only from the run's own folder. */
    public static Report report(Drill drill, Evidence evidence) {
        return report(drill, evidence, Set.of());
    }

    /**
     * Creates the report of a run.
     *
     * @param closedFaults the numbers of the faults that the ledger marks as recovered. The journal may not have this information, if it could
     *     not be written any more, or if Muster was killed and a later process recovered the faults
     */
    public static Report report(Drill drill, Evidence evidence, Set<Integer> closedFaults) {
        Evidence readsAndWrites = drill.program().isEmpty() || drill.expect().isEmpty()
                ? evidence
                : evidence.withCalls(evidence.ops().stream()
                        .map(drill.workload()::asReadOrWrite)
                        .toList());
        List<Findings.CheckResult> verdicts = checks(drill).stream()
                .map(check -> judged(check, drill.expect().contains(check) ? readsAndWrites : evidence))
                .toList();
        Optional<Interval> fault = evidence.disturbance()
                .or(() -> InferredFault.of(evidence)
                        .filter(_ -> drill.program().isEmpty())
                        .map(InferredFault::window));
        WriteAccounting accounting = WriteAccounting.of(evidence);
        Outage outage = Outage.of(evidence);
        List<String> unrecovered = UnrecoveredFaults.remedies(evidence, closedFaults);
        Optional<MeasuredThroughput> throughput = MeasuredThroughput.of(drill.load(), evidence);
        Headline headline = drill.program()
                .map(program -> Headline.ofProgram(
                        evidence, verdicts, attempt(() -> program.headline(evidence), _ -> Optional.empty())))
                .orElseGet(() -> Headline.of(evidence, verdicts, outage, accounting, throughput));
        // If this fails, the verdicts of the same comparison say why.
        Optional<VariantComparison> variants = drill.workload() instanceof ComparedWorkload compared
                ? attempt(() -> Optional.of(VariantComparison.of(compared, evidence)), _ -> Optional.empty())
                : Optional.empty();
        boolean failover = drill.program().isEmpty()
                || (!drill.onProgram() && evidence.faultWindow().isPresent() && variants.isEmpty());
        Findings findings = new Findings(
                Findings.SCHEMA,
                ExitCode.of(evidence, verdicts, unrecovered),
                headline.sentence(),
                evidence.facts(),
                fault.map(Interval::fromNanos).orElse(0L),
                endNanos(evidence),
                fault.orElse(null),
                verdicts,
                failover ? Phases.of(evidence, outage) : List.of(),
                GapTable.of(evidence),
                TrafficTable.longestCall(evidence).orElse(null),
                FigureTables.writeCounts(evidence, accounting),
                FigureTables.elections(evidence),
                PredictionComparison.of(evidence, outage),
                FigureTables.instrument(evidence),
                MemberLanes.of(evidence),
                TrafficTable.of(evidence),
                throughput.orElse(null),
                PromotionTable.of(drill, evidence, accounting),
                SecondaryResults.of(evidence),
                MergedTimeline.of(evidence, fault.map(Interval::fromNanos).orElse(0L)),
                unrecovered,
                Stream.concat(evidence.doubts().stream(), unsteadyStart(evidence).stream())
                        .toList(),
                drill.program().map(Workload::kind).orElse(null),
                variants.orElse(null),
                headline.details().isEmpty() ? null : headline.details(),
                outage.account().orElse(null),
                TwoLeaders.of(evidence, accounting).orElse(null),
                RunLoad.of(drill.load(), evidence),
                ProbeResult.of(evidence, verdicts),
                Findings.ANALYSIS);
        return new Report(drill, evidence, findings);
    }

    /** Returns the checks that the drill expects, followed by those that apply to every run with a fault or a wait for redundancy. */
    private static List<Check> checks(Drill drill) {
        List<Check> checks = new ArrayList<>(drill.checks());
        List<Step> steps = Step.flatten(drill.timeline()).toList();
        add(checks, new FaultEffective(), steps.stream().anyMatch(Step.Inject.class::isInstance));
        add(checks, new RedundancyReturns(), steps.stream().anyMatch(Step.AwaitRedundancy.class::isInstance));
        Set<String> mistakes = drill.workload().variants().stream()
                .filter(Variant::wrong)
                .map(Variant::name)
                .collect(Collectors.toSet());
        add(checks, new ServiceReturns(mistakes), drill.hasClients() && endsSteadily(drill.timeline()));

        add(checks, new SecondaryLostWrites(), !drill.secondaryStores().isEmpty());
        return checks;
    }

    /** True if a steady step follows the last fault or action. */
    private static boolean endsSteadily(List<Step> timeline) {
        List<Step> afterwards = timeline.reversed().stream()
                .takeWhile(step -> !(step instanceof Step.Inject || step instanceof Step.Perform))
                .toList();
        return afterwards.size() < timeline.size() && afterwards.stream().anyMatch(Step.Steady.class::isInstance);
    }

    private static void add(List<Check> checks, Check check, boolean applies) {
        if (applies && !checks.contains(check)) {
            checks.add(check);
        }
    }

    /** A defect in one check must not cost the report of a fault that was injected already. */
    private static Findings.CheckResult judged(Check check, Evidence evidence) {
        String allows = attempt(() -> allows(check, evidence), failure -> "unknown: " + failure);
        Verdict verdict = attempt(
                () -> check.evaluate(evidence),
                failure -> new Verdict.Undecided("not evaluated", "The check failed: %s.".formatted(failure)));
        return attempt(
                () -> result(check, verdict, allows, check.counts(evidence).orElse(null)),
                failure -> result(check, withoutFigures(verdict, failure), allows, null));
    }

    /** A violation that was found stays one. */
    private static Verdict withoutFigures(Verdict verdict, String failure) {
        String why = "%s Its figures failed: %s.".formatted(verdict.why(), failure);
        return verdict instanceof Verdict.Broken broken
                ? new Verdict.Broken(broken.measured(), why, broken.witness(), broken.calls())
                : new Verdict.Undecided(
                        verdict.measured(), why, verdict instanceof Verdict.Undecided open && open.unsteady());
    }

    private static <T> T attempt(Supplier<T> work, Function<String, T> onFailure) {
        try {
            return work.get();
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            return onFailure.apply(e.toString().replaceAll("[\\s\\p{Cntrl}]+", " "));
        } catch (OutOfMemoryError e) {
            return onFailure.apply("out of memory; repeat it with MUSTER_JAVA_OPTIONS=-Xmx4g muster report");
        }
    }

    private static Findings.CheckResult result(
            Check check, Verdict verdict, String allows, @Nullable CheckFigures counts) {
        return Findings.CheckResult.of(check.id(), verdict, allows, check instanceof Check.Limit, counts);
    }

    /** Describes what a check allows in this run. A predicted limit is given as its actual duration. */
    private static String allows(Check check, Evidence evidence) {
        if (check instanceof WriteGap(DurationLimit.Predicted predicted) && predicted.known(evidence)) {
            return "at most %s, as predicted".formatted(Quantities.length(predicted.in(evidence)));
        }
        return check.allows();
    }

    private static long endNanos(Evidence evidence) {
        OperationList calls = evidence.calls();
        return LongStream.of(
                        evidence.journal().getLast().atNanos(),
                        IntStream.range(0, calls.size())
                                .mapToLong(calls::doneNanos)
                                .filter(nanos -> nanos < Long.MAX_VALUE)
                                .max()
                                .orElse(0),
                        evidence.statusSamples().stream()
                                .mapToLong(StatusSample::answeredNanos)
                                .max()
                                .orElse(0))
                .max()
                .orElse(0);
    }

    private static Optional<String> unsteadyStart(Evidence evidence) {
        long fault = evidence.zeroNanos();
        return evidence.journal().stream()
                .filter(entry -> entry.atNanos() <= fault)
                .map(JournalEntry::event)
                .filter(Event.StepEnded.class::isInstance)
                .map(Event.StepEnded.class::cast)
                .reduce((_, later) -> later)
                .filter(step -> step.doubt() != null)
                .map(step ->
                        "The step before the fault was not steady (%s), so the fault may not be the cause of all that followed."
                                .formatted(step.text()));
    }
}
