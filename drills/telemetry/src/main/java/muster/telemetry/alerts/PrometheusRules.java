package muster.telemetry.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.telemetry.error.TelemetryError;
import org.jspecify.annotations.Nullable;

/**
 * The rules and intervals of a running Prometheus, read through its HTTP API.
 *
 * @param rules all rules
 * @param intervals the global intervals in its configuration
 */
public record PrometheusRules(RuleSet rules, PrometheusIntervals intervals) {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    /**
     * Queries a Prometheus server.
     *
     * @param server the address, such as {@code http://127.0.0.1:9090}
     * @throws UserException if the server does not answer like Prometheus
     * @throws InterruptedException if this thread is interrupted
     */
    public static PrometheusRules of(URI server) throws InterruptedException {
        ArrayNode groups = JSON.createArrayNode();
        for (JsonNode group : ask(server, "/api/v1/rules").path("groups")) {
            ObjectNode copy = groups.addObject().put("name", group.path("name").asText());
            ArrayNode rules = copy.putArray("rules");
            group.path("rules").forEach(rule -> rules.add(rule(rule)));
        }
        return new PrometheusRules(RuleSet.of(groups), intervals(server));
    }

    private static ObjectNode rule(JsonNode reported) {
        ObjectNode rule = JSON.createObjectNode();
        boolean alert = reported.path("type").asText().equals("alerting");
        rule.put(alert ? "alert" : "record", reported.path("name").asText());
        rule.put("expr", reported.path("query").asText());
        if (alert) {
            rule.put("for", Math.round(reported.path("duration").asDouble()) + "s");
        }
        if (!reported.path("labels").isEmpty()) {
            rule.set("labels", reported.path("labels"));
        }
        return rule;
    }

    private static PrometheusIntervals intervals(URI server) throws InterruptedException {
        String configuration = ask(server, "/api/v1/status/config").path("yaml").asText();
        try {
            JsonNode global = new YAMLMapper().readTree(configuration).path("global");
            return new PrometheusIntervals(
                    SeriesSelectors.duration(global.path("scrape_interval").asText("1m")),
                    SeriesSelectors.duration(global.path("evaluation_interval").asText("1m")));
        } catch (IOException e) {
            throw invalidResponse(server, "its configuration is not valid YAML", e);
        }
    }

    private static JsonNode ask(URI server, String path) throws InterruptedException {
        try (HttpClient client =
                HttpClient.newBuilder().connectTimeout(DEADLINE).build()) {
            HttpRequest request = HttpRequest.newBuilder(server.resolve(path))
                    .timeout(DEADLINE)
                    .build();
            HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
            if (answer.statusCode() != 200) {
                throw invalidResponse(server, "it answers %s with %d".formatted(path, answer.statusCode()), null);
            }
            return JSON.readTree(answer.body()).path("data");
        } catch (ConnectException e) {
            throw invalidResponse(server, "nothing listens there", e);
        } catch (IOException e) {
            throw invalidResponse(server, ForeignText.line(String.valueOf(e.getMessage())), e);
        }
    }

    private static UserException invalidResponse(URI server, String why, @Nullable Throwable cause) {
        return new UserException(
                TelemetryError.NOT_PROMETHEUS.with(server, why),
                Suggestion.of("curl %s", server.resolve("/api/v1/rules")),
                cause);
    }
}
