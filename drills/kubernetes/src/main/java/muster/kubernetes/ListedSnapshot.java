package muster.kubernetes;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import muster.engine.command.ForeignText;

/**
 * An etcd snapshot that K3s lists as ready to use, in an {@code ETCDSnapshotFile} object. The file may be gone since.
 *
 * @param location a {@code file://} or {@code s3://} address
 * @param node the server that took it
 */
public record ListedSnapshot(String location, String node, Instant taken) {

    static final ResourceDefinitionContext KIND = new ResourceDefinitionContext.Builder()
            .withGroup("k3s.cattle.io")
            .withVersion("v1")
            .withKind("ETCDSnapshotFile")
            .withPlural("etcdsnapshotfiles")
            .withNamespaced(false)
            .build();

    /** Returns the snapshot of an object; empty if it failed, or lacks a field. */
    static Optional<ListedSnapshot> of(GenericKubernetesResource object) {
        Object ready = object.get("status", "readyToUse");
        Object taken = object.get("status", "creationTime");
        Object location = object.get("spec", "location");
        Object node = object.get("spec", "nodeName");
        // The API server has checked the time against the object's schema.
        return Boolean.TRUE.equals(ready)
                        && taken instanceof String time
                        && location instanceof String where
                        && node instanceof String name
                ? Optional.of(new ListedSnapshot(
                        ForeignText.line(where),
                        ForeignText.line(name),
                        OffsetDateTime.parse(time).toInstant()))
                : Optional.empty();
    }
}
