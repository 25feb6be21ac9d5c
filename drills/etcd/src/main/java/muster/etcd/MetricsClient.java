package muster.etcd;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Reads the members' pages of metrics over HTTP/1.1. The JDK's newer client would start TLS even for plain text, which slows down {@code status}. */
final class MetricsClient {
    /** One for all requests, so that they share their connections. */
    private final @Nullable SSLSocketFactory tls;

    /** @param credentials null for plain text */
    MetricsClient(@Nullable Credentials credentials) {
        this.tls = credentials == null ? null : credentials.context().getSocketFactory();
    }

    /**
     * Returns the text of a page; empty if it did not arrive completely before the deadline.
     *
     * @throws InterruptedException if this thread is interrupted; the request is cancelled
     */
    Optional<String> get(URI page, Duration deadline) throws InterruptedException {
        FutureTask<Optional<String>> request = new FutureTask<>(() -> read(page));
        // The interruption of a virtual thread closes its socket.
        Thread.startVirtualThread(request);
        try {
            return request.get(deadline.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        } finally {
            request.cancel(true);
        }
    }

    private Optional<String> read(URI page) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) page.toURL().openConnection(Proxy.NO_PROXY);
        connection.setInstanceFollowRedirects(false);
        if (tls != null && connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls);
        }
        if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
            connection.disconnect();
            return Optional.empty();
        }
        try (InputStream body = connection.getInputStream()) {
            return Optional.of(new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
