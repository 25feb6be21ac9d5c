package muster.kubernetes.doctor;

import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.ApiServer;
import muster.kubernetes.ListedSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * What K3s's own list of etcd snapshots says. No check depends on it, so a failure to read it is only named.
 *
 * @param newest null if it lists none, or was not read
 * @param failure why it was not read; otherwise null
 */
public record SnapshotListing(
        @Nullable ListedSnapshot newest, @Nullable String failure) {
    public static final SnapshotListing EMPTY = new SnapshotListing(null, null);

    /** Asks the API server. */
    public static SnapshotListing read(ApiServer api) {
        try {
            return new SnapshotListing(api.newestSnapshot().orElse(null), null);
        } catch (UserException | ClusterException e) {
            return new SnapshotListing(null, e.getMessage());
        }
    }
}
