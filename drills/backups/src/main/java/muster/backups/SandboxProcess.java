package muster.backups;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A program under bubblewrap. It ends with all its children when it is closed, and when the thread that started it ends. */
final class SandboxProcess implements AutoCloseable {
    private static final int LONGEST_LINE = 4096;
    private static final int KEPT_LINES = 200;
    private static final int KILLED = 137;

    private final String name;
    private final Process process;
    private final Deque<String> errors = new ArrayDeque<>();
    private final Thread errorReader;

    /** How a program ended, with its output and the last lines of its standard error. */
    record Ended(int exit, List<String> out, List<String> errors) {
        boolean ok() {
            return exit == 0;
        }

        String text() {
            return String.join("\n", out);
        }

        /** Returns the first line that reports an error, or else the first. */
        String reason() {
            return errors.stream()
                    .filter(Pattern.compile("ERROR|FATAL|[Ee]rror:(?! Error is not)|^panic")
                            .asPredicate())
                    .findFirst()
                    .or(() -> errors.stream().findFirst())
                    .orElse("exit status " + exit)
                    .strip();
        }
    }

    SandboxProcess(String name, List<String> command, Map<String, String> environment, ProcessBuilder.Redirect input)
            throws IOException {
        this.name = name;
        ProcessBuilder builder = new ProcessBuilder(command).redirectInput(input);
        builder.environment().clear();
        builder.environment().putAll(environment);
        process = builder.start();
        errorReader = Thread.ofPlatform().daemon().start(() -> collect(process.getErrorStream()));
    }

    private void collect(InputStream stream) {
        try {
            for (String line = readLine(stream); line != null; line = readLine(stream)) {
                remember(line);
            }
        } catch (IOException e) {
            remember(String.valueOf(e.getMessage()));
        }
    }

    private synchronized void remember(String line) {
        if (!line.isBlank() && errors.add(line) && errors.size() > KEPT_LINES) {
            errors.removeFirst();
        }
    }

    /** From now on, treats its standard output like its standard error, so that it never waits for a reader. */
    void drain() {
        Thread.ofPlatform().daemon().start(() -> collect(process.getInputStream()));
    }

    OutputStream input() {
        return process.getOutputStream();
    }

    InputStream output() {
        return process.getInputStream();
    }

    /** Returns the first 4 096 bytes of the next line of its output; null at the end. */
    @Nullable
    String readLine() throws IOException {
        return readLine(output());
    }

    private static @Nullable String readLine(InputStream stream) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int next = stream.read();
        for (; next >= 0 && next != '\n'; next = stream.read()) {
            if (line.size() < LONGEST_LINE) {
                line.write(next);
            }
        }
        return next < 0 && line.size() == 0 ? null : line.toString(UTF_8);
    }

    /** Gives it no more input, and reads all its output. */
    Ended finish() throws IOException {
        input().close();
        List<String> out = new String(output().readAllBytes(), UTF_8).lines().toList();
        Ended ended = await();
        return new Ended(ended.exit(), out, ended.errors());
    }

    /** Waits for its end, without reading its output. */
    Ended await() throws InterruptedIOException {
        try {
            int exit = process.waitFor();
            errorReader.join();
            if (exit == KILLED) {
                throw RestoreProblem.undecided(BackupError.PROGRAM_KILLED.with(name), "journalctl -k -g oom");
            }
            synchronized (this) {
                return new Ended(exit, List.of(), List.copyOf(errors));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    boolean hasEnded() {
        return !process.isAlive();
    }

    /** Kills the first process of its PID namespace. Bubblewrap ends only after that one, and that one after all others. */
    @Override
    public void close() {
        while (process.isAlive()) {
            process.children().forEach(ProcessHandle::destroyForcibly);
            process.onExit()
                    .completeOnTimeout(process, 50, TimeUnit.MILLISECONDS)
                    .join();
        }
    }
}
