package muster.telemetry.trace;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.command.ForeignText;
import org.jspecify.annotations.Nullable;

/**
 * A server that accepts traces through OTLP over HTTP with JSON, such as an OpenTelemetry Collector, Jaeger or Tempo.
 *
 * @param address the server's address, such as {@code http://localhost:4318}, with or without OTLP's own path; it contains no user name
 */
public record TraceCollector(URI address) {

    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final String PATH = "/v1/traces";
    private static final int LONGEST_ANSWER = 64 * 1024;

    /** Matches a response in which the server rejected some of the spans. */
    private static final Pattern REJECTED = Pattern.compile("\"rejectedSpans\"\\s*:\\s*\"?([1-9][0-9]*)");

    /** Returns the URL for traces. */
    URI endpoint() {
        String base = address.toString().replaceAll("/+$", "");
        return URI.create(base.endsWith(PATH) ? base : base + PATH);
    }

    /**
     * Sends a run's trace once. Returns within 2 s, even if the server never answers.
     *
     * @param traces the file that {@link RunTrace#write} wrote
     * @return why the server did not accept the trace, on one line; empty if it did
     * @throws IOException if the file cannot be read
     * @throws InterruptedException if this thread is interrupted
     */
    public Optional<String> send(Path traces) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(endpoint())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofFile(traces))
                .build();
        // Shut the client down instead of closing it, because close() waits for a response that may never arrive.
        HttpClient client = HttpClient.newHttpClient();
        try {
            CompletableFuture<HttpResponse<byte[]>> answer =
                    client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), LONGEST_ANSWER));
            return errorText(answer.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            return Optional.of("no answer within %d s".formatted(LIMIT.toSeconds()));
        } catch (ExecutionException e) {
            return Optional.of(failure(e.getCause()));
        } finally {
            client.shutdownNow();
        }
    }

    private static Optional<String> errorText(HttpResponse<byte[]> answer) {
        if (answer.statusCode() / 100 != 2) {
            return Optional.of("answered with HTTP status %d".formatted(answer.statusCode()));
        }
        String text = new String(answer.body(), StandardCharsets.UTF_8).strip();
        if (!text.isEmpty() && !text.startsWith("{")) {
            return Optional.of("answered, but not as a trace collector");
        }
        Matcher rejected = REJECTED.matcher(text);
        return rejected.find() ? Optional.of("rejected %s spans".formatted(rejected.group(1))) : Optional.empty();
    }

    private static String failure(@Nullable Throwable cause) {
        if (cause instanceof ConnectException) {
            return "connection refused";
        }
        String message = cause == null ? null : cause.getMessage();
        return message == null ? "no answer" : ForeignText.line(message);
    }
}
