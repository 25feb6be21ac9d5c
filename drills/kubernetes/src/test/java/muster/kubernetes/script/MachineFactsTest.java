package muster.kubernetes.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Runs the query on this machine. */
final class MachineFactsTest {

    @Test
    void query_returnsIdentityOfTheMachine() throws Exception {
        Process shell = new ProcessBuilder("sh", "-c", MachineFacts.QUERY)
                .redirectErrorStream(true)
                .start();
        String answer = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(answer).isZero();

        MachineFacts machine = MachineFacts.parse(answer).orElseThrow();
        assertThat(machine.root()).isEqualTo("root".equals(System.getProperty("user.name")));
        assertThat(machine.identity().bootId())
                .isEqualTo(Files.readString(Path.of("/proc/sys/kernel/random/boot_id"))
                        .strip());
        assertThat(machine.up()).isPositive();
        assertThat(MachineFacts.QUERY).as("it travels between single quotes").doesNotContain("'");
    }

    @Test
    void unexpectedOutput_isNotParsed() {
        assertThat(MachineFacts.parse("Welcome to n1\n")).isEmpty();
    }
}
