package muster.applications.impact;

import static muster.applications.cluster.ObjectValues.items;
import static muster.applications.cluster.ObjectValues.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.applications.cluster.ObjectKind;
import muster.applications.cluster.RecordedCluster;
import muster.applications.cluster.RecordedNode;
import muster.applications.cluster.RecordedPod;

/**
 * A volume that outlives its pod.
 *
 * @param name {@code NAMESPACE/NAME} of its claim
 * @param spec that of the PersistentVolume, or the pod's own entry; missing if it could not be read
 */
record PodVolume(String name, JsonNode spec) {

    private static final List<String> ATTACHED = List.of(
            "iscsi", "rbd", "fc", "awsElasticBlockStore", "gcePersistentDisk", "azureDisk", "cinder", "vsphereVolume");
    private static final Pattern NETWORK_FILES = Pattern.compile("nfs|smb|cephfs");

    static List<PodVolume> of(RecordedCluster cluster, RecordedPod pod) {
        List<PodVolume> volumes = new ArrayList<>();
        for (JsonNode volume : pod.volumes()) {
            if (volume.has("persistentVolumeClaim")) {
                String claim = pod.namespace() + "/" + text(volume, "/persistentVolumeClaim/claimName");
                volumes.add(new PodVolume(
                        claim,
                        cluster.object(
                                        ObjectKind.VOLUMES,
                                        "/" + text(cluster.object(ObjectKind.CLAIMS, claim), "/spec/volumeName"))
                                .path("spec")));
            } else if (volume.has("nfs") || ATTACHED.stream().anyMatch(volume::has)) {
                volumes.add(new PodVolume(pod.namespace() + "/" + text(volume, "/name"), volume));
            }
        }
        return volumes;
    }

    /** Returns why nothing is known about it; empty if it was read. */
    Optional<String> unread(RecordedCluster cluster) {
        return spec.isObject()
                ? Optional.empty()
                : Optional.of("it has a volume, and "
                        + Stream.of(ObjectKind.CLAIMS, ObjectKind.VOLUMES)
                                .filter(cluster::refused)
                                .map(ObjectKind::refusal)
                                .findFirst()
                                .orElse("its claim is not bound"));
    }

    boolean reachableFrom(RecordedNode node) {
        return node.selectedBy(spec.at("/nodeAffinity/required"));
    }

    /** Returns the driver that must detach it from a node before another can mount it. */
    Optional<String> attachedBy() {
        String driver = text(spec, "/csi/driver");
        return driver.isEmpty()
                ? ATTACHED.stream().filter(spec::has).findFirst()
                : Optional.of(driver).filter(_ -> !NETWORK_FILES.matcher(driver).find());
    }

    boolean hasMode(String mode) {
        return items(spec, "/accessModes").anyMatch(each -> each.asText().equals(mode));
    }

    /** Returns the address of its NFS server; empty if it has none. */
    String server() {
        return spec.at("/nfs/server").asText(text(spec, "/csi/volumeAttributes/server"));
    }

    /** True if Longhorn may have all its replicas, or the pod that shares it, on so many other nodes. */
    boolean mayLiveOn(int nodes) {
        return text(spec, "/csi/driver").contains("longhorn")
                && (hasMode("ReadWriteMany")
                        || spec.at("/csi/volumeAttributes/numberOfReplicas").asInt() <= nodes);
    }
}
