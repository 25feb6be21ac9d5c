package muster.telemetry.prometheus;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import muster.engine.command.ForeignText;
import muster.engine.error.UserException;
import muster.engine.storage.Folders;
import muster.telemetry.error.TelemetryError;

/**
 * A Prometheus on the loopback interface that has recorded samples at their real times, and scrapes nothing. Its data is in a temporary folder of
 * its own: a Prometheus that finds imported blocks beside its own data drops its newest samples. The server and its folder end with {@link #close},
 * or with this process, however that ends.
 */
public final class RunPrometheus implements AutoCloseable {

    private static final Duration START_LIMIT = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final String LOOPBACK = "127.0.0.1";
    private static final String INSTALL = "sudo apt-get install --no-install-recommends prometheus";

    /** The shell's exit status for a program that it does not find. */
    private static final int NOT_FOUND = 127;

    /** Runs the server until standard input closes. The data is a copy, so nothing needs a clean shutdown. */
    private static final String SUPERVISOR = """
            trap '' INT HUP TERM
            folder=$1
            shift
            exec 3<&0
            "$@" >&2 &
            server=$!
            { read -r _ <&3; kill -KILL "$server"; } >/dev/null 2>&1 &
            watcher=$!
            wait "$server"
            status=$?
            kill -KILL "$watcher" 2>/dev/null
            tail -n 1 "$folder/log"
            rm -rf "$folder"
            exit "$status"
            """;

    private final Process supervisor;
    private final URI address;

    private RunPrometheus(Process supervisor, URI address) {
        this.supervisor = supervisor;
        this.address = address;
    }

    /**
     * Starts the server, and waits until it answers queries.
     *
     * @param metrics files in the OpenMetrics format
     * @param lookBack how long a sample is the value of its series
     * @param port its port; 0 for any free one
     * @param progress receives each file before it is imported
     * @throws UserException if Prometheus is not installed or does not start, if the port is in use, or if a file is damaged
     */
    public static RunPrometheus start(List<Path> metrics, Duration lookBack, int port, Consumer<Path> progress)
            throws IOException, InterruptedException {
        String listen = "%s:%d".formatted(LOOPBACK, freePort(port));
        Path folder = Files.createTempDirectory("muster-prometheus-");
        RunPrometheus server = null;
        boolean ready = false;
        try {
            Path data = Files.createDirectory(folder.resolve("data"));
            for (Path file : metrics) {
                progress.accept(file);
                importBlocks(file, data);
            }
            Process supervisor = new ProcessBuilder(
                            "sh",
                            "-c",
                            SUPERVISOR,
                            "muster-prometheus",
                            folder.toString(),
                            "prometheus",
                            "--config.file=" + Files.writeString(folder.resolve("prometheus.yml"), "global: {}\n"),
                            "--storage.tsdb.path=" + data,
                            "--storage.tsdb.retention.time=100y",
                            "--query.lookback-delta=%dms".formatted(lookBack.toMillis()),
                            "--web.listen-address=" + listen)
                    .redirectError(folder.resolve("log").toFile())
                    .start();
            server = new RunPrometheus(supervisor, URI.create("http://" + listen));
            server.awaitReady(String.valueOf(folder.getFileName()));
            ready = true;
            return server;
        } finally {
            if (server == null) {
                Folders.delete(folder);
            } else if (!ready) {
                server.close();
            }
        }
    }

    /** True if nothing listens on this port of the loopback interface. */
    public static boolean isFree(int port) throws IOException {
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.ofLiteral(LOOPBACK))) {
            return true;
        } catch (BindException _) {
            return false;
        }
    }

    private static int freePort(int wanted) throws IOException {
        try (ServerSocket socket = new ServerSocket(wanted, 1, InetAddress.ofLiteral(LOOPBACK))) {
            return socket.getLocalPort();
        } catch (BindException e) {
            throw new UserException(
                    TelemetryError.PORT_UNUSABLE.with(wanted, e.getMessage()),
                    "name another with --port, or leave it out",
                    e);
        }
    }

    private static void importBlocks(Path metrics, Path data) throws IOException, InterruptedException {
        Process promtool;
        try {
            promtool = new ProcessBuilder(
                            "promtool",
                            "tsdb",
                            "create-blocks-from",
                            "openmetrics",
                            metrics.toAbsolutePath().toString(),
                            data.toString())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw new UserException(TelemetryError.PROMETHEUS_MISSING.with("promtool"), INSTALL, e);
        }
        try {
            String errors = new String(promtool.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
            if (promtool.waitFor() != 0) {
                throw new UserException(
                        TelemetryError.METRICS_DAMAGED.with(metrics, ForeignText.line(errors)), "promtool --version");
            }
        } finally {
            promtool.destroyForcibly();
        }
    }

    /**
     * Returns the errors that {@code promtool check rules} prints for files of a folder.
     *
     * @throws UserException if promtool is not installed, or fails without naming a file
     */
    public static String checkRules(Path folder, List<String> files) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("promtool", "check", "rules")
                .directory(folder.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.command().addAll(files);
        Process promtool;
        try {
            promtool = builder.start();
        } catch (IOException e) {
            throw new UserException(
                    TelemetryError.PROGRAM_MISSING.with("the program promtool is not installed"), INSTALL, e);
        }
        try {
            String errors = new String(promtool.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
            if (promtool.waitFor() != 0 && !errors.contains("FAILED")) {
                throw new UserException(
                        TelemetryError.PROGRAM_MISSING.with("promtool fails: " + ForeignText.line(errors)),
                        "promtool --version");
            }
            return errors;
        } finally {
            promtool.destroyForcibly();
        }
    }

    /** Another server may have taken the port meanwhile, so the answer must name our folder. */
    private void awaitReady(String folder) throws IOException, InterruptedException {
        long giveUp = System.nanoTime() + START_LIMIT.toNanos();
        try (HttpClient client =
                HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
            HttpRequest flags = HttpRequest.newBuilder(address.resolve("/api/v1/status/flags"))
                    .timeout(START_LIMIT)
                    .build();
            while (supervisor.isAlive() && System.nanoTime() < giveUp) {
                try {
                    if (client.send(flags, HttpResponse.BodyHandlers.ofString())
                            .body()
                            .contains(folder)) {
                        return;
                    }
                } catch (IOException _) {
                    // It does not listen yet.
                }
                Thread.sleep(PAUSE);
            }
        }
        supervisor.getOutputStream().close();
        throw awaitEnd();
    }

    /** Returns the address of its HTTP API and its web page, such as {@code http://127.0.0.1:9099}. */
    public URI address() {
        return address;
    }

    /** Waits until the server ends by itself, and returns the error that says why. */
    public UserException awaitEnd() throws IOException, InterruptedException {
        if (supervisor.waitFor() == NOT_FOUND) {
            return new UserException(TelemetryError.PROMETHEUS_MISSING.with("prometheus"), INSTALL);
        }
        String lastLine = new String(supervisor.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new UserException(
                TelemetryError.PROMETHEUS_ENDED.with(ForeignText.line(lastLine)), "prometheus --version");
    }

    /** Ends the server, and waits until its folder is deleted. */
    @Override
    public void close() throws IOException {
        supervisor.getOutputStream().close();
        supervisor.onExit().join();
    }
}
