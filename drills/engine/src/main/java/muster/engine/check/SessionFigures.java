package muster.engine.check;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.engine.call.Operation;
import muster.engine.check.session.GuaranteeResult;
import muster.engine.check.session.Sessions;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/** Formats the results of the session guarantees. */
final class SessionFigures {

    /** With fewer local reads, there is no statement about clients that read from a replica. */
    private static final int NEEDED = 10;

    static final Verdict REPEATED = new Verdict.Undecided("not measured", "A value was written twice.");

    private SessionFigures() {}

    /** Returns why the run says nothing about the guarantees; empty if it has enough local reads. */
    static Optional<String> notApplicable(Evidence evidence) {
        OperationList calls = evidence.calls();
        long local = calls.where(index -> calls.kind(index) == Operation.Kind.LOCAL_READ && calls.acknowledged(index))
                .size();
        if (local < NEEDED) {
            return Optional.of("Only %s answered; %d are needed."
                    .formatted(
                            local == 1 ? "1 local read was" : Quantities.grouped(local) + " local reads were", NEEDED));
        }
        return Optional.empty();
    }

    static String measured(List<GuaranteeResult> all) {
        String broken = all.stream()
                .filter(kept -> kept.broken() > 0)
                .map(kept -> "%s %s of %s"
                        .formatted(
                                kept.guarantee().id(),
                                Quantities.grouped(kept.broken()),
                                Quantities.count(kept.judged(), "read")))
                .collect(Collectors.joining(", "));
        return broken.isEmpty()
                ? "0 of %s"
                        .formatted(Quantities.count(
                                all.stream()
                                        .mapToLong(GuaranteeResult::judged)
                                        .max()
                                        .orElse(0),
                                "read"))
                : broken;
    }

    static Verdict broken(Evidence evidence, GuaranteeResult kept, String measured) {
        return Verdict.Broken.ofCalls(
                evidence,
                measured,
                sentence(kept),
                Objects.requireNonNull(kept.first()).witness());
    }

    static Optional<CheckFigures> counts(Evidence evidence) {
        return Sessions.decide(evidence.ops())
                .map(all -> new CheckFigures(
                        List.of("Guarantee", "Reads checked", "Broken", "First at"),
                        all.stream()
                                .map(kept -> CheckFigures.row(
                                        kept.guarantee().id(),
                                        Quantities.grouped(kept.judged()),
                                        Quantities.grouped(kept.broken()),
                                        kept.first() == null
                                                ? "–"
                                                : Quantities.moment(
                                                        evidence,
                                                        kept.first()
                                                                .witness()
                                                                .getLast()
                                                                .sentNanos())))
                                .toList()));
    }

    static String sentence(GuaranteeResult kept) {
        return "%s: %s"
                .formatted(
                        kept.guarantee().id(),
                        Objects.requireNonNull(kept.first()).sentence());
    }
}
