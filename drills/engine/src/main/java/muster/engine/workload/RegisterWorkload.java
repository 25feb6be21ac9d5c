package muster.engine.workload;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.cluster.Call;
import org.jspecify.annotations.Nullable;

/** Reads, writes and compare-and-sets on a few registers. A compare-and-set expects the value that was last observed. */
public record RegisterWorkload(CallMix mix) implements ReadWriteWorkload {

    @Override
    public String kind() {
        return "register";
    }

    @Override
    public Set<CallCapability> data() {
        return Set.of(CallCapability.REGISTERS);
    }

    @Override
    public Generator generator() {
        return new Generator() {
            private final Map<String, String> lastSeen = new ConcurrentHashMap<>();
            private final LatestWrites latest = new LatestWrites();

            @Override
            public Call next(long id, int client, RandomGenerator random) {
                String key = key(random);
                int percentile = random.nextInt(100);
                int local = percentile - mix.readsPercent();
                int swap = local - mix.localReadsPercent();
                if (local < 0) {
                    return new Call(id, Operation.Kind.READ, key, null, null);
                }
                if (swap < 0) {
                    return new Call(id, Operation.Kind.LOCAL_READ, latest.keyOr(client, key, random), null, null);
                }
                @Nullable String expected = lastSeen.get(key);
                boolean swaps = swap < mix.swapsPercent() && expected != null;
                return new Call(
                        id,
                        swaps ? Operation.Kind.COMPARE_AND_SET : Operation.Kind.WRITE,
                        key,
                        "v" + id,
                        swaps ? expected : null);
            }

            @Override
            public Call local(long id, RandomGenerator random) {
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

            private String key(RandomGenerator random) {
                return "k" + random.nextInt(mix.keys());
            }
        };
    }
}
