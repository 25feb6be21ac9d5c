package muster.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import muster.engine.call.LogPosition;
import muster.engine.call.RecoveredWrite;
import muster.engine.cluster.Call;
import muster.kubernetes.ApiRequests;
import org.jspecify.annotations.Nullable;

/**
 * Maps the registers of one run to ConfigMaps, one for each register. A single request can therefore set the
 * register and record the id of the write. The ConfigMap contains {@code value}, and two entries for each write:
 * {@code w<id>} with the written value, and {@code after<id>} with the resource version that the write replaced.
 * The latter determines the order of the writes to a register.
 *
 * @param run the id of the run
 */
record RegisterMap(String run) {

    /** The namespace of everything that a drill creates. */
    static final String NAMESPACE = "muster";

    /** The label with the run that an object belongs to. */
    static final String LABEL = "muster.dev/run";

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final String VALUE = "value";
    private static final String WRITE = "w";
    private static final String AFTER = "after";
    private static final String ALL = "/api/v1/namespaces/%s/configmaps".formatted(NAMESPACE);

    /** Returns the run's id in a form that is valid as a label value and in an object's name. */
    String label() {
        return label(run);
    }

    /**
     * Converts a run's id to a form that is valid as a label value and in an object's name: lowercase letters,
     * digits, hyphens and dots.
     */
    static String label(String run) {
        return run.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.]+", "-").replaceAll("^[-.]+|[-.]+$", "");
    }

    /** Returns a read of an object that does not exist. A 404 shows that the server works. */
    static ApiRequests.Request probe(boolean local) {
        return ApiRequests.Request.get(ALL + "/no-such-register" + (local ? "?resourceVersion=0" : ""));
    }

    /** Returns a consistent read of a register, through etcd's quorum. */
    ApiRequests.Request read(String key) {
        return ApiRequests.Request.get(ALL + "/" + name(key));
    }

    /**
     * Returns a list request for one register that the server answers from its watch cache. A controller's informer
     * starts with the same kind of request.
     */
    ApiRequests.Request listFromCache(String key) {
        return ApiRequests.Request.get(
                "%s?resourceVersion=0&fieldSelector=%s".formatted(ALL, encoded("metadata.name=" + name(key))));
    }

    /** Returns a consistent list of all registers of the run, through etcd's quorum. */
    ApiRequests.Request list() {
        return ApiRequests.Request.get(ALL + "?labelSelector=" + encoded(LABEL + "=" + label()));
    }

    /** Returns a request that deletes all registers of the run. */
    ApiRequests.Request deleteAll() {
        return ApiRequests.Request.delete(ALL + "?labelSelector=" + encoded(LABEL + "=" + label()));
    }

    /** Returns an unconditional write. It fails if the register does not exist. */
    ApiRequests.Request put(Call call) {
        ArrayNode operations = JSON.arrayNode();
        add(operations, VALUE, value(call));
        add(operations, WRITE + call.op(), value(call));
        operations
                .addObject()
                .put("op", "copy")
                .put("from", "/metadata/resourceVersion")
                .put("path", "/data/" + AFTER + call.op());
        return ApiRequests.Request.patch(
                ALL + "/" + name(call.key()), ApiRequests.Body.JSON_PATCH, operations.toString());
    }

    /**
     * Returns a write that succeeds only if the register still has the given version: optimistic locking, as
     * controllers use it.
     */
    ApiRequests.Request swap(Call call, long version) {
        ObjectNode patch = JSON.objectNode();
        patch.putObject("metadata").put("resourceVersion", Long.toString(version));
        data(patch, call, version);
        return ApiRequests.Request.patch(ALL + "/" + name(call.key()), ApiRequests.Body.MERGE_PATCH, patch.toString());
    }

    /** Returns the first write of a register. It fails if the register already exists. */
    ApiRequests.Request create(Call call) {
        ObjectNode object = JSON.objectNode();
        object.put("apiVersion", "v1").put("kind", "ConfigMap");
        object.putObject("metadata")
                .put("name", name(call.key()))
                .putObject("labels")
                .put(LABEL, label())
                .put("app.kubernetes.io/managed-by", "muster");
        data(object, call, 0);
        return ApiRequests.Request.create(ALL, object.toString());
    }

    /** Returns the value of a register; null if the register does not exist. */
    static @Nullable String value(JsonNode register) {
        JsonNode value = register.path("data").path(VALUE);
        return value.isTextual() ? value.asText() : null;
    }

    /** Returns all writes that are recorded in a list of registers. */
    static List<RecoveredWrite> writes(JsonNode list, String member) {
        List<RecoveredWrite> found = new ArrayList<>();
        for (JsonNode register : list.path("items")) {
            JsonNode data = register.path("data");
            Set<java.util.Map.Entry<String, JsonNode>> entries = data.properties();
            for (var entry : entries) {
                if (entry.getKey().matches(WRITE + "\\d+")) {
                    String id = entry.getKey().substring(WRITE.length());
                    long after = data.path(AFTER + id).asLong(0);
                    found.add(new RecoveredWrite(
                            Long.parseLong(id), entry.getValue().asText(), 1, new LogPosition(member, 0, after)));
                }
            }
        }
        return found;
    }

    private static void data(ObjectNode object, Call call, long after) {
        object.putObject("data")
                .put(VALUE, value(call))
                .put(WRITE + call.op(), value(call))
                .put(AFTER + call.op(), Long.toString(after));
    }

    private static void add(ArrayNode operations, String key, String value) {
        operations.addObject().put("op", "add").put("path", "/data/" + key).put("value", value);
    }

    private static String value(Call call) {
        return Objects.requireNonNull(call.argument(), "a write without a value");
    }

    private String name(String key) {
        return label() + "." + key.toLowerCase(Locale.ROOT);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
