package muster.engine.check.session;

import java.util.List;
import muster.engine.call.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The result for one guarantee.
 *
 * @param guarantee the guarantee
 * @param judged the number of reads that the guarantee applies to, because an earlier value of the same register was known
 * @param broken the number of those reads that violated it
 * @param first the first violation; null if there is none
 */
public record GuaranteeResult(
        Guarantee guarantee,
        long judged,
        long broken,
        @Nullable Violation first) {

    /**
     * A read that violated a guarantee.
     *
     * @param sentence what happened, in one sentence
     * @param witness at most four calls that prove the violation
     */
    public record Violation(String sentence, List<Operation> witness) {
        public Violation {
            witness = List.copyOf(witness);
        }
    }
}
