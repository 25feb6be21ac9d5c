package muster.sites.status;

import java.util.List;
import muster.engine.run.monitor.ClusterStatus;
import muster.postgres.status.PostgresStatus;
import org.jspecify.annotations.Nullable;

/**
 * The data that {@code muster status} prints.
 *
 * @param etcd the status of etcd; null if there is none
 * @param postgres the status of PostgreSQL; null if there is none
 */
public record StoreStatuses(
        @Nullable ClusterStatus etcd, @Nullable PostgresStatus postgres) {

    private static final List<Integer> WORST_FIRST = List.of(3, 1, 2, 0);

    /** Returns the worse of the two exit codes; see {@link ClusterStatus#exit}. */
    public int exit() {
        return worse(etcd == null ? 0 : etcd.exit(), postgres == null ? 0 : postgres.exit());
    }

    /** Returns the worse of two exit codes. A problem (1) is worse than a part that could not be checked (2). */
    public static int worse(int one, int other) {
        return WORST_FIRST.indexOf(one) < WORST_FIRST.indexOf(other) ? one : other;
    }
}
