package muster.cli.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import muster.engine.application.ApplicationImpact;
import muster.engine.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultReceiverTest {
    @ParameterizedTest
    @CsvSource({
        "https://ntfy.example/topic?auth=x, https://ntfy.example/topic?auth=x",
        "https://hc-ping.com/key/slug/?create=1, https://hc-ping.com/key/slug/2?create=1",
        "http://hc.example/ping/id, http://hc.example/ping/id/2",
        "http://hc.example/ping/id/{exit}, http://hc.example/ping/id/2"
    })
    void exitCode_isAddedOnlyForHealthchecks(String given, String failed) {
        assertThat(new ResultReceiver(given + "\r\n").address(2)).hasToString(failed);
    }

    @Test
    void impact_isWorseIfALossStopsMore() {
        String printed = """
    {"losses": [{"sentence": "First.", "applications": [{"effect": "down"}, {"effect": %s}]}, {"sentence": "Second."}]}""";
        JobResult one = JobResult.of(0, printed.formatted(Json.write(ApplicationImpact.Effect.DEGRADED)));
        JobResult two = JobResult.of(0, printed.formatted(Json.write(ApplicationImpact.Effect.DOWN_UNTIL_NODE)));
        assertThat(one.after(two).text()).isEqualTo("First. Second.");
        assertThat(two.after(one).text()).contains("Worse: ", "2 applications");
    }

    @Test
    void result_isOnePost_andARedirectIsAFailure() throws Exception {
        List<String> seen = new CopyOnWriteArrayList<>();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    Stream.of("Title", "Priority", "Authorization")
                            .map(exchange.getRequestHeaders()::getFirst)
                            .forEach(seen::add);
                    seen.add(exchange.getRequestMethod() + " "
                            + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                    exchange.getResponseHeaders().add("Location", "/topic");
                    exchange.sendResponseHeaders(
                            exchange.getRequestURI().getPath().equals("/topic") ? 200 : 307, -1);
                });
        String url = "http://me:pw@127.0.0.1:" + server.getAddress().getPort();
        JobResult result = JobResult.of(0, "{\"sentence\": \"It restores.\", \"worse\": [\"Slower.\"]}");
        server.start();
        try {
            assertThat(new ResultReceiver(url + "/topic").post("weekly", result))
                    .isEmpty();
            assertThat(seen)
                    .containsExactly(
                            "Muster weekly: holds", "high", "Basic bWU6cHc=", "POST It restores.\nWorse: Slower.");
            assertThat(new ResultReceiver(url + "/moved").post("weekly", result).orElseThrow())
                    .contains("307");
        } finally {
            server.stop(0);
        }
        assertThat(new ResultReceiver(url + "/topic").post("weekly", result).orElseThrow())
                .doesNotContain("topic");
    }
}
