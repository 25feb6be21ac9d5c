package muster.engine.workload;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.engine.call.Operation;
import muster.engine.evidence.Evidence;

/** The operations of one variant, in the order of their start. */
public final class VariantHistory {
    private final Variant variant;
    private final Evidence evidence;
    private final Map<String, List<Operation>> byFunction;
    private final Map<Long, List<Operation>> byParent;
    private final long zeroNanos;

    public VariantHistory(Variant variant, Evidence evidence) {
        this.variant = variant;
        this.evidence = evidence;
        List<Operation> own = evidence.ops().stream()
                .filter(op -> op.kind() == Operation.Kind.FUNCTION && op.key().equals(variant.name()))
                .toList();
        byFunction = own.stream().collect(Collectors.groupingBy(Operation::name));
        byParent = own.stream()
                .filter(op -> op.parent() != null)
                .collect(Collectors.groupingBy(op -> Objects.requireNonNull(op.parent())));
        zeroNanos = evidence.zeroNanos();
    }

    public Variant variant() {
        return variant;
    }

    /** All that the run recorded, with the operations of every variant. */
    public Evidence evidence() {
        return evidence;
    }

    /** Returns the operations of one function. */
    public List<Operation> of(String function) {
        return byFunction.getOrDefault(function, List.of());
    }

    /** Returns the operations of one function that were acknowledged in time. */
    public List<Operation> acknowledged(String function) {
        return of(function).stream().filter(op -> op.outcome().acknowledged()).toList();
    }

    /** Returns the value of the last acknowledged call of a function, such as a final read; empty if there is none. */
    public Optional<String> last(String function) {
        return acknowledged(function).reversed().stream()
                .findFirst()
                .map(op -> op.result().orElse(""));
    }

    /** Returns the parts of an operation. */
    public List<Operation> parts(Operation parent) {
        return byParent.getOrDefault(parent.id(), List.of());
    }

    /** Returns the first part of an operation with this function. */
    public Optional<Operation> part(Operation parent, String function) {
        return parts(parent).stream().filter(op -> op.name().equals(function)).findFirst();
    }

    /** Begins the result of this variant. */
    public VariantResult.Builder result() {
        return new VariantResult.Builder(variant, zeroNanos);
    }
}
