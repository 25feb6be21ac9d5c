package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.FutureTask;
import muster.engine.error.Exit;
import muster.engine.history.RunFolder;
import muster.engine.history.StateFolder;
import muster.telemetry.prometheus.RunPrometheus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code muster metrics serve} with a real Prometheus, on two runs that are years apart. */
@Tag("servers")
class MetricsCommandTest {

    @TempDir
    private Path folder;

    @BeforeEach
    void record() throws IOException {
        record("old/2020-09-13T12-26-40Z", "up 7 1600000000.000\nup 7 1600000020.500\n# EOF\n");
        record("new/2023-11-14T22-13-20Z", "up 8 1700000000.000\n# EOF\n");
        record("cut/2024-01-01T00-00-00Z", "up 8 1700000000.000\n");
    }

    private void record(String name, String metrics) throws IOException {
        RunFolder run = new StateFolder(folder).begin(name);
        Files.createFile(run.journal());
        Files.writeString(run.metrics(), metrics);
    }

    private static String get(int port, String path) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI address = URI.create("http://127.0.0.1:%d/api/v1/%s".formatted(port, path));
            return client.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    private static ServerSocket socket() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    @Test
    void serve_answersForEachRunAndLeavesNothing() throws Exception {
        int port;
        try (ServerSocket free = socket()) {
            port = free.getLocalPort();
        }
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        FutureTask<Typed> command = new FutureTask<>(() ->
                Typed.muster(folder, Map.of(), err, "metrics", "serve", "new", "old", "--port", String.valueOf(port)));
        Thread thread = Thread.ofPlatform().start(command);
        Path data;
        try {
            while (thread.isAlive() && !err.toString(StandardCharsets.UTF_8).contains("Serving")) {
                Thread.sleep(50);
            }
            assertThat(get(port, "query?query=up&time=1600000010")).contains("\"7\"");
            assertThat(get(port, "query?query=up&time=1700000000")).contains("\"8\"");
            data = Path.of(get(port, "status/flags").replaceFirst("(?s).*\"storage.tsdb.path\":\"([^\"]+)\".*", "$1"));
            assertThat(data).isDirectory();
        } finally {
            thread.interrupt();
        }

        assertThat(command.get().exit()).isZero();
        assertThat(command.get().out())
                .contains(
                        "http://127.0.0.1:" + port,
                        "from 2020-09-13T12:26:40Z to 2023-11-14T22:13:21Z",
                        "?from=1600000000000&to=1700000001000");
        assertThat(data.getParent()).doesNotExist();
        assertThat(RunPrometheus.isFree(port)).isTrue();
    }

    @Test
    void usedPortAndDamagedFile_areRefused() throws Exception {
        try (ServerSocket used = socket()) {
            Typed typed = Typed.muster(
                    folder, Map.of(), "metrics", "serve", "old", "--port", String.valueOf(used.getLocalPort()));
            assertThat(typed.exit()).isEqualTo(3);
            assertThat(typed.err()).contains("--port");
        }
        assertThat(Typed.muster(folder, Map.of(), "metrics", "serve", "--port", "70000")
                        .exit())
                .isEqualTo(Exit.USAGE);
        assertThat(Typed.muster(folder, Map.of(), "metrics", "serve", "cut", "--port", "0")
                        .err())
                .contains("muster report");
    }
}
