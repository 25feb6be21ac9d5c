package muster.study.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import muster.engine.evidence.TypedCommand;
import muster.study.exam.CommandLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedShellTest {

    @TempDir
    private Path folder;

    private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
    private final List<String> typed = new ArrayList<>();
    private final RecordedShell shell = new RecordedShell(shown, typed::add);

    private void type(String text) throws Exception {
        Path keyboard = Files.writeString(folder.resolve("keyboard"), text);
        ProcessBuilder program =
                new ProcessBuilder("sh", "-c", shell.command("n 1").text()).redirectInput(keyboard.toFile());
        program.environment().put("HOME", folder.toString());
        Process bash = program.start();
        bash.getInputStream().transferTo(shell);
        assertThat(bash.waitFor()).isEqualTo(3);
    }

    @Test
    void commands_areReportedAsTypedAndNotShown() throws Exception {
        type("""
                echo "grün" '$(date)'
                 true hidden by a space
                for i in 1 2; do
                echo $i
                done

                true hidden by a space
                exit 3
                """);

        assertThat(typed)
                .containsExactly(
                        "echo \"grün\" '$(date)'",
                        " true hidden by a space",
                        "for i in 1 2; do echo $i; done",
                        "true hidden by a space",
                        "exit 3");
        assertThat(shown.toString(StandardCharsets.UTF_8))
                .contains("n 1", "\ngrün $(date)\n", "\n2\n")
                .doesNotContain("muster-", "\007");
        assertThat(folder).isDirectoryNotContaining(file -> !file.endsWith("keyboard"));
    }

    @Test
    void otherControlSequences_reachTheTerminal() throws IOException {
        shell.write("\033]0;title\007\033\033[1mbold\033]muster-;forged\007".getBytes(StandardCharsets.US_ASCII));

        assertThat(shown.toString(StandardCharsets.US_ASCII))
                .isEqualTo("\033]0;title\007\033\033[1mbold\033]muster-;forged\007");
        assertThat(typed).isEmpty();
    }

    @Test
    void commands_areLoggedOnlyWhileThereIsALog() {
        CommandLog log = new CommandLog(folder.resolve("typed").resolve("home.jsonl"));
        Instant start = Instant.parse("2026-12-01T08:00:00Z");
        log.add(new TypedCommand(start, "n1", "before"));
        log.begin();
        log.add(new TypedCommand(start.minusSeconds(1), "n1", "too early"));
        log.add(new TypedCommand(start, "postgres-0", "psql postgresql://muster:secret@127.0.0.1/muster"));

        assertThat(log.since(start)).singleElement().satisfies(command -> {
            assertThat(command.member()).isEqualTo("postgres-0");
            assertThat(command.text()).contains("psql").doesNotContain("secret");
        });
        log.delete();
        log.add(new TypedCommand(start, "n1", "afterwards"));
        assertThat(log.since(start)).isEmpty();
        assertThat(log.file()).doesNotExist();
    }
}
