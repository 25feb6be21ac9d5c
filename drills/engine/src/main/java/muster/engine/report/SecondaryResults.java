package muster.engine.report;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import muster.engine.check.LeaderTerm;
import muster.engine.check.LeaderTerms;
import muster.engine.check.WriteAccounting;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.member.Member;
import muster.engine.member.Prediction;
import muster.engine.member.Terminology;
import muster.engine.member.Timers;
import org.jspecify.annotations.Nullable;

/** Analyzes the secondary stores of a run. */
final class SecondaryResults {

    private SecondaryResults() {}

    static List<Findings.SecondaryFindings> of(Evidence evidence) {
        return evidence.secondary().stream().map(SecondaryResults::row).toList();
    }

    private static Findings.SecondaryFindings row(Evidence secondary) {
        Evidence later = secondary.sinceInjection();
        return new Findings.SecondaryFindings(
                secondary.facts().store(),
                secondary.facts().storeVersion(),
                GapTable.writes(later),
                GapTable.writesEach(later),
                GapTable.answersEach(later),
                FigureTables.writeCounts(secondary, WriteAccounting.of(secondary)),
                comparison(later),
                FigureTables.elections(secondary),
                shares(secondary),
                MemberLanes.of(secondary));
    }

    /** Returns the store's members on nodes where a fault was injected. */
    static List<String> hit(Evidence secondary) {
        Set<String> nodes = secondary.events(Event.FaultIntended.class).stream()
                .map(Event.FaultIntended::node)
                .collect(Collectors.toSet());
        return secondary.facts().members().stream()
                .filter(member -> nodes.contains(member.node()))
                .map(Member::name)
                .toList();
    }

    /** Returns the leader at the time of the first fault; empty if none was known. */
    private static Optional<String> leaderAtFirstFault(Evidence secondary) {
        long from = secondary.faultWindow().map(span -> span.fromNanos()).orElse(Long.MAX_VALUE);
        return LeaderTerms.of(secondary).terms().stream()
                .filter(term -> term.fromNanos() <= from)
                .map(LeaderTerm::leader)
                .reduce((before, after) -> after);
    }

    private static Findings.@Nullable Comparison comparison(Evidence secondary) {
        Timers timers = secondary.facts().timers();
        Optional<String> led = leaderAtFirstFault(secondary);
        if (timers == null || led.isEmpty()) {
            return null;
        }
        Prediction prediction =
                hit(secondary).contains(led.get()) ? new Prediction.OneElection(timers) : new Prediction.NoGap();
        return PredictionComparison.of(secondary.predicted(prediction), Outage.of(secondary));
    }

    private static String shares(Evidence secondary) {
        List<String> hit = hit(secondary);
        if (hit.isEmpty()) {
            return "none of its members was on an affected node";
        }
        String leader = Terminology.of(secondary.facts().store()).leader();
        return hit.stream()
                .map(member ->
                        leaderAtFirstFault(secondary).filter(member::equals).isPresent()
                                ? "%s, which was the %s".formatted(member, leader)
                                : "%s, not the %s".formatted(member, leader))
                .collect(Collectors.joining("; "));
    }
}
