package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.stream.IntStream;
import muster.engine.call.Operation;
import muster.engine.check.register.LinearizabilityResult;
import muster.engine.check.register.Registers;
import muster.engine.check.register.Staleness;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * The registers are linearizable: each behaves like a single copy. Local reads are excluded; their staleness is reported separately.
 * The store's own order of the writes must agree with real time too ({@link StoreOrder}). Undecided if no write or no read succeeded, if the
 * history is not well-formed, or if values repeat and the search does not end within its budget.
 */
@JsonTypeName("linearizable")
public record Linearizable() implements Check {

    @Override
    public String id() {
        return "linearizable";
    }

    @Override
    public String allows() {
        return "no violation";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        return switch (Registers.decide(evidence.ops())) {
            case LinearizabilityResult.UnsupportedHistory unsupported ->
                new Verdict.Undecided("not measured", unsupported.why() + ".");
            case LinearizabilityResult.Violated violated ->
                Verdict.Broken.ofCalls(evidence, "register " + violated.key(), violated.sentence(), violated.witness());
            case LinearizabilityResult.Linearizable linearizable ->
                StoreOrder.violation(evidence).orElseGet(() -> holds(evidence, linearizable));
        };
    }

    private static Verdict holds(Evidence evidence, LinearizabilityResult.Linearizable linearizable) {
        if (linearizable.calls() == 0) {
            return new Verdict.Undecided("not measured", "No call was answered.");
        }
        OperationList ops = evidence.calls();
        if (IntStream.range(0, ops.size()).noneMatch(index -> ops.kind(index).onRegister() && ops.wrote(index))) {
            return new Verdict.Undecided("not measured", "No write was acknowledged, so no read could be stale.");
        }
        if (IntStream.range(0, ops.size())
                .noneMatch(index -> ops.acknowledged(index)
                        && (ops.kind(index) == Operation.Kind.READ
                                || ops.kind(index) == Operation.Kind.COMPARE_AND_SET))) {
            return new Verdict.Undecided("not measured", "No read was answered, so no write could be missed.");
        }
        Staleness local = Staleness.of(ops, Operation.Kind.LOCAL_READ);
        String stale = local.reads() == 0
                ? ""
                : " Of %s, which need not be linearizable, %s stale%s."
                        .formatted(
                                Quantities.count(local.reads(), "local read"),
                                local.stale() == 1 ? "1 was" : Quantities.grouped(local.stale()) + " were",
                                local.stale() == 0 ? "" : ", at most by " + Quantities.length(local.mostNanos()));
        return IncompleteRun.judged(
                evidence,
                new Verdict.Holds(
                        Quantities.count(linearizable.calls(), "call"),
                        "%s on %s are linearizable.%s"
                                .formatted(
                                        Quantities.count(linearizable.calls(), "call"),
                                        Quantities.count(linearizable.keys(), "register"),
                                        stale)));
    }
}
