package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.call.Interval;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;
import muster.engine.member.Member;

/**
 * Limits how long a member does not answer local reads. For each member, with or without a fault, it measures the longest time between two
 * consecutive responses since the first fault. The result is an interval (see {@link Gaps}), widened by Muster's own scheduling delays at
 * its ends.
 *
 * <p>Undecided if the interval contains the limit, if scheduling delays were not measured, if the cluster was not steady before the fault
 * (see {@link Baseline}), or if a member got fewer than ten reads per length of the limit during the fault.
 *
 * @param atMost the longest allowed time
 */
@JsonTypeName("local-read-gap")
public record LocalReadGap(Duration atMost) implements Check, Check.Limit {

    private static final int ATTEMPTS_PER_LIMIT = 10;

    @Override
    public String id() {
        return "local-read-gap";
    }

    @Override
    public String allows() {
        return "at most %s at each member".formatted(Quantities.length(atMost));
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        if (evidence.worstStallNanos().isEmpty()) {
            return new Verdict.Undecided(
                    "not measured", "Muster's own pauses were not measured, so a gap may be one of them.");
        }
        List<String> figures = new ArrayList<>();
        List<String> broken = new ArrayList<>();
        List<String> doubts = new ArrayList<>();
        Optional<String> exceeded = Optional.empty();
        OperationList calls = evidence.calls();
        for (Member member : evidence.facts().members()) {
            OperationList reads = calls.where(
                    index -> calls.kind(index).local() && calls.endpoint(index).equals(member.name()));
            evaluate(evidence, member.name(), reads, figures, broken, doubts);
            exceeded = exceeded.or(
                    () -> Baseline.gap(evidence, reads, atMost, "local read of %s".formatted(member.name())));
        }
        return Baseline.judged(evidence, verdict(evidence, String.join("; ", figures), broken, doubts), exceeded);
    }

    private static Verdict verdict(Evidence evidence, String measured, List<String> broken, List<String> doubts) {
        if (!broken.isEmpty()) {
            return new Verdict.Broken(measured, String.join("; ", broken) + ".", broken);
        }
        if (!doubts.isEmpty()) {
            return new Verdict.Undecided(measured, String.join("; ", doubts) + ".");
        }
        return IncompleteRun.judged(
                evidence, new Verdict.Holds(measured, "Every member continued to answer local reads."));
    }

    private void evaluate(
            Evidence evidence,
            String member,
            OperationList reads,
            List<String> figures,
            List<String> broken,
            List<String> doubts) {
        long answered = reads.where(reads::acknowledged).size();
        String counted =
                "%s %s of %s".formatted(member, Quantities.grouped(answered), Quantities.grouped(reads.size()));
        Optional<Gap> found = Gaps.longest(reads, evidence.judged(), evidence::stallNanosAt);
        if (found.isEmpty()) {
            figures.add(counted);
            (reads.isEmpty() ? doubts : broken)
                    .add(
                            reads.isEmpty()
                                    ? "%s received no local read".formatted(member)
                                    : "%s answered none of %s"
                                            .formatted(member, Quantities.count(reads.size(), "local read")));
            return;
        }
        Gap gap = found.get();
        figures.add("%s, longest gap %s".formatted(counted, gap.describe()));
        if (gap.leastNanos() - Baseline.earlyNanos(evidence, gap) > atMost.toNanos()) {
            broken.add("%s answered no local read for %s from %s on"
                    .formatted(
                            member,
                            gap.describe(),
                            Quantities.moment(evidence, gap.window().fromNanos())));
        } else if (gap.open() || gap.mostNanos() > atMost.toNanos()) {
            doubts.add("whether %s answered none for more than %s cannot be determined"
                    .formatted(member, Quantities.length(atMost)));
        } else if (tooSparse(evidence, reads)) {
            doubts.add("%s got too few reads during the fault".formatted(member));
        }
    }

    private boolean tooSparse(Evidence evidence, OperationList reads) {
        Interval window = evidence.faultWindow()
                .orElseGet(() -> new Interval(
                        reads.getFirst().sentNanos(), reads.getLast().sentNanos()));
        long attempts = reads.where(index ->
                        reads.sentNanos(index) >= window.fromNanos() && reads.sentNanos(index) <= window.toNanos())
                .size();
        return attempts < Math.ceilDiv(window.widthNanos() * ATTEMPTS_PER_LIMIT, Math.max(1, atMost.toNanos()));
    }
}
