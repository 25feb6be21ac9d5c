package muster.kubernetes.site;

import muster.engine.cluster.Site;

/** Records on a host what {@code host-postgres.sh} needs to know while its PostgreSQL server is down. */
@FunctionalInterface
public interface HostPreparation {

    /**
     * Does so while the server runs. Idempotent.
     *
     * @param site the site with the host
     * @param node the host, which may have no PostgreSQL server
     * @throws muster.engine.error.UserException if the operator must correct something first
     * @throws muster.engine.error.ClusterException if the host cannot be reached
     * @throws InterruptedException if this thread is interrupted
     */
    void prepare(Site site, String node) throws InterruptedException;
}
