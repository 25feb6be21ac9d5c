package muster.engine.check.register;

import java.util.ArrayList;
import java.util.List;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import org.jspecify.annotations.Nullable;

/** Builds histories of one register. Each operation has its own process. Times are small integers. */
final class Calls {

    static final LogPosition STAMP = new LogPosition("m1", 1, 1);

    private final List<Operation> ops = new ArrayList<>();

    List<Operation> list() {
        return List.copyOf(ops);
    }

    Calls write(String value, long from, long to) {
        return add(Operation.Kind.WRITE, value, null, from, to, new Outcome.Acked(value, STAMP));
    }

    Calls writeUnknown(String value, long from) {
        return add(Operation.Kind.WRITE, value, null, from, from + 1, new Outcome.Unknown("no answer"));
    }

    Calls writeRefused(String value, long from, long to) {
        return add(Operation.Kind.WRITE, value, null, from, to, new Outcome.Refused("refused"));
    }

    Calls read(@Nullable String value, long from, long to) {
        return add(Operation.Kind.READ, null, null, from, to, new Outcome.Acked(value, STAMP));
    }

    Calls readUnknown(long from) {
        return add(Operation.Kind.READ, null, null, from, from + 1, new Outcome.Unknown("no answer"));
    }

    Calls swap(@Nullable String expected, String value, long from, long to) {
        return add(Operation.Kind.COMPARE_AND_SET, value, expected, from, to, new Outcome.Acked(value, STAMP));
    }

    Calls swapFailed(@Nullable String expected, String value, @Nullable String stands, long from, long to) {
        return add(Operation.Kind.COMPARE_AND_SET, value, expected, from, to, new Outcome.Acked(stands, STAMP));
    }

    Calls swapUnknown(@Nullable String expected, String value, long from) {
        return add(Operation.Kind.COMPARE_AND_SET, value, expected, from, from + 1, new Outcome.Unknown("no answer"));
    }

    Calls late(String value, long from, long deadline, long heard) {
        Operation op = op(Operation.Kind.WRITE, value, null, from, deadline, new Outcome.Unknown("no answer"));
        ops.add(new Operation(
                op.id(),
                op.client(),
                op.process(),
                op.kind(),
                op.key(),
                value,
                null,
                op.endpoint(),
                from,
                from,
                deadline,
                op.outcome(),
                new Operation.Late(heard, new Outcome.Acked(value, STAMP))));
        return this;
    }

    Calls add(
            Operation.Kind kind,
            @Nullable String value,
            @Nullable String expected,
            long from,
            long to,
            Outcome outcome) {
        ops.add(op(kind, value, expected, from, to, outcome));
        return this;
    }

    private Operation op(
            Operation.Kind kind,
            @Nullable String value,
            @Nullable String expected,
            long from,
            long to,
            Outcome outcome) {
        int id = ops.size();
        return new Operation(id, id, id, kind, "k", value, expected, "m1", from, from, to, outcome, null);
    }
}
