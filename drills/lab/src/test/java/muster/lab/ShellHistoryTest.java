package muster.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import muster.engine.evidence.TypedCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShellHistoryTest {

    @TempDir
    private Path folder;

    @Test
    void since_returnsCommandsThatBashWrote() throws Exception {
        Path file = folder.resolve("history");
        ShellHistory history = new ShellHistory(file, "m1");
        ProcessBuilder bash = new ProcessBuilder("bash", "--norc", "-i").redirectErrorStream(true);
        for (String variable : history.variables()) {
            String[] parts = variable.split("=", 2);
            bash.environment().put(parts[0], parts[1]);
        }
        Process shell = bash.start();
        shell.getOutputStream()
                .write("true first\nfor i in 1; do\ntrue $i\ndone\nexit\n".getBytes(StandardCharsets.UTF_8));
        shell.getOutputStream().close();
        shell.getInputStream().readAllBytes();
        assertThat(shell.waitFor()).isZero();

        assertThat(history.since(Instant.now().minusSeconds(60)))
                .extracting(TypedCommand::text)
                .startsWith("true first")
                .anyMatch(text -> text.contains("true $i"));
        assertThat(history.since(Instant.now().plusSeconds(60))).isEmpty();
    }

    @Test
    void since_joinsLinesAndHidesPasswords() throws IOException {
        Path file = folder.resolve("history");
        Files.writeString(file, """
                #1700000000
                psql postgresql://muster:secret@p1/muster
                #1700000005
                cat <<END
                text
                END
                """);

        assertThat(new ShellHistory(file, "p1").since(Instant.ofEpochSecond(1_700_000_000L)))
                .extracting(TypedCommand::text)
                .first()
                .asString()
                .doesNotContain("secret");
        assertThat(new ShellHistory(file, "p1").since(Instant.ofEpochSecond(1_700_000_001L)))
                .hasSize(1)
                .first()
                .satisfies(command -> assertThat(command.text()).contains("cat <<END", "text"));
    }

    @Test
    void since_isEmptyWithoutAShell() {
        assertThat(new ShellHistory(folder.resolve("none"), "m1").since(Instant.EPOCH))
                .isEmpty();
    }
}
