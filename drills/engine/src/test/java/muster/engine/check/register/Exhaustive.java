package muster.engine.check.register;

import java.util.List;
import java.util.Objects;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import org.jspecify.annotations.Nullable;

/** Decides by definition whether a history is linearizable: tries every order. Only practical for a few operations on one register. */
final class Exhaustive {

    private final List<Operation> calls;

    private Exhaustive(List<Operation> calls) {
        this.calls = calls;
    }

    static boolean linearizable(List<Operation> history) {
        List<Operation> calls = history.stream()
                .filter(op -> op.kind().onRegister() && !op.kind().local())
                .filter(op -> !(op.settled() instanceof Outcome.Refused))
                .filter(op -> op.mutates() || op.settled().acknowledged())
                .toList();
        return new Exhaustive(calls).from(0, null);
    }

    private boolean from(int done, @Nullable String value) {
        if (complete(done)) {
            return true;
        }
        for (int i = 0; i < calls.size(); i++) {
            if ((done & 1 << i) == 0 && mayBeNext(done, i) && applies(calls.get(i), value)) {
                if (from(done | 1 << i, after(calls.get(i), value))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Operations with an unknown outcome need not have taken effect. */
    private boolean complete(int done) {
        for (int i = 0; i < calls.size(); i++) {
            if ((done & 1 << i) == 0 && calls.get(i).settled().acknowledged()) {
                return false;
            }
        }
        return true;
    }

    /** True if no remaining operation returned before this one was sent. */
    private boolean mayBeNext(int done, int call) {
        for (int i = 0; i < calls.size(); i++) {
            boolean left = i != call && (done & 1 << i) == 0;
            if (left && calls.get(i).returnNanos() < calls.get(call).sentNanos()) {
                return false;
            }
        }
        return true;
    }

    private static boolean applies(Operation op, @Nullable String value) {
        @Nullable String answered = op.settled() instanceof Outcome.Acked acked ? acked.value() : null;
        boolean unknown = op.settled() instanceof Outcome.Unknown;
        return switch (op.kind()) {
            case WRITE, INSERT, TRANSFER -> true;
            case FUNCTION -> throw new IllegalArgumentException("a function needs a session");
            case READ, LOCAL_READ, SNAPSHOT, LOCAL_SNAPSHOT -> Objects.equals(answered, value);
            case COMPARE_AND_SET -> {
                if (unknown || Objects.equals(answered, op.argument())) {
                    yield Objects.equals(op.expected(), value);
                }
                yield Objects.equals(answered, value) && !Objects.equals(op.expected(), value);
            }
        };
    }

    private static @Nullable String after(Operation op, @Nullable String value) {
        boolean unknown = op.settled() instanceof Outcome.Unknown;
        @Nullable String answered = op.settled() instanceof Outcome.Acked acked ? acked.value() : null;
        return op.mutates() && (unknown || Objects.equals(answered, op.argument())) ? op.argument() : value;
    }
}
