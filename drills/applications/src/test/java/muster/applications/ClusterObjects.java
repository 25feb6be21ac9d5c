package muster.applications;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import muster.applications.cluster.ClusterApi;
import muster.applications.cluster.ClusterReader;
import muster.applications.cluster.ObjectKind;
import muster.applications.impact.ImpactModel;
import muster.engine.command.Suggestion;
import org.jspecify.annotations.Nullable;

/** The objects of three K3s servers for a test, and their API. Objects are written as relaxed JSON, and are in the namespace {@code a}. */
public final class ClusterObjects implements ClusterApi {

    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .build();

    private final Map<ObjectKind, List<JsonNode>> objects = new EnumMap<>(ObjectKind.class);
    private final Set<ObjectKind> refused = EnumSet.noneOf(ObjectKind.class);
    private String version = "v1.34.4+k3s1";

    public ClusterObjects() {
        for (int number = 1; number <= 3; number++) {
            agent(number)
                    .last(
                            ObjectKind.NODES,
                            "{metadata:{labels:{'node-role.kubernetes.io/etcd':'true','node-role.kubernetes.io/control-plane':'true'}}}");
        }
        add(
                ObjectKind.LEASES,
                "kube-controller-manager",
                "{metadata:{namespace:'kube-system'},spec:{holderIdentity:'n1_5f'}}");
    }

    public ClusterObjects agent(int number) {
        return add(
                ObjectKind.NODES,
                "n" + number,
                "{metadata:{labels:{'kubernetes.io/hostname':'n%1$d'}},status:{conditions:[{type:'Ready',status:'True'}],addresses:[{address:'192.0.2.%1$d'}],allocatable:{cpu:'2',memory:'4Gi',pods:'1000'}}}"
                        .formatted(number));
    }

    /** Adds a Deployment with a pod on each of these nodes, and a Service whose node port counts from 30000. */
    public ClusterObjects deployment(String name, String spec, String... nodes) {
        add(
                ObjectKind.REPLICA_SETS,
                name + "-5f",
                "{metadata:{ownerReferences:[{controller:true,kind:'Deployment',name:'%1$s'}]},spec:{selector:{matchLabels:{app:'%1$s','pod-template-hash':'5f'}},template:{spec:{%2$s}}}}"
                        .formatted(name, spec));
        return owned("ReplicaSet", name, spec, nodes);
    }

    /** The same for another kind of controller; an empty kind stands for none. */
    public ClusterObjects owned(String kind, String name, String spec, String... nodes) {
        for (int index = 0; index < nodes.length; index++) {
            add(ObjectKind.PODS, kind.isEmpty() ? name : name + "-" + index, "{spec:{%s}}".formatted(spec));
            last(
                    ObjectKind.PODS,
                    "{metadata:{uid:'uid-%s-%d',labels:{app:'%1$s','pod-template-hash':'5f'}},spec:{nodeName:'%s',tolerations:[{key:'node.kubernetes.io/unreachable',operator:'Exists',effect:'NoExecute',tolerationSeconds:300}]},status:{phase:'Running',conditions:[{type:'Ready',status:'True'}]}}"
                            .formatted(name, index, nodes[index]));
            if (!kind.isEmpty()) {
                last(
                        ObjectKind.PODS,
                        "{metadata:{ownerReferences:[{controller:true,kind:'%s',name:'%s'}]}}"
                                .formatted(kind, kind.equals("ReplicaSet") ? name + "-5f" : name));
            }
        }
        return add(
                ObjectKind.SERVICES,
                name,
                "{spec:{selector:{app:'%s'},ports:[{port:80,nodePort:%d}]}}"
                        .formatted(name, 30_000 + list(ObjectKind.SERVICES).size()));
    }

    public ClusterObjects add(ObjectKind kind, String name, String json) {
        list(kind)
                .add(json("{metadata:{name:'%s',namespace:'%s'}}"
                        .formatted(name, kind == ObjectKind.VOLUMES || kind == ObjectKind.INGRESS_CLASSES ? "" : "a")));
        return last(kind, json);
    }

    /** Merges fields into the newest object of a kind. Lists are appended to. */
    public ClusterObjects last(ObjectKind kind, String json) {
        return change(kind, list(kind).size() - 1, json);
    }

    public ClusterObjects change(ObjectKind kind, int index, String json) {
        merge(list(kind).get(index), json);
        return this;
    }

    public ClusterObjects refusing(ObjectKind kind) {
        refused.add(kind);
        return this;
    }

    public ClusterObjects version(String other) {
        version = other;
        return this;
    }

    public List<JsonNode> list(ObjectKind kind) {
        return objects.computeIfAbsent(kind, _ -> new ArrayList<>());
    }

    public ImpactModel model() throws InterruptedException {
        return new ImpactModel(new ClusterReader(this).read());
    }

    public static JsonNode json(String relaxed) {
        JsonNode object = JSON.createObjectNode();
        merge(object, relaxed);
        return object;
    }

    private static void merge(JsonNode object, String relaxed) {
        try {
            JSON.readerForUpdating(object).readValue(relaxed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Response send(String method, String path, @Nullable String body, Duration deadline) {
        ObjectKind kind = Stream.of(ObjectKind.values())
                .filter(each -> path.startsWith(each.path() + "?"))
                .findFirst()
                .orElse(null);
        if (kind == null) {
            return new Response(200, JSON.createObjectNode().put("gitVersion", version));
        }
        int from = Integer.parseInt("0" + path.substring(path.lastIndexOf('=') + 1));
        int to = Math.min(from + 500, list(kind).size());
        ObjectNode page = JSON.createObjectNode();
        page.putObject("metadata").put("continue", to < list(kind).size() ? String.valueOf(to) : "");
        page.putArray("items").addAll(list(kind).subList(from, to));
        return new Response(refused.contains(kind) ? 403 : 200, page);
    }

    @Override
    public Suggestion grant(String manifests) {
        return Suggestion.of("apply %s", manifests);
    }
}
