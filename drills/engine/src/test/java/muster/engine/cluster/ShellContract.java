package muster.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import muster.engine.command.ShellCommand;
import muster.engine.command.TestCommand;
import muster.engine.error.ClusterException;
import org.junit.jupiter.api.Test;

/** The contract of {@link Shell}. A site's test extends this class and provides the shell. */
public abstract class ShellContract {

    private static final Duration AMPLE = Duration.ofSeconds(10);
    private static final Duration PROMPT = Duration.ofSeconds(15);

    /** A shell on a node that is up. */
    protected abstract Shell shell();

    @Test
    public void run_returnsExitStatusOutputAndErrors() throws InterruptedException {
        Shell.Result result = run("echo said; echo complained >&2; exit 7", AMPLE);
        assertThat(result.exit()).isEqualTo(7);
        assertThat(result.out()).isEqualTo("said\n");
        assertThat(result.err()).isEqualTo("complained\n");
        assertThat(result.ok()).isFalse();
    }

    @Test
    public void run_executesScriptAsRoot() throws InterruptedException {
        assertThat(run("id -u", AMPLE).out().strip()).isEqualTo("0");
    }

    @Test
    public void run_keepsQuotesLinesAndDollarsOfScript() throws InterruptedException {
        Shell.Result result = run("word='a \"b\" $c'\nprintf '%s|' \"$word\" \\\n  \"it's\"\n", AMPLE);
        assertThat(result.out()).isEqualTo("a \"b\" $c|it's|");
    }

    @Test
    public void run_passesArgumentsUnchanged() throws InterruptedException {
        String hostile = "a  b\t'$(id)' \"`id`\" \\ *\n\n$HOME;&|<>#~!%s\n";
        ShellCommand words = ShellCommand.of("printf", "%s|", hostile, "", "-n", "~", "a=b");
        ShellCommand script = ShellCommand.script("printf '%s|' \"$@\"", hostile, "", "-n", "~", "a=b");
        for (ShellCommand command : List.of(words, script, script.and(words))) {
            Shell.Result result = shell().run(command, AMPLE);
            assertThat(result.out()).startsWith(hostile + "||-n|~|a=b|").endsWith(hostile + "||-n|~|a=b|");
            assertThat(result.err()).isEmpty();
        }
    }

    @Test
    public void run_capturesLongOutputCompletely() throws InterruptedException {
        Shell.Result result = run("i=0; while [ $i -lt 20000 ]; do echo \"line $i\"; i=$((i + 1)); done", AMPLE);
        assertThat(result.out().lines()).hasSize(20_000).endsWith("line 19999");
    }

    @Test
    public void run_givesScriptEmptyStandardInput() throws InterruptedException {
        assertThat(run("cat; echo end", AMPLE).out()).isEqualTo("end\n");
    }

    @Test
    public void deadline_killsScriptAndItsChildren() throws InterruptedException {
        String note = note();
        long before = System.nanoTime();
        assertThatThrownBy(() -> run(sleeper(note), Duration.ofMillis(300)))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("300 ms");
        assertThat(since(before)).isLessThan(PROMPT);
        await().atMost(AMPLE).until(() -> !running(note));
    }

    @Test
    public void interruptOfCaller_killsScript() throws InterruptedException {
        String note = note();
        AtomicReference<Object> end = new AtomicReference<>("still running");
        Thread caller = Thread.ofVirtual().start(() -> {
            try {
                end.set(run(sleeper(note), AMPLE));
            } catch (InterruptedException | RuntimeException e) {
                end.set(e);
            }
        });
        await().atMost(AMPLE).until(() -> running(note));
        caller.interrupt();
        caller.join();
        assertThat(end.get()).isInstanceOf(InterruptedException.class);
        await().atMost(AMPLE).until(() -> !running(note));
    }

    @Test
    public void backgroundProcess_keepsRunningWithoutDelayingResult() throws InterruptedException {
        String note = note();
        // The process ends only after the result has arrived, or long after the deadline.
        String script = """
                sh -c 'for i in $(seq 900); do [ -e %1$s.go ] && break; sleep 0.1; done; echo late; echo done >%1$s.done' &
                echo begun""".formatted(note);
        assertThat(run(script, AMPLE).out()).isEqualTo("begun\n");
        assertThat(run(": >%s.go".formatted(note), AMPLE).ok()).isTrue();
        await().atMost(AMPLE)
                .until(() -> run("cat %s.done".formatted(note), AMPLE).ok());
        assertThat(run("rm %1$s.go %1$s.done".formatted(note), AMPLE).ok()).isTrue();
    }

    @Test
    public void shell_servesSeveralThreadsAtOnce() throws Exception {
        List<Callable<String>> calls = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            String word = "call-" + i;
            calls.add(() -> run("sleep 0.1; echo " + word, AMPLE).out().strip());
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<String> answers = new ArrayList<>();
            for (Future<String> answer : threads.invokeAll(calls)) {
                answers.add(answer.get());
            }
            assertThat(answers)
                    .containsExactly("call-0", "call-1", "call-2", "call-3", "call-4", "call-5", "call-6", "call-7");
        }
    }

    private Shell.Result run(String script, Duration deadline) throws InterruptedException {
        return shell().run(TestCommand.of(script), deadline);
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    /** A file on the node to which a script writes the process id of its child. */
    private static String note() {
        return "/tmp/muster-contract-" + UUID.randomUUID();
    }

    private static String sleeper(String note) {
        return "sleep 98 & echo $! >%s; wait".formatted(note);
    }

    /** Deletes the file once its process has ended, but never before a script has written it. */
    private boolean running(String note) throws InterruptedException {
        return run("""
                        read -r child <%1$s || exit 1
                        kill -0 "$child" && exit 0
                        rm -f %1$s
                        exit 1
                        """.formatted(note), AMPLE).ok();
    }
}
