package muster.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.cluster.Call;
import muster.engine.cluster.Client;
import muster.engine.cluster.PendingCalls;
import org.jspecify.annotations.Nullable;

/**
 * A workload client of one member. Every write is a transaction that writes the register and a second key, which is
 * unique to this write. {@link EtcdRequests} lists its functions.
 */
final class EtcdClient implements Client {

    private static final GetOption SERIALIZABLE =
            GetOption.builder().withSerializable(true).build();

    private final io.etcd.jetcd.Client client;
    private final KV kv;
    private final RunKeys keys;
    private final PutOption leased;
    private final MemberNames names;
    private final EtcdRequests requests;
    private final PendingCalls inFlight = new PendingCalls(EtcdOutcomes::of);

    EtcdClient(io.etcd.jetcd.Client client, RunKeys keys, long lease, MemberNames names) {
        this.client = client;
        this.kv = client.getKVClient();
        this.keys = keys;
        this.leased = PutOption.builder().withLeaseId(lease).build();
        this.names = names;
        this.requests = new EtcdRequests(client, keys, leased, names);
    }

    @Override
    public CompletableFuture<Outcome> send(Call call, Duration deadline) {
        return inFlight.send(() -> dispatch(call));
    }

    private CompletableFuture<Outcome> dispatch(Call call) {
        ByteSequence register = keys.register(call.key());
        return switch (call.kind()) {
            case FUNCTION -> requests.send(call.key(), Objects.requireNonNull(call.request()));
            case TRANSFER, SNAPSHOT, LOCAL_SNAPSHOT ->
                CompletableFuture.completedFuture(Outcome.Refused.notSent("etcd does not support the bank workload"));
            case INSERT ->
                kv.txn()
                        .If(comparison(register, null))
                        .Then(puts(call))
                        .commit()
                        .thenApply(answer -> answer.isSucceeded()
                                ? written(call, answer)
                                : new Outcome.Refused(RefusalCode.CONFLICT, "%s already exists".formatted(call.key())));
            case READ -> kv.get(register).thenApply(this::observed);
            case LOCAL_READ -> kv.get(register, SERIALIZABLE).thenApply(this::observed);
            case WRITE -> kv.txn().Then(puts(call)).commit().thenApply(answer -> written(call, answer));
            case COMPARE_AND_SET ->
                kv.txn()
                        .If(comparison(register, call.expected()))
                        .Then(puts(call))
                        .Else(Op.get(register, GetOption.DEFAULT))
                        .commit()
                        .thenApply(answer -> written(call, answer));
        };
    }

    private Op[] puts(Call call) {
        ByteSequence value = RunKeys.bytes(Objects.requireNonNull(call.argument(), "a write without a value"));
        return new Op[] {Op.put(keys.register(call.key()), value, leased), Op.put(keys.write(call.op()), value, leased)
        };
    }

    /** Returns the condition for a compare-and-set. If the expected value is null, the register must not exist. */
    private static Cmp comparison(ByteSequence register, @Nullable String expected) {
        return expected == null
                ? new Cmp(register, Cmp.Op.EQUAL, CmpTarget.version(0))
                : new Cmp(register, Cmp.Op.EQUAL, CmpTarget.value(RunKeys.bytes(expected)));
    }

    private Outcome observed(GetResponse answer) {
        return new Outcome.Acked(value(answer.getKvs()), names.stamp(answer));
    }

    private Outcome written(Call call, TxnResponse answer) {
        if (answer.isSucceeded()) {
            return new Outcome.Acked(call.argument(), names.stamp(answer));
        }
        return new Outcome.Acked(value(answer.getGetResponses().getFirst().getKvs()), names.stamp(answer));
    }

    static @Nullable String value(List<KeyValue> found) {
        return found.isEmpty() ? null : found.getFirst().getValue().toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        inFlight.close();
        client.close();
    }
}
