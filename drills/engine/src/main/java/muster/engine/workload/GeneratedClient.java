package muster.engine.workload;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.function.LongFunction;
import muster.engine.call.Operation;
import muster.engine.cluster.Call;

/** One client of a {@link ReadWriteWorkload}. Its calls may overlap. */
record GeneratedClient(
        ProgramContext context, Caller caller, ReadWriteWorkload.Generator generator, LongFunction<Call> calls) {

    /** Ends a closed loop early on a fast machine. Until the next compaction, these writes take about a quarter of the lab's quota. */
    private static final int CLOSED_LOOP_CALL_LIMIT = 25_000;

    /** Gives each due call to the next client. The call gets its number at once, so that the numbers are in the order of the due times. */
    static ProgramContext.Arrival inTurn(List<GeneratedClient> clients) {
        return (turn, dueNanos) -> {
            GeneratedClient client = clients.get((int) (turn % clients.size()));
            Call call = client.next();
            return () -> client.send(client.caller.due(dueNanos), call);
        };
    }

    /** Sends a call, and returns true if it succeeded. */
    boolean sendNow() {
        return send(caller, next());
    }

    void sendBackToBack() throws InterruptedException {
        while (context.running()) {
            Call call = next();
            if (!send(caller, call)) {
                Thread.sleep(Caller.PAUSE_AFTER_FAILURE);
            }
            if (call.op() >= CLOSED_LOOP_CALL_LIMIT) {
                return;
            }
        }
    }

    private Call next() {
        return calls.apply(context.nextCallId());
    }

    @CanIgnoreReturnValue
    private boolean send(Caller through, Call call) {
        Operation ended = through.send(call);
        generator.ended(ended);
        return !ended.failed();
    }
}
