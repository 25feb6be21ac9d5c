package muster.telemetry.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import muster.engine.report.SampleEvidence;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TraceCollectorTest {

    @TempDir
    private static Path folder;

    private static Path traces = Path.of("");

    @BeforeAll
    static void writeTrace() throws IOException {
        traces = folder.resolve("traces.json");
        RunTrace.of(SampleEvidence.report(), List.of()).write(traces);
    }

    @Test
    void collector_receivesAllSpans() throws Exception {
        Map<String, byte[]> requests = new ConcurrentHashMap<>();
        try (Receiver receiver = new Receiver(200, "{\"partialSuccess\":{}}", requests)) {
            assertThat(collector(receiver.port()).send(traces)).isEmpty();
        }

        assertThat(requests).containsOnlyKeys("POST /v1/traces application/json");
        assertThat(new ObjectMapper()
                        .readTree(requests.values().iterator().next())
                        .findValues("spanId")
                        .size())
                .isEqualTo(
                        RunTrace.of(SampleEvidence.report(), List.of()).spans().size());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "200 | '' | ''",
                "404 | {} | answered with HTTP status 404",
                "503 | '' | answered with HTTP status 503",
                "200 | <html>Welcome</html> | answered, but not as a trace collector",
                "200 | {\"partialSuccess\":{\"rejectedSpans\":\"12\",\"errorMessage\":\"full\"}} | rejected 12 spans"
            })
    void response_isInterpretedAsOtlpDefines(int status, String answer, String complaint) throws Exception {
        try (Receiver receiver = new Receiver(status, answer, new ConcurrentHashMap<>())) {
            assertThat(collector(receiver.port()).send(traces).orElse("")).isEqualTo(complaint);
        }
    }

    @Test
    void closedPort_isReported() throws Exception {
        int port;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
        assertThat(collector(port).send(traces)).contains("connection refused");
    }

    @Test
    void serverOfAnotherProtocol_isReportedInOneLine() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread server = Thread.ofVirtual().start(() -> {
                try (Socket client = socket.accept()) {
                    client.getOutputStream().write("\u001b[31mSSH-2.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            });
            assertThat(collector(socket.getLocalPort()).send(traces))
                    .hasValueSatisfying(
                            why -> assertThat(why).doesNotContain("\u001b").hasLineCount(1));
            server.join();
        }
    }

    @Test
    void silentCollector_timesOut() throws Exception {
        // The socket's backlog accepts the connection, but nothing reads from it.
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(collector(socket.getLocalPort()).send(traces)).contains("no answer within 2 s");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "http://localhost:4318, http://localhost:4318/v1/traces",
        "http://localhost:4318/, http://localhost:4318/v1/traces",
        "https://otel.example.org/otlp, https://otel.example.org/otlp/v1/traces",
        "http://[::1]:4318/v1/traces, http://[::1]:4318/v1/traces"
    })
    void endpoint_includesTheProtocolsPath(URI address, URI endpoint) {
        assertThat(new TraceCollector(address).endpoint()).isEqualTo(endpoint);
    }

    private static TraceCollector collector(int port) {
        return new TraceCollector(URI.create("http://127.0.0.1:" + port));
    }

    /** An HTTP server that records all requests. */
    private static final class Receiver implements AutoCloseable {

        private final HttpServer server;

        Receiver(int status, String answer, Map<String, byte[]> requests) throws IOException {
            byte[] text = answer.getBytes(StandardCharsets.UTF_8);
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> {
                try (exchange;
                        InputStream body = exchange.getRequestBody()) {
                    requests.put(
                            "%s %s %s"
                                    .formatted(
                                            exchange.getRequestMethod(),
                                            exchange.getRequestURI(),
                                            exchange.getRequestHeaders().getFirst("Content-Type")),
                            body.readAllBytes());
                    exchange.sendResponseHeaders(status, text.length == 0 ? -1 : text.length);
                    exchange.getResponseBody().write(text);
                }
            });
            server.start();
        }

        int port() {
            return server.getAddress().getPort();
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }
}
