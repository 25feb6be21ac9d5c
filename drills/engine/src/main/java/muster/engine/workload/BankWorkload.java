package muster.engine.workload;

import java.util.Set;
import java.util.random.RandomGenerator;
import muster.engine.call.Operation;
import muster.engine.call.Transfer;
import muster.engine.cluster.Call;

/** Transfers between at least two accounts, each with a unique amount, and reads of all accounts. */
public record BankWorkload(CallMix mix) implements ReadWriteWorkload {

    @Override
    public String kind() {
        return "bank";
    }

    @Override
    public Set<CallCapability> data() {
        return Set.of(CallCapability.ACCOUNTS);
    }

    @Override
    public Generator generator() {
        return new Generator() {

            @Override
            public Call next(long id, int client, RandomGenerator random) {
                int percentile = random.nextInt(100);
                if (percentile < mix.readsPercent()) {
                    return new Call(id, Operation.Kind.SNAPSHOT, Call.ALL_ACCOUNTS, null, null);
                }
                if (percentile < mix.readsPercent() + mix.localReadsPercent()) {
                    return local(id, random);
                }
                int from = random.nextInt(mix.keys());
                int to = (from + 1 + random.nextInt(mix.keys() - 1)) % mix.keys();
                return new Call(
                        id,
                        Operation.Kind.TRANSFER,
                        Call.ALL_ACCOUNTS,
                        new Transfer("a" + from, "a" + to, id + 1).text(),
                        null);
            }

            @Override
            public Call local(long id, RandomGenerator random) {
                return new Call(id, Operation.Kind.LOCAL_SNAPSHOT, Call.ALL_ACCOUNTS, null, null);
            }
        };
    }
}
