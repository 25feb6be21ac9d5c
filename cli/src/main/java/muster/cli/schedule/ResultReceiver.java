package muster.cli.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLException;
import muster.cli.context.CliError;
import muster.engine.error.UserException;

/**
 * A URL that gets each result as one POST of plain text. ntfy reads the headers; Healthchecks reads the exit code at the end of the path. No
 * message contains the URL, and no redirect is followed.
 */
public final class ResultReceiver {
    private static final String EXIT = "{exit}";
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int LAST_PORT = 65_535;

    /** ntfy turns more than 4 096 bytes into an attachment. */
    private static final int LONGEST_TEXT = 1300;

    private final String url;

    /** Throws a {@link UserException} unless it is a URL of HTTP or HTTPS. */
    public ResultReceiver(String url) {
        this.url = url.replace("\uFEFF", "").strip();
        address(0);
    }

    URI address(int exit) {
        try {
            URI given = new URI(url.replace(EXIT, Integer.toString(exit)));
            if (given.getHost() == null || given.getPort() > LAST_PORT || !url.matches("https?://.*")) {
                throw invalid();
            }
            boolean healthchecks =
                    given.getHost().equals("hc-ping.com") || given.getRawPath().contains("/ping/");
            return healthchecks && exit != 0 && !url.contains(EXIT)
                    ? new URI(url.replaceFirst("/?(?=[?#]|$)", "/" + exit))
                    : given;
        } catch (URISyntaxException _) {
            throw invalid();
        }
    }

    private static UserException invalid() {
        return UserException.usage(
                CliError.INVALID_NOTIFY_URL.with(),
                "give one such as https://ntfy.sh/TOPIC or https://hc-ping.com/UUID");
    }

    /** Posts a result; returns why that failed. */
    Optional<String> post(String job, JobResult result) throws InterruptedException {
        URI address = address(result.exit());
        String text = result.text();
        boolean well = result.exit() == 0 && result.worse().isEmpty();
        HttpRequest.Builder request = HttpRequest.newBuilder(address)
                .timeout(LIMIT)
                .header("Content-Type", "text/plain; charset=utf-8")
                .header("Title", "Muster %s: %s".formatted(job, result.outcome()))
                .header("Priority", well ? "low" : "high")
                .header("Tags", well ? "white_check_mark" : "warning")
                .POST(HttpRequest.BodyPublishers.ofString(
                        text.length() > LONGEST_TEXT ? text.substring(0, LONGEST_TEXT) + "…" : text));
        if (address.getUserInfo() != null) {
            request.header(
                    "Authorization",
                    "Basic "
                            + Base64.getEncoder()
                                    .encodeToString(address.getUserInfo().getBytes(UTF_8)));
        }
        try (HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(LIMIT)
                .build()) {
            HttpResponse<InputStream> response =
                    client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            response.body().close();
            return response.statusCode() / 100 == 2
                    ? Optional.empty()
                    : Optional.of("the receiver answered with HTTP " + response.statusCode());
        } catch (IOException e) {
            return Optional.of(
                    e instanceof SSLException
                            ? "TLS failed; the receiver's certificate may not be trusted"
                            : "the receiver did not answer");
        }
    }
}
