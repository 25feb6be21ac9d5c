package muster.engine.check;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.SplittableRandom;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Measures the checks of a drill on a million calls of 200 clients on 16 registers: 2 % unknown, and half of the reads local. This is a
 * benchmark, not a test.
 */
final class ChecksThroughput {
    private static final int CALLS = 1_000_000;
    private static final int REGISTERS = 16;

    private ChecksThroughput() {}

    public static void main(String[] arguments) {
        Evidence evidence = evidence(new SplittableRandom(1));
        for (Check check : List.of(new SessionGuarantees(), new Linearizable())) {
            for (int round = 1; round <= 3; round++) {
                long begin = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
                Verdict verdict = check.evaluate(evidence);
                long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - begin;
                System.out.printf(
                        "%s, round %d: %d ms, %s, %s%n",
                        check.id(), round, nanos / 1_000_000, verdict.kind(), verdict.measured());
            }
        }
    }

    /** Each call takes effect in the middle of its interval. */
    private static Evidence evidence(SplittableRandom random) {
        @Nullable String[] sample = new @Nullable String[REGISTERS];
        EvidenceBuilder run = EvidenceBuilder.members(3);
        for (int id = 0; id < CALLS; id++) {
            int register = random.nextInt(REGISTERS);
            long effect = id * 1_000L;
            long half = random.nextLong(1, 190) * 500;
            int dice = random.nextInt(100);
            boolean reads = dice < 50;
            boolean swaps = !reads && dice < 60 && sample[register] != null;
            boolean unknown = dice >= 98;
            Operation.Kind read = dice < 25 ? Operation.Kind.READ : Operation.Kind.LOCAL_READ;
            Operation.Kind kind = reads ? read : swaps ? Operation.Kind.COMPARE_AND_SET : Operation.Kind.WRITE;
            String argument = reads ? null : "v" + id;
            String expected = swaps ? sample[register] : null;
            if (!reads && (!unknown || random.nextBoolean())) {
                sample[register] = argument;
            }
            String member = "m" + (1 + id % 3);
            Outcome outcome = unknown
                    ? new Outcome.Unknown("no answer")
                    : new Outcome.Acked(sample[register], new LogPosition(member, 1, id));
            run.op(new Operation(
                    id,
                    id % 200,
                    id,
                    kind,
                    "k" + register,
                    argument,
                    expected,
                    member,
                    effect - half,
                    effect - half,
                    effect + half,
                    outcome,
                    null));
        }
        return run.ended(2_000).build();
    }
}
