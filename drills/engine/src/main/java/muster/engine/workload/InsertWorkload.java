package muster.engine.workload;

import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.random.RandomGenerator;
import muster.engine.call.Operation;
import muster.engine.cluster.Call;

/** Inserts of elements, and reads of one of the latest elements, even if its insert was not acknowledged yet. */
public record InsertWorkload(CallMix mix) implements ReadWriteWorkload {

    @Override
    public String kind() {
        return "insert";
    }

    @Override
    public Set<CallCapability> data() {
        return Set.of(CallCapability.REGISTERS, CallCapability.ELEMENTS);
    }

    @Override
    public Generator generator() {
        return new Generator() {
            private final AtomicLongArray recent = new AtomicLongArray(mix.keys());
            private final AtomicLong inserted = new AtomicLong();
            private final LatestWrites latest = new LatestWrites();

            @Override
            public Call next(long id, int client, RandomGenerator random) {
                int percentile = random.nextInt(100);
                if (percentile < mix.readsPercent()) {
                    return new Call(id, Operation.Kind.READ, recent(random), null, null);
                }
                if (percentile < mix.readsPercent() + mix.localReadsPercent()) {
                    return new Call(
                            id, Operation.Kind.LOCAL_READ, latest.keyOr(client, recent(random), random), null, null);
                }
                recent.set((int) (inserted.getAndIncrement() % mix.keys()), id);
                return new Call(id, Operation.Kind.INSERT, key(id), "v" + id, null);
            }

            @Override
            public Call local(long id, RandomGenerator random) {
                return new Call(id, Operation.Kind.LOCAL_READ, recent(random), null, null);
            }

            @Override
            public void ended(Operation op) {
                latest.ended(op);
            }

            private String recent(RandomGenerator random) {
                long filled = Math.clamp(inserted.get(), 1, mix.keys());
                return key(recent.get(random.nextInt((int) filled)));
            }

            private static String key(long id) {
                return "e" + id;
            }
        };
    }
}
