package muster.sites.status;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import muster.engine.run.monitor.ClusterStatus;
import muster.etcd.EtcdHosts;
import muster.etcd.EtcdInspector;
import muster.postgres.status.PostgresInspector;
import muster.postgres.status.PostgresStatus;
import org.jspecify.annotations.Nullable;

/**
 * Queries the status of etcd and PostgreSQL in parallel.
 *
 * @param etcd the inspector for etcd; null if there is none
 * @param postgres the inspector for PostgreSQL; null if there is none
 * @param opened the resources to close afterwards
 */
public record StoreStatusCollector(
        @Nullable EtcdInspector etcd, @Nullable PostgresInspector postgres, List<AutoCloseable> opened)
        implements AutoCloseable {

    /**
     * Returns the status of both.
     *
     * @param deadline how long a member may take for each response
     */
    public StoreStatuses inspect(Duration deadline) throws InterruptedException {
        return inspect(deadline, EtcdHosts.UNSEEN);
    }

    /** Returns the same, with what a shell on etcd's hosts has shown. */
    public StoreStatuses inspect(Duration deadline, EtcdHosts hosts) throws InterruptedException {
        if (etcd == null || postgres == null) {
            return new StoreStatuses(
                    etcd == null ? null : etcd.inspect(deadline, hosts),
                    postgres == null ? null : postgres.inspect(deadline));
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<PostgresStatus> secondary = threads.submit(() -> postgres.inspect(deadline));
            ClusterStatus here = etcd.inspect(deadline, hosts);
            return new StoreStatuses(here, secondary.get());
        } catch (ExecutionException e) {
            throw new IllegalStateException("a status query must not fail", e.getCause());
        }
    }

    @Override
    public void close() {
        for (AutoCloseable each : opened) {
            try {
                each.close();
            } catch (Exception e) {
                throw new IllegalStateException("a store cannot be closed", e);
            }
        }
    }
}
