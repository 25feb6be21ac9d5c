package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import muster.engine.check.session.Guarantee;
import muster.engine.check.session.GuaranteeResult;
import muster.engine.check.session.Sessions;
import muster.engine.evidence.Evidence;

/**
 * Exactly the listed session guarantees were violated for some client. This shows what a client experiences that reads from a lagging
 * server. Undecided in the same cases as {@link SessionGuarantees}.
 *
 * @param named the guarantees, at least one
 */
@JsonTypeName("broken-guarantees")
public record BrokenGuarantees(Set<Guarantee> named) implements Check {

    public BrokenGuarantees {
        named = Set.copyOf(named);
    }

    @Override
    public String id() {
        return "broken-guarantees";
    }

    @Override
    public String allows() {
        return "%s violated, and no other guarantee"
                .formatted(named.stream().sorted().map(Guarantee::id).collect(Collectors.joining(", ")));
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        Optional<String> unsupported = SessionFigures.notApplicable(evidence);
        if (unsupported.isPresent()) {
            return new Verdict.Undecided("not measured", unsupported.get());
        }
        List<GuaranteeResult> all = Sessions.decide(evidence.ops()).orElse(null);
        if (all == null) {
            return SessionFigures.REPEATED;
        }
        String measured = SessionFigures.measured(all);
        String idle = all.stream()
                .filter(kept -> kept.judged() == 0)
                .map(kept -> kept.guarantee().id())
                .collect(Collectors.joining(", "));
        Optional<GuaranteeResult> other = all.stream()
                .filter(kept -> kept.broken() > 0 && !named.contains(kept.guarantee()))
                .findFirst();
        if (other.isPresent()) {
            return SessionFigures.broken(evidence, other.get(), measured);
        }
        if (!idle.isEmpty()) {
            return new Verdict.Undecided(measured, "No read tested %s.".formatted(idle));
        }
        List<String> held = all.stream()
                .filter(kept -> kept.broken() == 0 && named.contains(kept.guarantee()))
                .map(kept -> "%s was violated by none of %s"
                        .formatted(kept.guarantee().id(), Quantities.count(kept.judged(), "read")))
                .toList();
        if (!held.isEmpty()) {
            return new Verdict.Broken(measured, String.join("; ", held) + ".", held);
        }
        return IncompleteRun.judged(
                evidence,
                new Verdict.Holds(
                        measured,
                        all.stream()
                                .filter(kept -> named.contains(kept.guarantee()))
                                .map(SessionFigures::sentence)
                                .collect(Collectors.joining(" "))));
    }

    @Override
    public Optional<CheckFigures> counts(Evidence evidence) {
        return SessionFigures.counts(evidence);
    }
}
