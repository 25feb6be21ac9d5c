package muster.applications.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import muster.engine.application.ProbeSettings;
import muster.engine.call.Outcome;
import muster.engine.cluster.Call;
import muster.engine.cluster.Request;
import muster.engine.error.UserException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Probes against servers on the loopback interface. */
class ProbeCallTest {

    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final List<HttpExchange> requests = new CopyOnWriteArrayList<>();

    @Test
    void http_usesOneConnectionAndOneRequestForEachCall() throws Exception {
        HttpServer server = serving(HttpServer.create(ANY_PORT, 0));
        String place = "127.0.0.1:" + server.getAddress().getPort();
        try {
            assertThat(call("http://me:${SECRET}@" + place + "/200?q=ä b", "all well", null))
                    .isEqualTo("ok");
            assertThat(call("http://" + place + "/200", "absent", null))
                    .isEqualTo("HTTP 200 without the expected text");
            assertThat(call("http://" + place + "/302", null, null)).startsWith("HTTP 302");
            assertThat(call("http://" + place + "/503", null, null)).isEqualTo("HTTP 503");
            assertThat(call("tcp://" + place, null, null)).isEqualTo("ok");
        } finally {
            server.stop(0);
        }
        assertThat(call("tcp://" + place, null, null)).contains("refused");
        assertThat(requests)
                .hasSize(4)
                .allMatch(request -> request.getRequestMethod().equals("GET")
                        && "close".equals(request.getRequestHeaders().getFirst("Connection")));
        assertThat(requests.getFirst().getRequestHeaders().getFirst("Authorization"))
                .isEqualTo("Basic bWU6cEBzLw==");
        assertThat(requests.getFirst().getRequestURI().getQuery()).isEqualTo("q=ä b");
    }

    @Test
    void https_checksTheIssuerAndTheName(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("keys.p12");
        assertThat(new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin/keytool")
                                        .toString(),
                                "-genkeypair",
                                "-keyalg",
                                "EC",
                                "-alias",
                                "own",
                                "-dname",
                                "CN=localhost",
                                "-storepass",
                                "secret",
                                "-keystore",
                                file.toString())
                        .start()
                        .waitFor())
                .isZero();
        KeyStore keys = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
        KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(keys, "secret".toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        String ca = Files.writeString(
                        folder.resolve("ca.pem"),
                        "\uFEFF-----BEGIN CERTIFICATE-----\r\n%s\r\n-----END CERTIFICATE-----\r\n\r\n"
                                .formatted(Base64.getMimeEncoder()
                                        .encodeToString(
                                                keys.getCertificate("own").getEncoded())))
                .toString();
        HttpsServer server = HttpsServer.create(ANY_PORT, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        String path = ":%d/200".formatted(serving(server).getAddress().getPort());
        try {
            assertThat(call("https://localhost" + path, "well", ca)).isEqualTo("ok");
            assertThat(call("https://127.0.0.1" + path, null, ca)).contains("subject alternative");
            assertThat(call("https://localhost" + path, null, null)).contains("--ca");
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 1, ok", "0, 0, the name has no IPv4 address", "3, 0, DNS NXDOMAIN"})
    void dns_needsAnAddress(byte code, byte answers, String expected) throws Exception {
        try (DatagramSocket server = new DatagramSocket(ANY_PORT)) {
            CompletableFuture<String> result = CompletableFuture.supplyAsync(
                    () -> call("dns://127.0.0.1:%d/wiki.test.".formatted(server.getLocalPort()), null, null));
            DatagramPacket packet = new DatagramPacket(new byte[512], 512);
            server.receive(packet);
            assertThat(new String(packet.getData(), 12, packet.getLength() - 12, StandardCharsets.US_ASCII))
                    .isEqualTo("\4wiki\4test\0\0\1\0\1");
            ByteBuffer.wrap(packet.getData()).put(2, (byte) 0x81).put(3, code).put(7, answers);
            server.send(packet);
            assertThat(result.get()).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "wiki.test",
                "ftp://h/",
                "http://",
                "http://me:hunter2@h:0/",
                "http://h:99999",
                "tcp://h",
                "tcp://h:1/x",
                "dns://h",
                "dns://h/a..b",
                "http://h h/?k=hunter2",
                "http://h/${UNSET}"
            })
    void invalidUrl_isRefusedWithoutItsSecret(String url) {
        assertThatThrownBy(() -> ProbeAddress.of(ProbeSettings.of("p", url), _ -> null))
                .isInstanceOf(UserException.class)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void damagedUrlsAndResponses_failOnlyInTheExpectedWay() {
        Random random = new Random(49);
        ProbeSettings probe = settings("http://me:pw@h:80/a?b=c", "well", null);
        HttpProbe http = HttpProbe.of(probe, ProbeAddress.of(probe, _ -> null), ProbeNetwork.DIRECT);
        Set<Class<?>> failures = new HashSet<>();
        for (int round = 0; round < 3_000; round++) {
            try {
                ProbeAddress address = ProbeAddress.of(ProbeSettings.of("p", damaged(probe.url(), random)), _ -> null);
                assertThat(address.path() + address.host()).doesNotContainAnyWhitespaces();
                http.check(new ByteArrayInputStream(damaged(
                                "HTTP/1.1 103 E\r\n\r\nHTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nwe\r\n2\r\nll\r\n0\r\n\r\n",
                                random)
                        .getBytes(StandardCharsets.UTF_8)));
            } catch (IOException | RuntimeException e) {
                failures.add(e.getClass());
            }
        }
        assertThat(failures).containsExactlyInAnyOrder(UserException.class, ProtocolException.class);
    }

    private static String damaged(String text, Random random) {
        StringBuilder damaged = new StringBuilder(text);
        random.ints(2, 0, text.length()).forEach(at -> damaged.setCharAt(at, (char) random.nextInt(160)));
        return damaged.toString();
    }

    private HttpServer serving(HttpServer server) {
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.add(exchange);
                exchange.getResponseHeaders().add("Location", "/200");
                exchange.sendResponseHeaders(
                        Integer.parseInt(exchange.getRequestURI().getPath().substring(1)), 0);
                for (String chunk : List.of("all w", "ell")) {
                    exchange.getResponseBody().write(chunk.getBytes(StandardCharsets.UTF_8));
                    exchange.getResponseBody().flush();
                }
            }
        });
        server.start();
        return server;
    }

    private static ProbeSettings settings(String url, @Nullable String contains, @Nullable String ca) {
        return new ProbeSettings(
                "p", url, null, contains, null, List.of(), ca, 5, Duration.ofMinutes(1), Duration.ZERO);
    }

    private static String call(String url, @Nullable String contains, @Nullable String ca) {
        ProbeSettings probe = settings(url, contains, ca);
        Outcome outcome = new ProbeClient(
                        ProbeCall.of(probe, ProbeAddress.of(probe, Map.of("SECRET", "p@s/")::get), ProbeNetwork.DIRECT))
                .send(Call.of(0, "main", new Request("probe", List.of())), probe.deadline())
                .join();
        return outcome.acknowledged() ? "ok" : ((Outcome.Refused) outcome).why();
    }
}
