package muster.etcd;

import java.util.Map;
import muster.engine.cluster.DataDisk;

/**
 * What a shell on the members' hosts has shown.
 *
 * @param disks the file system of each member's data, by the member's name, as far as it is known
 * @param certificatesRead true if the caller reports the certificates from their files, so that the status of etcd leaves them out
 */
public record EtcdHosts(Map<String, DataDisk> disks, boolean certificatesRead) {

    /** No shell is at hand. */
    public static final EtcdHosts UNSEEN = new EtcdHosts(Map.of(), false);

    public EtcdHosts {
        disks = Map.copyOf(disks);
    }
}
