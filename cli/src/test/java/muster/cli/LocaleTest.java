package muster.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The output of the real program in different character sets. */
class LocaleTest {

    @TempDir
    private Path folder;

    @BeforeEach
    void copyRecordedState() throws Exception {
        RecordedState.copyTo(folder.resolve("state"));
    }

    @Test
    void withoutUtf8_symbolsAreAscii() throws Exception {
        String report = printed("C", "report", RecordedState.ETCD_RUN);

        assertThat(report).contains("for 0.9-2.1 s", "0.12 | injected").doesNotContain("?");
        assertThat(US_ASCII.newEncoder().canEncode(report)).as(report).isTrue();
        assertThat(printed("C", "status", "--wacth")).contains("did you mean").doesNotContain("??");
    }

    @Test
    void withoutUtf8_fileNameWithAccentNamesTheLocale() throws Exception {
        assertThat(printed("C", "log", "--out", "é"))
                .contains("--out: this file name needs", "next: export LC_ALL=C.UTF-8");
    }

    @Test
    void withUtf8_symbolsArePrinted() throws Exception {
        assertThat(printed("C.UTF-8", "report", RecordedState.ETCD_RUN)).contains("for 0.9–2.1 s");
    }

    @Test
    void json_isUtf8InEveryLocale() throws Exception {
        assertThat(printed("C", "report", RecordedState.ETCD_RUN, "-o", "json"))
                .contains("for 0.9–2.1 s")
                .isEqualTo(printed("C.UTF-8", "report", RecordedState.ETCD_RUN, "-o", "json"));
    }

    private String printed(String locale, String... arguments) throws Exception {
        ProcessBuilder java = new ProcessBuilder(Stream.concat(
                                List.of(
                                        Path.of(System.getProperty("java.home"), "bin", "java")
                                                .toString(),
                                        "-cp",
                                        System.getProperty("java.class.path"),
                                        "muster.cli.Main")
                                        .stream(),
                                Stream.of(arguments))
                        .toList())
                .redirectErrorStream(true);
        java.environment().put("MUSTER_STATE_HOME", folder.resolve("state").toString());
        java.environment().put("LC_ALL", locale);
        Process process = java.start();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }
}
