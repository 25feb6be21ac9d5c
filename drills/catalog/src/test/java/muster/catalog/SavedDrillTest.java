package muster.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A drill as people save and type it is the same drill. */
class SavedDrillTest {

    @TempDir
    private Path folder;

    static Stream<String> sameDrill() {
        String clean = Samples.VALID;
        return Stream.of(
                clean.replace("\n", "\r\n"),
                "\uFEFF" + clean,
                "%YAML 1.2\n---\n" + clean + "---\n",
                clean + "...\n",
                clean.replace("for: 5s", "for: 5 s"),
                clean.replace("for: 5s", "for: 4.5s 500ms"),
                clean.replace("within: 30s", "within: 0.5min"),
                clean.replace("100/s", "100 /s").replace("50%", "50 %"),
                clean.replace("deadline: 1s", "deadline: &second 1s").replace("steady: 1s", "steady: *second"),
                clean.replace("clients: 3", "<<: [{clients: 3, keys: 9}, {clients: 7}]"));
    }

    @ParameterizedTest
    @MethodSource
    void sameDrill(String saved) throws IOException {
        assertThat(saved).isNotEqualTo(Samples.VALID);

        assertThat(read(saved).drill()).isEqualTo(read(Samples.VALID).drill());
        assertThat(DrillReader.withRate(read(saved), 20).drill().load().ratePerSecond())
                .isEqualTo(20);
        assertThat(DrillReader.withHold(read(saved), Duration.ofSeconds(90))
                        .drill()
                        .injects()
                        .getFirst()
                        .holds())
                .hasSeconds(90);
    }

    @Test
    void utf16_isRead() throws IOException {
        Path file = Files.writeString(folder.resolve("wide.yaml"), "\uFEFF" + Samples.VALID, StandardCharsets.UTF_16LE);

        assertThat(DrillReader.read(file).text()).isEqualTo(Samples.VALID);
    }

    @Test
    void durations_addUpTheirParts() {
        assertThat(DurationFormat.parse("1m30s")).contains(Duration.ofSeconds(90));
        assertThat(DurationFormat.parse("1.5s")).contains(Duration.ofMillis(1_500));
        assertThat(Stream.of("0.5ms", "0m0s", "1h", "90", "1,5s").map(DurationFormat::parse))
                .allMatch(Optional::isEmpty);
    }

    @Test
    void folder_listsShortEndings_andABrokenDrillCostsOnlyItself() throws IOException {
        for (String name : List.of("short.YML", "twice.yml", "twice.yaml")) {
            Files.writeString(folder.resolve(name), Samples.VALID);
        }
        Files.writeString(folder.resolve("broken.yaml"), "[");

        DrillFolder.Listing listing = new DrillFolder(folder).list();

        assertThat(listing.drills())
                .extracting(sourced -> sourced.drill().name())
                .containsExactly("short");
        assertThat(listing.refused())
                .extracting(refusal -> refusal.error().template().code())
                .containsExactly("invalid-drill", "two-drill-files");
    }

    @Test
    void aliases_cannotExceedTheLimits() {
        StringBuilder wide = new StringBuilder("a0: &a0 [x, x]\n");
        StringBuilder deep = new StringBuilder("a0: &a0 x\n");
        for (int i = 1; i < 60; i++) {
            wide.append("a%1$d: &a%1$d [*a%2$d, *a%2$d]\n".formatted(i, i - 1));
            deep.append("a%1$d: &a%1$d [*a%2$d]\n".formatted(i, i - 1));
        }

        assertThatThrownBy(() -> read(wide.toString())).hasMessageContaining("more than 100000 values");
        assertThatThrownBy(() -> read(deep.toString())).hasMessageContaining("nested deeper than 32");
        assertThatThrownBy(() -> read("[".repeat(30_000) + "]".repeat(30_000)))
                .hasMessageContaining("1:34: nested deeper");
    }

    private SourcedDrill read(String text) throws IOException {
        return DrillReader.read(Files.writeString(folder.resolve("my-drill.yaml"), text));
    }
}
