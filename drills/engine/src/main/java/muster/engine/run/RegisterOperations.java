package muster.engine.run;

import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import muster.engine.cluster.Call;
import muster.engine.drill.Workload;
import muster.engine.history.Operation;
import muster.engine.history.Outcome;
import org.jspecify.annotations.Nullable;

/** Generates reads, writes and compare-and-sets on registers. A compare-and-set expects the value that was last observed. */
final class RegisterOperations implements OperationGenerator {

    private final Workload workload;
    private final Map<String, String> lastSeen = new ConcurrentHashMap<>();
    private final LatestWrites latest = new LatestWrites();

    RegisterOperations(Workload workload) {
        this.workload = workload;
    }

    @Override
    public Call next(long id, int client, SplittableRandom random) {
        String key = key(random);
        int percentile = random.nextInt(100);
        int local = percentile - workload.readsPercent();
        int swap = local - workload.localReadsPercent();
        if (local < 0) {
            return new Call(id, Operation.Kind.READ, key, null, null);
        }
        if (swap < 0) {
            return new Call(id, Operation.Kind.LOCAL_READ, latest.keyOr(client, key, random), null, null);
        }
        @Nullable String expected = lastSeen.get(key);
        boolean swaps = swap < workload.swapsPercent() && expected != null;
        return new Call(
                id,
                swaps ? Operation.Kind.COMPARE_AND_SET : Operation.Kind.WRITE,
                key,
                "v" + id,
                swaps ? expected : null);
    }

    @Override
    public Call local(long id, SplittableRandom random) {
        return new Call(id, Operation.Kind.LOCAL_READ, key(random), null, null);
    }

    @Override
    public void ended(Operation op) {
        latest.ended(op);
        if (op.outcome() instanceof Outcome.Acked acked
                && acked.value() != null
                && !op.kind().local()) {
            lastSeen.put(op.key(), acked.value());
        }
    }

    private String key(SplittableRandom random) {
        return "k" + random.nextInt(workload.keys());
    }
}
