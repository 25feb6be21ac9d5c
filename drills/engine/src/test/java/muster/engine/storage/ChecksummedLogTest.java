package muster.engine.storage;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChecksummedLogTest {

    private static final List<String> LINES = List.of("{\"a\":1}", "{\"b\":\"ü, \\\"quoted\\\"\"}", "{\"c\":[1,2,3]}");

    @TempDir
    Path folder;

    private Path file;

    @BeforeEach
    void write() throws IOException {
        file = folder.resolve("journal of a run.jsonl");
        append(LINES);
    }

    private void append(List<String> lines) throws IOException {
        try (ChecksummedLog sealed = ChecksummedLog.open(file)) {
            for (String line : lines) {
                sealed.append(line);
            }
        }
    }

    @Test
    void read_returnsAppendedLines() throws IOException {
        assertThat(ChecksummedLog.read(file)).isEqualTo(new ChecksummedLog.Content(LINES, false));
    }

    @Test
    void sealedLine_opensToOriginal() {
        assertThat(LineChecksum.append("{\"a\":1}")).matches("\\{\"a\":1,\"crc\":\"[0-9a-f]{8}\"}");
        assertThat(LineChecksum.open(LineChecksum.append("{\"a\":1}"))).isEqualTo("{\"a\":1}");
    }

    @Test
    void truncatedFile_losesOnlyTornLineAndReportsIt() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        for (int size = 0; size <= whole.length; size++) {
            TestFile.replace(file, Arrays.copyOf(whole, size));
            int lines = ends(whole, size);
            boolean torn = size > 0 && whole[size - 1] != '\n';
            assertThat(ChecksummedLog.read(file)).isEqualTo(new ChecksummedLog.Content(LINES.subList(0, lines), torn));
        }
    }

    @Test
    void appendAfterTornLine_writesWholeLine() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        for (int size = 1; size < whole.length; size++) {
            TestFile.replace(file, Arrays.copyOf(whole, size));
            append(List.of("{\"next\":true}"));
            ChecksummedLog.Content content = ChecksummedLog.read(file);
            assertThat(content.torn()).isFalse();
            assertThat(content.lines()).hasSize(ends(whole, size) + 1).last().isEqualTo("{\"next\":true}");
        }
    }

    @Test
    void flippedBit_isRefusedOrReportedAsTorn() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        for (int at = 0; at < whole.length; at++) {
            for (int bit = 0; bit < 8; bit++) {
                byte[] flipped = whole.clone();
                flipped[at] ^= (byte) (1 << bit);
                TestFile.replace(file, flipped);
                if (at == whole.length - 1) {
                    assertThat(ChecksummedLog.read(file).torn()).isTrue();
                } else {
                    assertThatThrownBy(() -> ChecksummedLog.read(file))
                            .as("byte %d, bit %d", at, bit)
                            .isInstanceOf(UserException.class)
                            .satisfies(error(EngineError.LINE_CHANGED).with("file", file));
                }
            }
        }
    }

    @Test
    void removedMiddleLine_isNotDetectedByChecksums() throws IOException {
        List<String> lines = Files.readAllLines(file);
        Files.write(file, List.of(lines.get(0), lines.get(2)));
        assertThat(ChecksummedLog.read(file).lines()).containsExactly(LINES.get(0), LINES.get(2));
    }

    @Test
    void interruptedThread_canStillAppend() throws IOException {
        Thread.currentThread().interrupt();
        append(List.of("{\"next\":true}"));
        assertThat(Thread.interrupted())
                .as("the interruption is left to be seen")
                .isTrue();
        assertThat(ChecksummedLog.read(file).lines()).hasSize(LINES.size() + 1);
    }

    @Test
    void trailingZeros_areIgnored() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length + 4_096));
        assertThat(ChecksummedLog.read(file)).isEqualTo(new ChecksummedLog.Content(LINES, false));
    }

    private static int ends(byte[] bytes, int size) {
        int lines = 0;
        for (int i = 0; i < size; i++) {
            lines += bytes[i] == '\n' ? 1 : 0;
        }
        return lines;
    }
}
