package muster.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections between the lab's client and the machine's network, through which the machine's monitoring observes a drill in the lab. */
@Tag("servers")
final class MachineNetworkTest {

    @TempDir
    static Path temp;

    private static HttpServer server;

    @BeforeAll
    static void up() throws Exception {
        Lab.up(temp.resolve("a lab"), new LabSpec(3, TimerProfile.STOCK, 0), true, text -> {});
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] answer = exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        // On a busy machine, the lab is up a moment before its proxy listens.
        await().atMost(Duration.ofSeconds(30))
                .until(() -> !ask("GET http://127.0.0.1:1/ HTTP/1.1\r\nHost: a\r\n\r\n")
                        .isEmpty());
    }

    @AfterAll
    static void down() throws InterruptedException {
        server.stop(0);
        Lab.down(temp.resolve("a lab"), text -> {});
    }

    private static Lab lab() {
        return Lab.require(temp.resolve("a lab"));
    }

    /** The response of the lab's proxy to a client inside the lab. */
    private static String ask(String request) throws Exception {
        LabFacts facts = lab().facts();
        List<String> command = new ArrayList<>(List.of("nsenter"));
        if (facts.userNamespace()) {
            command.addAll(
                    List.of("--user=/proc/%d/ns/user".formatted(facts.first().pid()), "--preserve-credentials"));
        }
        command.addAll(List.of(
                "--net=/proc/%d/ns/net".formatted(facts.clientPid()), "socat", "-t5", "-", "TCP:127.0.0.1:3128"));
        Process client = new ProcessBuilder(command).start();
        try (var out = client.getOutputStream()) {
            out.write(request.getBytes(StandardCharsets.UTF_8));
        }
        String answer = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        client.waitFor();
        return answer;
    }

    @Test
    void requestFromTheLab_reachesTheMachinesLoopback() throws Exception {
        int port = server.getAddress().getPort();
        assertThat(ask("POST http://127.0.0.1:%d/x HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nhello"
                        .formatted(port)))
                .startsWith("HTTP/1.1 200")
                .endsWith("hello");
        assertThat(ask(
                        "CONNECT 127.0.0.1:%d HTTP/1.1\r\nHost: a\r\n\r\nPOST / HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 2\r\n\r\nhi"
                                .formatted(port)))
                .startsWith("HTTP/1.1 200 Connection Established\r\n\r\nHTTP/1.1 200")
                .endsWith("hi");
    }

    @Test
    void proxy_answers502WhenNothingListens() throws Exception {
        assertThat(ask("GET http://127.0.0.1:1/x HTTP/1.1\r\nHost: a\r\n\r\n")).startsWith("HTTP/1.1 502");
    }

    @Test
    void publishedPort_reachesTheLabUntilItIsClosed() throws Exception {
        int free;
        try (ServerSocket any = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            free = any.getLocalPort();
        }
        InetSocketAddress address = InetSocketAddress.createUnresolved("127.0.0.1", free);
        try (PublishedPort _ =
                new MachineNetwork(lab()).publish(address, server.getAddress().getPort())) {
            URI page = URI.create("http://127.0.0.1:%d/".formatted(free));
            try (var in = page.toURL().openStream()) {
                assertThat(in.readAllBytes()).isEmpty();
            }
            assertThatThrownBy(() -> new MachineNetwork(lab()).publish(address, 1))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("Address already in use");
        }
        await().atMost(Duration.ofSeconds(30)).until(() -> refuses(free));
    }

    private static boolean refuses(int port) {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return false;
        } catch (IOException _) {
            return true;
        }
    }
}
