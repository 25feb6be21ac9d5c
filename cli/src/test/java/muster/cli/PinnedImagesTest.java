package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Images are pinned by digest and actions by commit, because a tag can change. */
class PinnedImagesTest {

    private static final Pattern IMAGE = Pattern.compile("\\s+image: (.*)");
    private static final Pattern ACTION = Pattern.compile("\\s+(?:- )?uses: (.*)");

    @Test
    void manifests_nameImagesByDigest() throws IOException {
        // The user builds that image, and it is never pulled.
        assertThat(found("k8s-manifests", IMAGE))
                .filteredOn(image -> !image.equals("localhost/muster"))
                .hasSize(2)
                .allSatisfy(
                        image -> assertThat(image).matches("docker\\.io/library/[a-z]+:[0-9.]+@sha256:[0-9a-f]{64}"));
    }

    @Test
    void workflows_nameActionsByCommit() throws IOException {
        assertThat(found(".github/workflows", ACTION))
                .isNotEmpty()
                .allSatisfy(action -> assertThat(action).matches("[a-z]+/[a-z-]+@[0-9a-f]{40} # v[0-9.]+"));
    }

    private static List<String> found(String folder, Pattern line) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("..", folder))) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .flatMap(PinnedImagesTest::lines)
                    .map(line::matcher)
                    .filter(matcher -> matcher.matches())
                    .map(matcher -> matcher.group(1))
                    .toList();
        }
    }

    private static Stream<String> lines(Path file) {
        try {
            return Files.readAllLines(file).stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
