package muster.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Response;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.cluster.Request;
import org.jspecify.annotations.Nullable;

/**
 * The functions that a workload can call at an etcd member. Keys lie under the run's prefix and the call's scope. The requests are:
 *
 * <ul>
 *   <li>{@code get KEY}: a linearizable read; the value, or none
 *   <li>{@code put KEY VALUE}
 *   <li>{@code lease-grant SECONDS}: the lease's id
 *   <li>{@code lease-revoke LEASE}
 *   <li>{@code create KEY LEASE}: the key's create revision; refused if the key exists
 *   <li>{@code put-if-created KEY VALUE GUARD REVISION}: refused unless the key GUARD has that create revision
 * </ul>
 */
record EtcdRequests(io.etcd.jetcd.Client etcd, RunKeys runKeys, PutOption leased, MemberNames names) {

    CompletableFuture<Outcome> send(String scope, Request request) {
        Function<String, ByteSequence> keys = key -> runKeys.scoped(scope, key);
        String command = request.text();
        List<String> values = request.parameters();
        String first = values.getFirst();
        return switch (command) {
            case "get" ->
                etcd.getKVClient()
                        .get(keys.apply(first))
                        .thenApply(answer -> acked(answer, EtcdClient.value(answer.getKvs())));
            case "put" ->
                etcd.getKVClient()
                        .put(keys.apply(first), RunKeys.bytes(values.get(1)), leased)
                        .thenApply(answer -> acked(answer, values.get(1)));
            case "lease-grant" ->
                etcd.getLeaseClient()
                        .grant(Long.parseLong(first))
                        .thenApply(answer -> acked(answer, Long.toString(answer.getID())));
            case "lease-revoke" ->
                etcd.getLeaseClient().revoke(Long.parseLong(first)).thenApply(answer -> acked(answer, null));
            case "create" ->
                putIf(
                                keys.apply(first),
                                0,
                                Op.put(
                                        keys.apply(first),
                                        ByteSequence.EMPTY,
                                        PutOption.builder()
                                                .withLeaseId(Long.parseLong(values.get(1)))
                                                .build()))
                        .thenApply(answer -> answer.isSucceeded()
                                ? acked(answer, Long.toString(answer.getHeader().getRevision()))
                                : new Outcome.Refused(RefusalCode.CONFLICT, "%s exists".formatted(first)));
            case "put-if-created" ->
                putIf(
                                keys.apply(values.get(2)),
                                Long.parseLong(values.get(3)),
                                Op.put(keys.apply(first), RunKeys.bytes(values.get(1)), leased))
                        .thenApply(answer -> answer.isSucceeded()
                                ? acked(answer, values.get(1))
                                : new Outcome.Refused(
                                        RefusalCode.PRECONDITION_FAILED,
                                        "comparison failed: %s does not have the create revision %s"
                                                .formatted(values.get(2), values.get(3))));
            default -> throw new IllegalArgumentException("not a request of etcd: " + command);
        };
    }

    private CompletableFuture<TxnResponse> putIf(ByteSequence guard, long createRevision, Op put) {
        return etcd.getKVClient()
                .txn()
                .If(new Cmp(guard, Cmp.Op.EQUAL, CmpTarget.createRevision(createRevision)))
                .Then(put)
                .commit();
    }

    private Outcome acked(Response answer, @Nullable String value) {
        return new Outcome.Acked(value, names.stamp(answer));
    }
}
