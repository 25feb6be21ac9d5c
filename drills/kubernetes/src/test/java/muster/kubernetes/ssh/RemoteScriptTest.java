package muster.kubernetes.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Shortage;
import muster.engine.cluster.ShortageMachine;
import muster.engine.command.ShellCommand;
import muster.kubernetes.script.RemoteScript;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how a node's login shell runs a script that is sent to it, with this machine's shell. */
final class RemoteScriptTest {

    private static final Duration AMPLE = Duration.ofSeconds(20);

    @TempDir
    Path folder;

    private static SshProgram.ProcessResult run(RemoteScript script, Duration deadline) throws InterruptedException {
        return SshProgram.run(List.of("sh", "-c", RemoteScript.RUNNER), script.input(), deadline);
    }

    private static Optional<Shell.Result> result(RemoteScript script, SshProgram.ProcessResult ended) {
        return script.result(ended.out(), ended.err());
    }

    @Test
    void result_hasExitCodeOutputAndErrors() throws InterruptedException {
        RemoteScript script =
                new RemoteScript(ShellCommand.script("printf said; printf 'it'\\''s' >&2; exit 255"), AMPLE);
        assertThat(result(script, run(script, AMPLE))).contains(new Shell.Result(255, "said", "it's"));
    }

    /** If the connection breaks while a script is sent, its beginning must not run. */
    @Test
    void truncatedScript_isNotRun() throws InterruptedException {
        Path note = folder.resolve("note");
        RemoteScript script = new RemoteScript(
                ShellCommand.of("touch", note.toString()).and(ShellCommand.of("echo", "ö".repeat(1_000))), AMPLE);
        String half = script.input().substring(0, script.input().length() - 500);
        SshProgram.ProcessResult ended =
                SshProgram.run(List.of("sh", "-c", RemoteScript.RUNNER), half, Duration.ofMillis(500));
        assertThat(result(script, ended)).isEmpty();
        assertThat(note).doesNotExist();
        run(script, AMPLE);
        assertThat(note).exists();
    }

    @Test
    void outputWithoutEndMarker_hasNoResult() throws InterruptedException {
        RemoteScript script = new RemoteScript(ShellCommand.script("true"), AMPLE);
        assertThat(script.result("", "Connection to n1 closed.\n")).isEmpty();
    }

    @Test
    void endOfInput_killsTheScriptAndItsChildren() throws InterruptedException {
        Path note = folder.resolve("note");
        RemoteScript script = new RemoteScript(
                ShellCommand.script("echo begun; sleep 97 & echo $! >\"$1\"; wait", note.toString()), AMPLE);
        SshProgram.ProcessResult ended = run(script, Duration.ofMillis(700));
        assertThat(ended.inTime()).isFalse();
        assertThat(ended.complete()).isTrue();
        assertThat(result(script, ended)).contains(new Shell.Result(137, "begun\n", ""));
        await().atMost(AMPLE).until(() -> ended(Files.readString(note).strip()));
    }

    /** Returns whether the process is gone or a zombie. */
    private static boolean ended(String pid) throws IOException {
        Path state = Path.of("/proc", pid, "stat");
        try {
            return Files.readString(state).contains(") Z ");
        } catch (NoSuchFileException e) {
            return true;
        }
    }

    /** Scripts that recover a full node are sent this way. */
    @ParameterizedTest
    @EnumSource
    void script_runsWhereNoFileCanBeWritten(Shortage shortage) throws IOException, InterruptedException {
        RemoteScript script = new RemoteScript(
                ShellCommand.script("echo said; seq 20000 | tail -n 1; echo complained >&2; exit 7"), AMPLE);
        Files.writeString(folder.resolve("runner"), RemoteScript.RUNNER);
        Files.writeString(folder.resolve("input"), script.input());

        Shell.Result ran = new ShortageMachine(folder).run("mkfifo pipe", shortage, """
                exec 6<>pipe
                cat input >&6
                sh runner <&6 6<&-
                """);

        assertThat(script.result(ran.out(), ran.err())).contains(new Shell.Result(7, "said\n20000\n", "complained\n"));
    }

    /** Linux limits one program argument to 128 KiB. */
    @Test
    void script_mayExceedTheArgumentLimit() throws InterruptedException {
        RemoteScript script =
                new RemoteScript(ShellCommand.script("printf %s \"$1\" | wc -c; cat", "line\n".repeat(60_000)), AMPLE);
        assertThat(result(script, run(script, AMPLE))).contains(new Shell.Result(0, "300000\n", ""));
    }

    @Test
    void excessiveOutput_isRefused() {
        RemoteScript script = new RemoteScript(ShellCommand.script("head -c 9000000 /dev/zero"), AMPLE);
        assertThatThrownBy(() -> run(script, AMPLE)).hasMessageContaining("printed more than 8388608 bytes");
    }
}
