package muster.engine.report;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.application.ApplicationEvent;
import muster.engine.check.AsPredicted;
import muster.engine.check.DrainCompletes;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;

/** Says in a headline what the probes saw. */
final class ProbeSentences {

    private ProbeSentences() {}

    /** Adds them to the sentences about the store. They come first if the drill was about the applications, and the store broke no check. */
    static String around(String ofStore, Evidence evidence, List<Findings.CheckResult> verdicts, Outage outage) {
        List<ProbeResult> probes = ProbeResult.of(evidence, verdicts);
        if (probes.isEmpty()) {
            return ofStore;
        }
        Set<String> own = Set.of(new AsPredicted().id(), new DrainCompletes().id());
        boolean first = probes.stream().anyMatch(probe -> probe.predicted() != null)
                && verdicts.stream()
                        .noneMatch(each -> each.verdict() == VerdictKind.BROKEN && !own.contains(each.check()));
        boolean blocked = evidence.applicationEvents(ApplicationEvent.DrainEnded.class).stream()
                .anyMatch(ApplicationEvent::problem);
        String seen =
                (blocked ? "The drain did not complete. " : "") + worst(probes) + returns(evidence, probes, outage);
        return first ? seen + " " + ofStore : ofStore + " " + seen;
    }

    private static String worst(List<ProbeResult> probes) {
        List<ProbeResult> failed =
                probes.stream().filter(probe -> probe.failed() > 0).toList();
        return failed.stream()
                .max(Comparator.comparingInt(ProbeResult::failed))
                .map(worst -> (probes.size() == 1
                                ? "Probe "
                                : "%d of %d probes had failures, most of all ".formatted(failed.size(), probes.size()))
                        + "%s: %s.".formatted(worst.name(), worst.summary()))
                .orElse("No call of a probe failed.");
    }

    private static String returns(Evidence evidence, List<ProbeResult> probes, Outage outage) {
        Stream<String> store = outage
                .gap()
                .filter(gap -> outage.noticeable() && !gap.open())
                // A store that served when the recovery began did not come back; its longest pause only came later.
                .filter(gap -> evidence.events(Event.FaultRecovered.class).stream()
                        .anyMatch(recovered ->
                                gap.window().fromNanos() <= recovered.command().fromNanos()))
                .flatMap(gap -> ProbeResult.sinceRecovery(evidence, gap.ended()))
                .map(back -> evidence.facts().store() + " " + back.bounds())
                .stream();
        List<String> back = probes.stream()
                .flatMap(probe ->
                        Stream.ofNullable(probe.afterRecovery()).map(time -> probe.name() + " " + time.bounds()))
                .toList();
        return back.isEmpty()
                ? ""
                : " Back after the recovery began: %s."
                        .formatted(Stream.concat(store, back.stream()).collect(Collectors.joining(", ")));
    }
}
