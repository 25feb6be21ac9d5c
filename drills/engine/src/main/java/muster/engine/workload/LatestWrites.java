package muster.engine.workload;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import muster.engine.call.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the key of each client's last acknowledged write. Clients often read this key back from their own member, like people who check
 * what they have just saved.
 */
final class LatestWrites {

    private final Map<Integer, String> keys = new ConcurrentHashMap<>();

    void ended(Operation op) {
        if (op.mutates() && op.outcome().acknowledged()) {
            keys.put(op.client(), op.key());
        }
    }

    /** Returns the key that a client last wrote in half of the calls, at random, and the other key otherwise. */
    String keyOr(int client, String other, RandomGenerator random) {
        @Nullable String own = keys.get(client);
        return own == null || random.nextBoolean() ? other : own;
    }
}
