package muster.applications.cluster;

import java.util.List;

/**
 * The pods of one controller, or one pod without any.
 *
 * @param name {@code NAMESPACE/NAME}
 * @param kind that of the controller, such as {@code Deployment}, or {@code Pod}
 */
public record Application(String name, String kind, List<RecordedPod> pods) {

    public String namespace() {
        return pods.getFirst().namespace();
    }

    public String shortName() {
        return name.substring(name.indexOf('/') + 1);
    }

    public List<RecordedPod> ready() {
        return pods.stream().filter(RecordedPod::ready).toList();
    }
}
