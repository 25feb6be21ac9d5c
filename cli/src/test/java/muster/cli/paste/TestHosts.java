package muster.cli.paste;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import muster.engine.command.ShellCommand;
import muster.engine.evidence.StateFolder;
import muster.lab.Lab;
import muster.lab.LabSpec;

/** Servers on which a test is root. */
interface TestHosts {

    /** What a program printed on both streams, and its exit code. */
    record Printed(String text, int exit) {}

    /** Returns the hosts of MUSTER_TEST_SSH_CONFIG. */
    static TestHosts bySsh() {
        return host -> List.of(
                "ssh",
                "-F",
                Objects.requireNonNull(System.getenv("MUSTER_TEST_SSH_CONFIG"), "MUSTER_TEST_SSH_CONFIG"),
                host);
    }

    /** Starts a lab in a state directory, and returns its servers. */
    static TestHosts inLab(Path folder, LabSpec spec) throws InterruptedException {
        Lab lab = Lab.up(new StateFolder(folder).lab(), spec, true, _ -> {}).lab();
        return host -> {
            List<String> words = new ArrayList<>(List.of("setsid", "--wait"));
            words.addAll(lab.shell(host, ShellCommand.of("true")));
            // Replaces "sh -c true" behind the variables of env.
            words.subList(words.size() - 3, words.size()).clear();
            words.add("MUSTER_STATE_HOME=" + folder);
            return words;
        };
    }

    /** Returns the words that run the words after them on a host. */
    List<String> enter(String host);

    /** Runs a shell on a host, and gives it this input. */
    default Printed type(String host, String input, String... shell) {
        List<String> words = new ArrayList<>(enter(host));
        words.addAll(List.of(shell));
        return run(words, input.getBytes(StandardCharsets.UTF_8));
    }

    /** Runs a script that must succeed, and returns its output. */
    default String sh(String host, String script) {
        Printed printed = type(host, "cd /\n{\n%s\n} </dev/null".formatted(script), "sh", "-e");
        assertThat(printed.exit())
                .as("%s: %s%n%s", host, script, printed.text())
                .isZero();
        return printed.text().strip();
    }

    static Printed run(List<String> words, byte[] input) {
        try {
            Path in = Files.write(Files.createTempFile("muster-typed", ""), input);
            Path out = Files.createTempFile("muster-printed", "");
            Process process = new ProcessBuilder(words)
                    .redirectInput(in.toFile())
                    .redirectOutput(out.toFile())
                    .redirectErrorStream(true)
                    .start();
            try {
                assertThat(process.waitFor(20, TimeUnit.MINUTES))
                        .as("%s has ended", words)
                        .isTrue();
                return new Printed(new String(Files.readAllBytes(out), StandardCharsets.UTF_8), process.exitValue());
            } finally {
                process.destroyForcibly();
                Files.delete(in);
                Files.delete(out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
