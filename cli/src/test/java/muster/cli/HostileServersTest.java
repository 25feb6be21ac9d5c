package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import muster.cli.screen.HostileValues;
import muster.engine.error.Exit;
import muster.kubernetes.FakeApi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Appends terminal control codes to each text in a server's response in turn. None of them reaches the terminal. */
final class HostileServersTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path folder;

    private final FakeApi server = new FakeApi();

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void status_filtersControlCodesInEtcdResponses() throws Exception {
        Map<String, String> answers = Map.of("/v3/maintenance/status", """
                {"header":{"cluster_id":"7","member_id":"8","revision":"2","raft_term":"3"},"version":"3.5.21",
                "dbSize":"4096","leader":"8","raftIndex":"9","raftTerm":"3","raftAppliedIndex":"9",
                "errors":["memberID:8 alarm:NOSPACE ","etcdserver: no leader"]}""", "/v3/kv/range", """
                {"header":{"cluster_id":"7","member_id":"8","revision":"2","raft_term":"3"}}""");

        requireObedience(answers, "status", "--endpoints", server.uri().toString());
    }

    @Test
    void status_filtersControlCodesInEtcdErrors() throws Exception {
        server.says("/v3/kv/range", 400, "{}");
        for (String body : List.of(
                "{\"code\":2,\"message\":%s}".formatted(JSON.writeValueAsString(HostileValues.TEXT)),
                HostileValues.TEXT)) {
            server.says("/v3/maintenance/status", 400, body);
            requireHarmless("an error", "status", "--endpoints", server.uri().toString());
        }
    }

    @Test
    void status_filtersControlCodesInKubernetesResponses() throws Exception {
        Map<String, String> answers = new LinkedHashMap<>();
        answers.put("/version", "{\"major\":\"1\",\"minor\":\"34\",\"gitVersion\":\"v1.34.4+k3s1\"}");
        answers.put("/api/v1/nodes", list("v1", "NodeList", FakeApi.server("n1", 1, "True", "True")));
        answers.put(
                "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases",
                list("coordination.k8s.io/v1", "LeaseList", FakeApi.lease("kube-scheduler", "n1_8f3", 2, 7)));
        answers.put("/api/v1/pods", list("v1", "PodList", """
                {"metadata":{"name":"shop-0","namespace":"db","labels":{"application":"patroni","cluster-name":"shop",
                "role":"master"},"annotations":{"status":"{\\"role\\":\\"master\\",\\"state\\":\\"running\\",\
                \\"version\\":\\"3.0.2\\",\\"timeline\\":1}"},"ownerReferences":[{"kind":"StatefulSet","name":"shop",
                "apiVersion":"apps/v1","controller":true,"uid":"u"}]},"spec":{"nodeName":"n1","containers":[{"name":"c",
                "image":"i","ports":[{"containerPort":5432}]}]},"status":{"phase":"Running","podIP":"127.0.0.9",
                "conditions":[{"type":"Ready","status":"True"}],"containerStatuses":[{"name":"c","restartCount":2}]}}"""));

        requireObedience(
                answers, "status", "--kubeconfig", server.kubeconfig(folder).toString());
    }

    private void requireObedience(Map<String, String> answers, String... command) throws Exception {
        answers.forEach((path, body) -> server.says(path, 200, body));
        int texts = 0;
        for (Map.Entry<String, String> answer : answers.entrySet()) {
            for (String hostile : hostile(answer.getValue())) {
                server.says(answer.getKey(), 200, hostile);
                requireHarmless(answer.getKey() + ": " + hostile, command);
                texts++;
            }
            server.says(answer.getKey(), 200, answer.getValue());
        }
        assertThat(texts).isGreaterThan(10);
    }

    private void requireHarmless(String what, String... command) throws Exception {
        Typed typed = Typed.muster(folder.resolve("state"), Map.of(), command);
        assertThat(typed.exit()).as("%s%n%s", what, typed.err()).isNotEqualTo(Exit.DEFECT);
        assertThat(typed.out() + typed.err())
                .as(what)
                .isNotEmpty()
                .doesNotContainPattern("[\\p{Cc}\\p{Cf}&&[^\\n]]")
                .doesNotContain("\n\nhealthy");

        List<String> asJson = new ArrayList<>(List.of(command));
        asJson.addAll(List.of("-o", "json"));
        Typed json = Typed.muster(folder.resolve("state"), Map.of(), asJson.toArray(String[]::new));
        assertThat(json.out()).as(what).doesNotContainPattern("[\\p{Cc}\\p{Cf}&&[^\\n]]");
        assertThat(JSON.readTree(json.out()).isObject()).isTrue();
    }

    /** Copies of the response, each with one of its texts changed. */
    private static List<String> hostile(String body) throws IOException {
        List<String> hostile = new ArrayList<>();
        JsonNode tree = JSON.readTree(body);
        change(tree, tree, hostile);
        return hostile;
    }

    private static void change(JsonNode root, JsonNode node, List<String> hostile) throws IOException {
        if (node instanceof ObjectNode object) {
            for (Map.Entry<String, JsonNode> field : List.copyOf(object.properties())) {
                if (field.getValue().isTextual()) {
                    object.put(field.getKey(), field.getValue().asText() + HostileValues.TEXT);
                    hostile.add(JSON.writeValueAsString(root));
                    object.set(field.getKey(), field.getValue());
                } else {
                    change(root, field.getValue(), hostile);
                }
            }
        }
        if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                JsonNode element = array.get(i);
                if (element.isTextual()) {
                    array.set(i, element.asText() + HostileValues.TEXT);
                    hostile.add(JSON.writeValueAsString(root));
                    array.set(i, element);
                } else {
                    change(root, element, hostile);
                }
            }
        }
    }

    private static String list(String version, String kind, String item) {
        return "{\"apiVersion\":\"%s\",\"kind\":\"%s\",\"metadata\":{},\"items\":[%s]}".formatted(version, kind, item);
    }
}
