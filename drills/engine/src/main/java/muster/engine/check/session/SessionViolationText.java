package muster.engine.check.session;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import muster.engine.call.Operation;
import muster.engine.check.register.ObservedValues;
import org.jspecify.annotations.Nullable;

/** Describes violations of session guarantees: what a client read, and what the client or the server had shown before. */
final class SessionViolationText {

    private SessionViolationText() {}

    /**
     * @param proof the call that proves since when the returned value existed; null if the read returned no value
     */
    static GuaranteeResult.Violation ownWrite(@Nullable Operation proof, Operation wrote, Operation read) {
        String sentence =
                "Client %d read %s of %s from %s %s after its own write of %s was acknowledged, which is newer."
                        .formatted(
                                read.client(), name(read), read.key(), server(read), after(wrote, read), name(wrote));
        return new GuaranteeResult.Violation(sentence, witness(proof, wrote, read));
    }

    /**
     * @param proof the call that proves since when the returned value existed; null if the read returned no value
     * @param write the write of the value that the client had read before
     */
    static GuaranteeResult.Violation ownRead(
            @Nullable Operation proof, Operation write, Operation saw, Operation read) {
        String sentence = "Client %d read %s of %s from %s %s after it had read %s from %s, which is newer."
                .formatted(
                        read.client(), name(read), read.key(), server(read), after(saw, read), name(saw), server(saw));
        return new GuaranteeResult.Violation(sentence, witness(proof, write, saw, read));
    }

    static GuaranteeResult.Violation shown(Operation known, Operation write, Operation first, Operation read) {
        boolean wrote = known.mutates() && Objects.equals(ObservedValues.value(known), known.argument());
        String sentence =
                "Client %d %s %s of %s before it wrote %s; %s showed %s to client %d, and %s later %s of %s to client %d, which is older."
                        .formatted(
                                write.client(),
                                wrote ? "wrote" : "read",
                                name(known),
                                known.key(),
                                write.argument(),
                                server(read),
                                write.argument(),
                                first.client(),
                                after(first, read),
                                name(read),
                                read.key(),
                                read.client());
        return new GuaranteeResult.Violation(sentence, witness(known, write, first, read));
    }

    private static List<Operation> witness(@Nullable Operation... calls) {
        Set<Operation> witness = new LinkedHashSet<>();
        for (Operation call : calls) {
            if (call != null) {
                witness.add(call);
            }
        }
        return List.copyOf(witness);
    }

    private static String server(Operation op) {
        return Objects.requireNonNull(ObservedValues.stamp(op)).member();
    }

    private static String name(Operation op) {
        return Objects.requireNonNullElse(ObservedValues.value(op), "nothing");
    }

    private static String after(Operation earlier, Operation later) {
        return String.format(Locale.ROOT, "%.1f ms", (later.sentNanos() - earlier.returnNanos()) / 1e6);
    }
}
