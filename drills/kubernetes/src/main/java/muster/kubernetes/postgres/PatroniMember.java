package muster.kubernetes.postgres;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.kubernetes.ApiObjects;
import muster.kubernetes.ObjectField;
import org.jspecify.annotations.Nullable;

/**
 * The status of one member, from the annotation {@code status} that its Patroni writes on its pod in every loop. It
 * may be some seconds old. Missing fields are null.
 *
 * @param state such as {@code running}, {@code start failed}
 * @param role such as {@code master}, {@code primary}, {@code replica}
 * @param timeline the PostgreSQL timeline
 * @param location the LSN in bytes: the write position of a primary, the replay position of a standby
 * @param version the version of Patroni
 * @param api the URL of its REST API: {@code http://10.42.0.9:8008/patroni}
 */
record PatroniMember(
        @Nullable String state,
        @Nullable String role,
        @Nullable String timeline,
        @Nullable Long location,
        @Nullable String version,
        @Nullable String api) {

    private static final KubernetesSerialization JSON = ApiObjects.reader();
    private static final String STATUS = "status";
    private static final int HALF = 32;

    /** The port in Patroni's examples, for a member that has not reported its URL. */
    private static final int API_PORT = 8008;

    static Optional<PatroniMember> of(Pod pod) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        String status = annotations == null ? null : annotations.get(STATUS);
        if (status == null) {
            return Optional.empty();
        }
        Map<String, Object> reported = json(status);
        String location = text(reported, "xlog_location");
        return Optional.of(new PatroniMember(
                text(reported, "state"),
                text(reported, "role"),
                text(reported, "timeline"),
                location != null && location.matches("\\d{1,18}") ? Long.valueOf(location) : null,
                text(reported, "version"),
                text(reported, "api_url")));
    }

    /**
     * Returns the URL of the member's REST API without a path, such as {@code http://10.42.0.9:8008}.
     *
     * @throws muster.engine.error.UserException if the annotation contains no such URL
     */
    static String api(Pod pod) {
        String api = of(pod).map(PatroniMember::api).orElse(null);
        String object = "pod %s/%s"
                .formatted(pod.getMetadata().getNamespace(), pod.getMetadata().getName());
        return api == null
                ? "http://%s:%d".formatted(pod.getStatus().getPodIP(), API_PORT)
                : new ObjectField(object, "api_url in its annotation status", api)
                        .server("/patroni")
                        .toString();
    }

    /** Describes the status of each member in a sentence. */
    static ManagerStatus describe(List<Pod> pods) {
        List<String> words = new ArrayList<>();
        List<String> findings = new ArrayList<>();
        for (Pod pod : pods) {
            String name = pod.getMetadata().getName();
            of(pod).ifPresent(member -> {
                words.add("%s by its Patroni%s: %s, %s, timeline %s, %s"
                        .formatted(
                                name,
                                member.version == null ? "" : " " + member.version,
                                orNone(member.role),
                                orNone(member.state),
                                orNone(member.timeline),
                                member.location == null ? "no position" : lsn(member.location)));
                if (member.state != null && !member.state.equals("running") && !member.state.equals("streaming")) {
                    findings.add("%s is not in service according to Patroni: %s".formatted(name, member.state));
                }
            });
        }
        return new ManagerStatus(null, words, findings, List.of());
    }

    /** Parses a JSON object; empty if the text is not one. */
    static Map<String, Object> json(String text) {
        try {
            GenericKubernetesResource fields = JSON.unmarshal(text, GenericKubernetesResource.class);
            return fields == null ? Map.of() : fields.getAdditionalProperties();
        } catch (KubernetesClientException | IllegalArgumentException e) {
            return Map.of();
        }
    }

    private static @Nullable String text(Map<String, Object> fields, String name) {
        Object value = fields.get(name);
        return value == null ? null : String.valueOf(value);
    }

    private static String lsn(long location) {
        return "%X/%X".formatted(location >>> HALF, location & 0xFFFFFFFFL);
    }

    private static String orNone(@Nullable String text) {
        return text == null ? "not reported" : text;
    }
}
