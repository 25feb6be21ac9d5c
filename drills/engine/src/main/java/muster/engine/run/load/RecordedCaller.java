package muster.engine.run.load;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.cluster.Call;
import muster.engine.cluster.Client;
import muster.engine.cluster.Request;
import muster.engine.error.ClusterException;
import muster.engine.error.EngineError;
import muster.engine.workload.Binding;
import muster.engine.workload.Caller;
import muster.engine.workload.OpenOperation;
import org.jspecify.annotations.Nullable;

/** Sends the calls of one client, and records them. The workload's binding turns its functions into requests. */
record RecordedCaller(
        CallRecorder recorder,
        CallRecorder.Origin origin,
        Connection connection,
        Supplier<Binding> binding,
        Duration deadline)
        implements Caller {

    /** A client that is opened again after it was closed. Thread-safe. */
    static final class Connection {
        private final Supplier<Client> opener;
        private @Nullable Client client;

        Connection(Supplier<Client> opener) {
            this.opener = opener;
            this.client = opener.get();
        }

        private synchronized Client client() {
            if (client == null) {
                client = opener.get();
            }
            return client;
        }

        synchronized void close() {
            if (client != null) {
                client.close();
                client = null;
            }
        }
    }

    @Override
    public Operation send(Call call) {
        return recorder.perform(origin, connection.client(), call, null, List.of(), deadline);
    }

    @Override
    public Operation call(String function, Object... values) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        List<String> texts = CallRecorder.texts(values);
        Request request = binding.get().request(origin.variant(), function, texts);
        Client client = connection.client();
        return recorder.perform(
                origin,
                client,
                Call.of(recorder.nextId(), origin.variant().name(), request),
                function,
                texts,
                deadline);
    }

    @Override
    public String require(String function, Object... values) throws InterruptedException {
        long until = System.nanoTime() + PATIENCE.toNanos();
        Operation op = within(PATIENCE).call(function, values);
        // A connection can fail on a busy machine. What was never sent is safe to send again.
        while (op.refused(RefusalCode.NOT_SENT) && System.nanoTime() < until) {
            Thread.sleep(PAUSE_AFTER_FAILURE);
            op = within(PATIENCE).call(function, values);
        }
        return switch (op.outcome()) {
            case Outcome.Acked _, Outcome.AckedLocally _ -> op.result().orElse("");
            case Outcome.Refused(RefusalCode _, String why) -> throw failure(function, why);
            case Outcome.Unknown(String why) -> throw failure(function, why);
        };
    }

    private ClusterException failure(String function, String why) {
        return new ClusterException(EngineError.REQUIRED_CALL_FAILED.with(function, origin.endpoint(), why));
    }

    @Override
    public Caller under(OpenOperation parent) {
        return new RecordedCaller(recorder, origin.under(parent.id()), connection, binding, deadline);
    }

    @Override
    public Caller within(Duration other) {
        return new RecordedCaller(recorder, origin, connection, binding, other);
    }

    @Override
    public Caller due(long dueNanos) {
        return new RecordedCaller(recorder, origin.due(dueNanos), connection, binding, deadline);
    }

    @Override
    public void close() {
        connection.close();
    }
}
