package muster.engine.check.session;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import muster.engine.call.Operation;
import muster.engine.check.register.ObservedValues;
import org.jspecify.annotations.Nullable;

/** Checks session guarantees by definition: tries every pair and every quadruple of operations. Only practical for short histories. */
final class ByDefinition {

    private final List<Operation> ops;

    ByDefinition(List<Operation> history) {
        ops = history;
    }

    /** The number of reads that could break a guarantee; with {@code breaking}, of those that do. */
    long reads(Guarantee guarantee, boolean breaking) {
        return ops.stream()
                .filter(op -> !op.mutates() && op.settled().acknowledged())
                .filter(read -> asks(guarantee, read, breaking))
                .count();
    }

    private boolean asks(Guarantee guarantee, Operation read, boolean breaking) {
        return switch (guarantee) {
            case READ_YOUR_WRITES ->
                any(known -> wrote(known) && follows(known, read, read.client(), read.sentNanos(), breaking));
            case MONOTONIC_READS ->
                any(known -> saw(known) && follows(known, read, read.client(), read.sentNanos(), breaking));
            case MONOTONIC_WRITES -> shown(read, this::wrote, breaking);
            case WRITES_FOLLOW_READS -> shown(read, this::saw, breaking);
        };
    }

    private boolean shown(Operation read, Predicate<Operation> kind, boolean breaking) {
        return any(earlier -> !earlier.mutates()
                && earlier.settled().acknowledged()
                && server(earlier).equals(server(read))
                && earlier.returnNanos() < read.sentNanos()
                && any(write -> write.mutates()
                        && write.key().equals(earlier.key())
                        && Objects.equals(write.argument(), ObservedValues.value(earlier))
                        && any(known -> kind.test(known)
                                && follows(known, read, write.client(), write.sentNanos(), breaking))));
    }

    /** True if the client knew a value before the given time. With {@code breaking}, the value must be newer than the read's value. */
    private boolean follows(Operation known, Operation read, int client, long beforeNanos, boolean breaking) {
        return known.client() == client
                && known.key().equals(read.key())
                && known.returnNanos() < beforeNanos
                && any(write -> writes(write, known))
                && (!breaking || any(write -> writes(write, known) && older(read, write)));
    }

    private static boolean writes(Operation write, Operation known) {
        return write.mutates()
                && write.key().equals(known.key())
                && Objects.equals(write.argument(), ObservedValues.value(known));
    }

    private boolean older(Operation read, Operation write) {
        @Nullable String value = ObservedValues.value(read);
        return value == null
                || any(proof -> proof.settled().acknowledged()
                        && proof.key().equals(read.key())
                        && value.equals(ObservedValues.value(proof))
                        && proof.returnNanos() < write.sentNanos());
    }

    private boolean wrote(Operation op) {
        return op.mutates() && op.settled().acknowledged() && Objects.equals(ObservedValues.value(op), op.argument());
    }

    private boolean saw(Operation op) {
        return op.settled().acknowledged() && !wrote(op);
    }

    private static String server(Operation op) {
        return Objects.requireNonNull(ObservedValues.stamp(op)).member();
    }

    private boolean any(Predicate<Operation> test) {
        return ops.stream().anyMatch(test);
    }
}
