package muster.kubernetes.site;

import java.util.List;
import java.util.Map;
import muster.engine.fault.FaultSupport;
import muster.engine.member.StoreKind;

/** The faults that each kind of server outside the lab supports. */
public final class ServerSupport {

    /** A K3s server with its etcd member. */
    public static final FaultSupport K3S_SERVER = FaultSupport.of(
            "a K3s server",
            StoreKind.Service.ETCD,
            "lose-data",
            "lose-disk",
            "quota-full",
            "disk-full",
            "reboot",
            "power-cut",
            "node-loss",
            "pod-kill",
            "drain");

    /** PostgreSQL in a pod without a manager. */
    public static final FaultSupport POD = FaultSupport.of(
                    "PostgreSQL in a pod",
                    StoreKind.Service.POSTGRES,
                    "lose-data",
                    "settings",
                    "node-loss",
                    "node-partition")
            .lacking(
                    "switchover",
                    "no manager such as Patroni runs these servers; the drill postgres-switchover needs none")
            .lacking("reboot", "a pod cannot reboot; k3s-server-reboot restarts its node")
            .lacking(
                    "disk-full",
                    "its volume may share a file system with the kubelet, which would evict pods when it is full")
            .lacking("clock-jump", "a container has its node's clock");

    /** PostgreSQL under Patroni or CloudNativePG, which would work against any fault but a switchover. */
    public static final FaultSupport MANAGED_POD =
            new FaultSupport("managed PostgreSQL", List.of("switchover"), Map.of());

    public static final FaultSupport HOST_ETCD = FaultSupport.onPlainHosts(StoreKind.ETCD, "reboot", "power-cut");
    public static final FaultSupport HOST_POSTGRES = FaultSupport.onPlainHosts(StoreKind.POSTGRES);

    private ServerSupport() {}
}
