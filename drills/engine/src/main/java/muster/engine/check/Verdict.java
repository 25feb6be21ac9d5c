package muster.engine.check;

import java.util.List;
import muster.checker.verdict.VerdictKind;
import muster.engine.call.Operation;
import muster.engine.evidence.Evidence;

/** The result of a check. A check that could not be evaluated never passes: it is {@link Undecided}. */
public sealed interface Verdict {

    /** The measured value with its uncertainty, such as "1.12 s ± 0.005". */
    String measured();

    /** The explanation in one sentence. */
    String why();

    /** The run met the condition of the check. */
    record Holds(String measured, String why) implements Verdict {}

    /**
     * The run violated the condition.
     *
     * @param witness the evidence of the violation, one line each
     * @param calls the ids of the calls that the witness names, for a picture
     */
    record Broken(String measured, String why, List<String> witness, List<Long> calls) implements Verdict {
        public Broken {
            witness = List.copyOf(witness);
            calls = List.copyOf(calls);
        }

        /** Creates a verdict whose witness names no calls. */
        public Broken(String measured, String why, List<String> witness) {
            this(measured, why, witness, List.of());
        }

        /** Creates a verdict whose witness is these calls, each with its start and end. */
        public static Broken ofCalls(Evidence evidence, String measured, String why, List<Operation> calls) {
            return new WitnessLines(evidence).calls(calls).broken(measured, why);
        }
    }

    /**
     * The evidence is not sufficient for a decision.
     *
     * @param unsteady true if the cluster was not steady before the fault, which puts every time of the run in doubt
     */
    record Undecided(String measured, String why, boolean unsteady) implements Verdict {
        public Undecided(String measured, String why) {
            this(measured, why, false);
        }
    }

    /** Which of the three it is, without its texts. */
    default VerdictKind kind() {
        return switch (this) {
            case Holds holds -> VerdictKind.HOLDS;
            case Broken broken -> VerdictKind.BROKEN;
            case Undecided undecided -> VerdictKind.UNDECIDED;
        };
    }
}
