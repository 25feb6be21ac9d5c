package muster.engine.report;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;
import muster.engine.json.StoredNames;

/**
 * Counts the calls of the steps by kind and outcome. Latencies include failed calls, and are measured from the planned time of sending until the client
 * stopped waiting.
 */
final class TrafficTable {

    private TrafficTable() {}

    static List<Findings.Traffic> of(Evidence evidence) {
        OperationList calls = evidence.stepCalls();
        Stream<Findings.Traffic> functions = IntStream.range(0, calls.size())
                .mapToObj(calls::function)
                .filter(Objects::nonNull)
                .distinct()
                .map(function -> row(function, calls.where(index -> function.equals(calls.function(index)))));
        return Stream.concat(
                        Arrays.stream(Operation.Kind.values())
                                .filter(kind -> kind != Operation.Kind.FUNCTION)
                                .map(kind -> row(
                                        StoredNames.kebab(kind.name()),
                                        calls.where(index -> calls.kind(index) == kind))),
                        functions)
                .filter(row -> row.sent() > 0)
                .toList();
    }

    static Optional<Findings.LongestCall> longestCall(Evidence evidence) {
        OperationList calls = evidence.stepCalls();
        int longest = -1;
        for (int index = 0; index < calls.size(); index++) {
            if (ended(calls, index) && (longest < 0 || latencyNanos(calls, index) > latencyNanos(calls, longest))) {
                longest = index;
            }
        }
        if (longest < 0) {
            return Optional.empty();
        }
        Operation op = calls.get(longest);
        return Optional.of(
                new Findings.LongestCall(op.id(), op.name(), op.endpoint(), op.latencyNanos(), describe(op.outcome())));
    }

    static String describe(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Acked acked -> "acknowledged";
            case Outcome.AckedLocally acked -> "acknowledged with a warning: " + acked.warning();
            case Outcome.Refused refused -> "refused: " + refused.why();
            case Outcome.Unknown unknown -> "unknown: " + unknown.why();
        };
    }

    private static Findings.Traffic row(String name, OperationList calls) {
        long[] latencies = IntStream.range(0, calls.size())
                .filter(index -> ended(calls, index))
                .mapToLong(index -> latencyNanos(calls, index))
                .sorted()
                .toArray();
        return new Findings.Traffic(
                name,
                calls.size(),
                calls.where(calls::acknowledged).size(),
                calls.where(calls::refused).size(),
                calls.where(calls::unknown).size(),
                quantile(latencies, 0.5),
                quantile(latencies, 0.99));
    }

    private static long latencyNanos(OperationList calls, int index) {
        return calls.doneNanos(index) - calls.dueNanos(index);
    }

    /** False for a call that was in flight when the recording stopped. */
    private static boolean ended(OperationList calls, int index) {
        return calls.doneNanos(index) < Long.MAX_VALUE;
    }

    private static long quantile(long[] sorted, double part) {
        return sorted.length == 0 ? 0 : sorted[(int) Math.ceil(sorted.length * part) - 1];
    }
}
