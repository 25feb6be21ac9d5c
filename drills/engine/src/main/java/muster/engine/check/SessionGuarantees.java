package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.engine.check.session.GuaranteeResult;
import muster.engine.check.session.Sessions;
import muster.engine.evidence.Evidence;

/**
 * The four session guarantees (Terry et al. 1994) hold for clients that read from different servers. Every client reads its own earlier
 * writes and never reads older values than before. No server shows a write without the writes that it depends on. A read only counts as a
 * violation if real time proves that its value is older. Undecided if fewer than ten local reads succeeded, or if no guarantee applies to
 * any read.
 */
@JsonTypeName("session-guarantees")
public record SessionGuarantees() implements Check {

    @Override
    public String id() {
        return "session-guarantees";
    }

    @Override
    public String allows() {
        return "no violation of the four guarantees";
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
        Optional<GuaranteeResult> broken =
                all.stream().filter(kept -> kept.broken() > 0).findFirst();
        if (broken.isPresent()) {
            return SessionFigures.broken(evidence, broken.get(), measured);
        }
        String idle = all.stream()
                .filter(kept -> kept.judged() == 0)
                .map(kept -> kept.guarantee().id())
                .collect(Collectors.joining(", "));
        if (!idle.isEmpty()) {
            return new Verdict.Undecided(measured, "No read tested %s.".formatted(idle));
        }
        return IncompleteRun.judged(
                evidence,
                new Verdict.Holds(measured, "No read returned older data than its client had written or read before."));
    }

    @Override
    public Optional<CheckFigures> counts(Evidence evidence) {
        return SessionFigures.counts(evidence);
    }
}
