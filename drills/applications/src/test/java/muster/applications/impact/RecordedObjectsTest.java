package muster.applications.impact;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.applications.ClusterObjects;
import muster.applications.cluster.ObjectKind;
import muster.engine.application.ApplicationImpact;
import muster.engine.application.ProbeSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Predictions from the objects of ApplicationsOnClusterTest, as Kubernetes 1.34 returned them. n3 holds the controller manager's lease. */
class RecordedObjectsTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            elsewhere, unaffected,                  unaffected
            one,       down 60 s to 110 s,          down up to 30 s
            usual,     down 340 s to 390 s,         down up to 30 s
            both,      down 60 s to 110 s,          down up to 30 s
            spread,    50% fail for 40 s to 55 s,   50% fail for up to 5 s
            budget,    down 60 s to 110 s,          unaffected
            stateful,  down until the node is back, down up to 31 s
            volume,    down until the node is back, down until the node is back
            selector,  down until the node is back, down until the node is back
            """)
    void lossAndDrainOfN1(String name, String loss, String drain) throws Exception {
        List<JsonNode> objects =
                Files.readAllLines(Path.of("src/test/resources/muster/applications/impact/test-cluster.jsonl")).stream()
                        .map(ClusterObjects::json)
                        .toList();
        ClusterObjects cluster = new ClusterObjects();
        for (ObjectKind kind : ObjectKind.values()) {
            cluster.list(kind).clear();
            objects.stream()
                    .filter(object ->
                            kind.resource().equalsIgnoreCase(object.path("kind").asText() + "s"))
                    .forEach(cluster.list(kind)::add);
        }
        ImpactModel model = cluster.model();

        assertThat(Stream.of(false, true)
                        .flatMap(drained -> model
                                .report("home", List.of("n1"), drained, ProbeSettings.START_WITHIN)
                                .losses()
                                .getFirst()
                                .applications()
                                .stream()))
                .filteredOn(each -> each.name().equals("muster-apps/" + name))
                .map(ApplicationImpact::describe)
                .containsExactly(loss, drain);
    }

    @Test
    void shippedRole_listsWhatIsRead_andCanDoNothingElse() throws IOException {
        assertThat(granted("verbs")).containsOnly("list");
        assertThat(granted("resources"))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(ObjectKind.values()).map(ObjectKind::resource).toList());
    }

    private static Stream<String> granted(String field) throws IOException {
        return Pattern.compile(field + ": \\[(.*)]")
                .matcher(Files.readString(Path.of("../../k8s-manifests/impact/impact.yaml")))
                .results()
                .flatMap(list -> Stream.of(list.group(1).split(", ")));
    }
}
