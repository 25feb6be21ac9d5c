package muster.telemetry.annotations;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.command.ForeignText;
import muster.engine.evidence.Event;
import muster.engine.evidence.JournalEntry;
import muster.engine.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * Adds annotations for a drill and for each of its faults to Grafana. A separate thread sends the requests, so that the drill never waits
 * for Grafana. After the first failure, it prints one warning and sends no more annotations.
 */
public final class GrafanaAnnotations implements Consumer<JournalEntry>, AutoCloseable {

    private static final Duration DEADLINE = Duration.ofSeconds(2);
    /** The key of the drill's own annotation. The keys of injections start at 1. */
    private static final int WHOLE_DRILL = 0;

    private static final Pattern ID = Pattern.compile("\"id\"\\s*:\\s*(\\d+)");

    /** The request body for Grafana's API, with times in milliseconds since 1970. */
    private record Begin(long time, List<String> tags, String text) {}

    private record End(long timeEnd) {}

    private final URI api;
    private final @Nullable String token;
    private final Consumer<String> warning;
    private final Duration deadline;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService sender = Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("annotations").factory());

    // Only the sender thread uses the following fields.
    private final Map<Integer, Event.FaultIntended> faults = new HashMap<>();
    private final Map<Integer, String> ids = new HashMap<>();
    private String drill = "";
    private boolean failed;

    /**
     * Does not connect yet.
     *
     * @param grafana the address, such as {@code https://grafana.example.org}
     * @param token the token of a service account that may write annotations; null if none is required
     * @param warning receives one sentence if Grafana rejects an annotation or does not answer
     */
    public GrafanaAnnotations(URI grafana, @Nullable String token, Consumer<String> warning) {
        this(grafana, token, warning, DEADLINE);
    }

    /** Like the public constructor, but with a time limit for each request. */
    GrafanaAnnotations(URI grafana, @Nullable String token, Consumer<String> warning, Duration deadline) {
        this.api = URI.create(grafana.toString().replaceFirst("/*$", "/api/annotations"));
        this.token = token;
        this.warning = warning;
        this.deadline = deadline;
    }

    @Override
    public void accept(JournalEntry entry) {
        sender.execute(() -> {
            try {
                if (!failed) {
                    mark(entry);
                }
            } catch (IOException e) {
                failed = true;
                warning.accept("no annotations at %s: %s"
                        .formatted(api.getHost(), ForeignText.line(String.valueOf(e.getMessage()))));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void mark(JournalEntry entry) throws IOException, InterruptedException {
        if (entry.event() instanceof Event.RunStarted began) {
            drill = began.facts().drill();
            begin(
                    WHOLE_DRILL,
                    millis(entry, 0),
                    List.of(),
                    "on " + began.facts().site());
        } else if (entry.event() instanceof Event.FaultIntended fault) {
            faults.put(fault.injection(), fault);
        } else if (entry.event() instanceof Event.FaultInjected injected) {
            Event.FaultIntended fault = Objects.requireNonNull(faults.get(injected.injection()));
            long millis = millis(entry, injected.command().fromNanos());
            begin(fault.injection(), millis, List.of(fault.fault()), fault.fault() + " " + fault.member());
        } else if (entry.event() instanceof Event.FaultRecovered recovered) {
            end(recovered.injection(), millis(entry, recovered.command().toNanos()));
        } else if (entry.event() instanceof Event.FaultEndedEarly endedEarly) {
            end(endedEarly.injection(), millis(entry, entry.atNanos()));
        } else if (entry.event() instanceof Event.RunEnded) {
            end(WHOLE_DRILL, millis(entry, entry.atNanos()));
        }
    }

    private static long millis(JournalEntry entry, long nanos) {
        return entry.wall().minusNanos(entry.atNanos() - nanos).toEpochMilli();
    }

    private void begin(int key, long millis, List<String> tags, String text) throws IOException, InterruptedException {
        List<String> all =
                Stream.concat(Stream.of("muster", drill), tags.stream()).toList();
        String answer = send("POST", api, Json.write(new Begin(millis, all, "Drill %s: %s".formatted(drill, text))));
        Matcher id = ID.matcher(answer);
        if (!id.find()) {
            throw new IOException("its answer has no id");
        }
        ids.put(key, id.group(1));
    }

    private void end(int key, long millis) throws IOException, InterruptedException {
        String id = ids.get(key);
        if (id != null) {
            send("PATCH", URI.create(api + "/" + id), Json.write(new End(millis)));
        }
    }

    private String send(String method, URI address, String body) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(address)
                .timeout(deadline)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException("HTTP status " + response.statusCode());
        }
        return response.body();
    }

    /** Waits a few seconds at most for pending requests. */
    @Override
    public void close() {
        sender.shutdown();
        try {
            sender.awaitTermination(2 * deadline.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        sender.shutdownNow();
        client.shutdownNow();
    }
}
