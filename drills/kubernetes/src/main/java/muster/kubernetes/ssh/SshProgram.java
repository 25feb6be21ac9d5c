package muster.kubernetes.ssh;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import muster.engine.command.ForeignText;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.error.KubernetesError;

/**
 * An {@code ssh} process. It runs in its own session, so that signals from the terminal do not reach it and it
 * cannot ask for a password. Its standard input stays open until the script has ended or is to be killed. The size
 * of its output is limited.
 */
final class SshProgram {

    /** The maximum number of bytes from each output stream. */
    static final int LONGEST_OUTPUT = 8 << 20;

    /** How long the process may continue after its input was closed. In this time, the node kills the script. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final Process process;
    private final CompletableFuture<byte[]> out;
    private final CompletableFuture<byte[]> err;

    /**
     * The result of the process.
     *
     * @param inTime false if its input was closed because of the deadline
     * @param complete false if the process had to be killed
     */
    record ProcessResult(int exit, String out, String err, boolean inTime, boolean complete) {

        /** Returns its standard error in one line, or its standard output if standard error is empty. */
        String describe() {
            String text = err.isBlank() ? out : err;
            return ForeignText.line(text);
        }
    }

    private SshProgram(Process process) {
        this.process = process;
        out = drained(process.getInputStream());
        err = drained(process.getErrorStream());
    }

    /**
     * Runs the process to completion.
     *
     * @param input the text for its standard input
     * @param deadline the time after which its input is closed; the process then has a short time to end
     * @throws UserException if ssh is not installed on this machine
     * @throws ClusterException if the output exceeds the limit
     * @throws InterruptedException if this thread is interrupted; the process's input is closed, and the process
     *     then has a short time to end
     */
    static ProcessResult run(List<String> command, String input, Duration deadline) throws InterruptedException {
        List<String> session = new ArrayList<>(List.of("setsid"));
        session.addAll(command);
        try {
            ProcessBuilder builder = new ProcessBuilder(session);
            // Without these variables, ssh cannot open a graphical password prompt, which would block it.
            builder.environment().remove("DISPLAY");
            builder.environment().remove("SSH_ASKPASS");
            builder.environment().put("LC_ALL", "C");
            SshProgram program = new SshProgram(builder.start());
            return program.end(input, deadline);
        } catch (IOException e) {
            throw new UserException(KubernetesError.SSH_NOT_STARTED.with(e), "install an OpenSSH client", e);
        }
    }

    private ProcessResult end(String input, Duration deadline) throws InterruptedException {
        boolean inTime;
        try (OutputStream in = process.getOutputStream()) {
            write(in, input);
            inTime = process.waitFor(deadline.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            finish();
            throw e;
        } catch (IOException e) {
            // The process ended before it had read its input. Its standard error contains the reason.
            inTime = true;
        }
        boolean complete = finish();
        return new ProcessResult(process.waitFor(), text(out), text(err), inTime, complete);
    }

    private static void write(OutputStream in, String input) throws IOException {
        try {
            in.write(input.getBytes(StandardCharsets.UTF_8));
            in.flush();
        } catch (IOException e) {
            if (!String.valueOf(e.getMessage()).contains("Broken pipe")) {
                throw e;
            }
        }
    }

    /** Waits for the process after its input was closed, and kills it if it does not end. */
    private boolean finish() {
        boolean interrupted = Thread.interrupted();
        boolean ended = false;
        try {
            ended = process.waitFor(GRACE.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (!ended) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return ended;
    }

    private static String text(CompletableFuture<byte[]> stream) throws InterruptedException {
        try {
            return new String(stream.get(GRACE.toNanos(), TimeUnit.NANOSECONDS), StandardCharsets.UTF_8);
        } catch (TimeoutException e) {
            throw new ClusterException(KubernetesError.SSH_NOT_ENDED.with(), e);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            throw new ClusterException(KubernetesError.SSH_IO_FAILED.with(String.valueOf(cause.getMessage())), cause);
        }
    }

    /**
     * Reads a stream in a platform thread. A virtual thread that waits for a pipe would leave a poller thread
     * behind, which delays the exit of the JVM.
     */
    private CompletableFuture<byte[]> drained(InputStream stream) {
        CompletableFuture<byte[]> all = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("ssh-output").start(() -> {
            try (stream) {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                byte[] buffer = new byte[1 << 13];
                for (int read = stream.read(buffer); read >= 0; read = stream.read(buffer)) {
                    bytes.write(buffer, 0, read);
                    if (bytes.size() > LONGEST_OUTPUT) {
                        process.destroyForcibly();
                        throw new IOException("a script printed more than %d bytes".formatted(LONGEST_OUTPUT));
                    }
                }
                all.complete(bytes.toByteArray());
            } catch (IOException e) {
                all.completeExceptionally(e);
            }
        });
        return all;
    }
}
