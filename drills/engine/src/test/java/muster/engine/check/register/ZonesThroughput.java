package muster.engine.check.register;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import muster.engine.history.LogPosition;
import muster.engine.history.Operation;
import muster.engine.history.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Measures the register check on a million operations of 200 clients on 16 registers, 2 % of them with an unknown outcome. This is a
 * benchmark, not a test.
 */
final class ZonesThroughput {

    private static final int CALLS = 1_000_000;
    private static final int REGISTERS = 16;

    private ZonesThroughput() {}

    public static void main(String[] arguments) {
        List<Operation> history = history(new SplittableRandom(1));
        for (int round = 1; round <= 10; round++) {
            long begin = System.nanoTime();
            LinearizabilityResult decision = Registers.decide(history);
            System.out.printf("round %d: %.0f ms, %s%n", round, (System.nanoTime() - begin) / 1e6, decision);
        }
    }

    /** Each operation takes effect in the middle of its interval. */
    private static List<Operation> history(SplittableRandom random) {
        @Nullable String[] sample = new @Nullable String[REGISTERS];
        List<Operation> ops = new ArrayList<>(CALLS);
        for (int id = 0; id < CALLS; id++) {
            int register = random.nextInt(REGISTERS);
            long effect = id * 1_000L;
            long half = random.nextLong(1, 190) * 500;
            int dice = random.nextInt(100);
            boolean reads = dice < 50;
            boolean swaps = dice < 60 && sample[register] != null;
            boolean unknown = dice >= 98;
            Operation.Kind kind =
                    reads ? Operation.Kind.READ : swaps ? Operation.Kind.COMPARE_AND_SET : Operation.Kind.WRITE;
            @Nullable String argument = reads ? null : "v" + id;
            @Nullable String expected = kind == Operation.Kind.COMPARE_AND_SET ? sample[register] : null;
            if (!reads && (!unknown || random.nextBoolean())) {
                sample[register] = argument;
            }
            Outcome outcome = unknown
                    ? new Outcome.Unknown("no answer")
                    : new Outcome.Acked(sample[register], new LogPosition("m1", 1, id));
            ops.add(new Operation(
                    id,
                    id % 200,
                    id,
                    kind,
                    "k" + register,
                    argument,
                    expected,
                    "m1",
                    effect - half,
                    effect - half,
                    effect + half,
                    outcome,
                    null));
        }
        return ops;
    }
}
