package muster.postgres.status;

import java.util.List;
import java.util.Set;

/**
 * What can stop the writes of a server or endanger its data, beyond the state of replication.
 *
 * @param ages its databases that autovacuum should have frozen, the oldest first
 * @param holders what holds its vacuum back, the oldest first
 * @param waits its sessions that wait for a lock, the longest wait first
 * @param subscriptions its subscriptions
 * @param damage its databases with checksum failures
 * @param quotas its roles and databases that have used up their own limit of connections
 * @param invalidLines the lines of its configuration files that it cannot apply
 * @param survey what takes longer to find out
 * @param notExamined what could not be seen
 */
record ServerRisks(
        List<DatabaseAge> ages,
        List<HorizonHolder> holders,
        List<LockWait> waits,
        List<Subscription> subscriptions,
        List<Damage> damage,
        List<ConnectionQuota> quotas,
        List<String> invalidLines,
        Survey survey,
        Set<String> notExamined) {

    static final ServerRisks NONE = of(Survey.NONE);

    /** @param database empty for the catalogs that all databases share */
    record Damage(String database, long failures) {}

    /** @param role true for a role, false for a database */
    record ConnectionQuota(boolean role, String name, int limit) {}

    /** What needs more than the connection of the status: other databases, a shell, a TLS handshake. */
    record Survey(
            List<DatabaseContents> databases,
            List<Volume> volumes,
            List<TlsCertificate> certificates,
            Set<String> notExamined) {
        static final Survey NONE = new Survey(List.of(), List.of(), List.of(), Set.of());
    }

    /** For a server that lets nobody in. */
    static ServerRisks of(Survey survey) {
        return new ServerRisks(
                List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), survey, Set.of());
    }
}
