package muster.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import com.networknt.schema.ValidationMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import muster.engine.check.Check;
import muster.engine.check.WorkloadCheck;
import muster.engine.drill.Step;
import muster.engine.fault.Fault;
import muster.engine.json.StoredNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DrillSchemaTest {

    private static final JsonSchemaFactory SCHEMAS = JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V202012);

    private final JsonSchema schema = SCHEMAS.getSchema(DrillSchema.json());

    @Test
    void committedSchema_isUpToDate() throws IOException {
        Path made = Samples.SHIPPED.resolve("target/drill.schema.json");
        Files.createDirectories(Samples.SHIPPED.resolve("target"));
        Files.writeString(made, DrillSchema.json());
        assertThat(Files.readString(Samples.SHIPPED.resolve("drill.schema.json")))
                .as("type: cp drills/catalog/target/drill.schema.json drills/catalog/")
                .isEqualTo(DrillSchema.json());
    }

    @Test
    void schema_isValidJsonSchema() throws IOException {
        JsonSchema dialect = SCHEMAS.getSchema(
                com.networknt.schema.SchemaLocation.of("https://json-schema.org/draft/2020-12/schema"));
        assertThat(dialect.validate(new ObjectMapper().readTree(DrillSchema.json())))
                .isEmpty();
    }

    @Test
    void schema_acceptsTheSample() {
        assertThat(refusals(Samples.VALID)).isEmpty();
    }

    static List<Path> shipped() {
        return Samples.shipped();
    }

    @ParameterizedTest
    @MethodSource("shipped")
    void schema_acceptsEveryShippedDrill(Path drill) throws IOException {
        assertThat(refusals(Files.readString(drill))).isEmpty();
    }

    static List<BadDrill> bad() {
        return BadDrill.all().stream()
                .filter(bad -> bad.judge() == BadDrill.Judge.READER_AND_SCHEMA)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("bad")
    void schema_refusesWhatTheReaderRefuses(BadDrill bad) {
        assertThat(refusals(bad.text())).isNotEmpty();
    }

    @Test
    void schema_hasKeywordForEveryFaultCheckAndStep() {
        assertThat(kinds(Fault.class)).contains("kill", "stop").allMatch(DrillSchemaTest::isWord);
        assertThat(kinds(Step.class).stream().map(kind -> kind.replace("await-redundancy", "await")))
                .contains("steady", "inject", "await")
                .allMatch(DrillSchemaTest::isWord);
        Set<String> checks = kinds(Check.class).stream()
                .map(kind -> kind.replace("staleness-bound", "staleness"))
                .collect(Collectors.toSet());
        assertThat(checks).contains("write-gap", "fault-effective", "redundancy-returns");
        assertThat(checks.stream().filter(DrillSchemaTest::isWord))
                .as("a check is a word of the format, or judged without being asked for")
                .containsExactlyInAnyOrderElementsOf(checks.stream()
                        .filter(check -> !Set.of(
                                        "fault-effective",
                                        "redundancy-returns",
                                        "service-returns",
                                        "drain-completes",
                                        "secondary-lost-writes")
                                .contains(check))
                        .toList());
    }

    private static boolean isWord(String word) {
        return DrillSchema.json().contains("\"" + word + "\"");
    }

    /** Returns the permitted subtypes of a sealed type as hyphenated names. */
    private static Set<String> kinds(Class<?> sealedType) {
        Set<String> kinds = new TreeSet<>();
        for (Class<?> kind : Arrays.asList(sealedType.getPermittedSubclasses())) {
            if (kind != WorkloadCheck.class) {
                kinds.add(StoredNames.of(kind));
            }
        }
        return kinds;
    }

    private Set<ValidationMessage> refusals(String yaml) {
        try {
            JsonNode tree = new YAMLMapper().readTree(yaml);
            return schema.validate(tree);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
