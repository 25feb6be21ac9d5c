package muster.checker.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.checker.model.ModelOptions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * The recorded histories of Knossos, Porcupine and Elle, with the verdicts of their own tests. They are not part of the project: each is a
 * folder with a {@code VERDICTS.tsv}, in the folder {@code MUSTER_TEST_CORPORA}.
 */
class CorporaTest {
    private static final @Nullable String CORPORA = System.getenv("MUSTER_TEST_CORPORA");

    private record Sample(Path file, boolean holds, String model) {}

    private static List<Sample> samples() throws IOException {
        if (CORPORA == null || CORPORA.isEmpty()) {
            return List.of();
        }
        List<Sample> samples = new ArrayList<>();
        try (Stream<Path> tables = Files.find(Path.of(CORPORA), 2, (path, _) -> path.endsWith("VERDICTS.tsv"))) {
            for (Path table : tables.sorted().toList()) {
                for (String row : Files.readAllLines(table).stream().skip(1).toList()) {
                    String[] cells = row.split("\t", -1);
                    samples.add(new Sample(
                            table.resolveSibling(cells[0]),
                            cells[1].equals("linearizable") || cells[1].equals("valid"),
                            cells[2]));
                }
            }
        }
        assertThat(samples).isNotEmpty();
        return samples;
    }

    @TestFactory
    Stream<DynamicTest> history_getsItsKnownVerdictWithoutOptions() throws IOException {
        List<Sample> samples = samples();
        if (samples.isEmpty()) {
            System.out.println(
                    "untested: the recorded histories of other projects: MUSTER_TEST_CORPORA names no folder");
        }
        return samples.stream()
                .map(sample -> DynamicTest.dynamicTest(sample.file().toString(), () -> check(sample)));
    }

    private static void check(Sample sample) throws IOException {
        byte[] bytes = Files.readAllBytes(sample.file());

        // Knossos calls a history valid in which nothing succeeded.
        boolean succeeded = new String(bytes, StandardCharsets.ISO_8859_1).contains(":ok");
        VerdictKind expected =
                !sample.holds() ? VerdictKind.BROKEN : succeeded ? VerdictKind.HOLDS : VerdictKind.UNDECIDED;
        HistoryVerdict verdict = Histories.check(bytes, ModelOptions.RECOGNIZED);
        assertThat(verdict.verdict())
                .as("%s: %s", sample.file(), verdict.sentence())
                .isEqualTo(expected);
        assertThat(verdict.witness()).hasSizeBetween(sample.holds() ? 0 : 1, sample.holds() ? 0 : 12);
        if (sample.model().contains("initial value 0")) {
            assertThat(Histories.check(bytes, new ModelOptions(null, "0", null, false))
                            .verdict())
                    .isEqualTo(expected);
        }
    }

    @TestFactory
    Stream<DynamicTest> mutatedHistory_getsAVerdictOrAnErrorWithItsLine() throws IOException {
        return samples().stream()
                .map(sample -> DynamicTest.dynamicTest(
                        sample.file().toString(),
                        () -> HistoryMutations.check(
                                Files.readAllBytes(sample.file()), Integer.getInteger("muster.mutations", 5))));
    }
}
