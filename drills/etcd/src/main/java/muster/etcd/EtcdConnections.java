package muster.etcd;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Creates jetcd clients. Each has one endpoint, no retries, and a deadline for every unary call. All clients share
 * the same threads.
 */
final class EtcdConnections implements AutoCloseable {

    /** The timeout for a TCP connection. */
    static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);

    /**
     * How long a connection may be idle before it is pinged. etcd closes connections that ping more often than
     * every 5 s.
     */
    static final Duration KEEPALIVE = Duration.ofSeconds(10);

    /** The timeout for the response to a ping. */
    static final Duration KEEPALIVE_TIMEOUT = Duration.ofSeconds(3);

    private final Map<URI, Client> shared = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final @Nullable SslContext tls;
    private final Duration deadline;

    /**
     * Creates the factory.
     *
     * @param deadline the deadline for every unary call
     */
    EtcdConnections(@Nullable Credentials credentials, Duration deadline) {
        this.deadline = deadline;
        OneEndpointPolicy.register();
        tls = credentials == null ? null : tls(credentials);
    }

    /**
     * Creates a client of one endpoint. Does not wait for the connection.
     *
     * @param interceptors see every call of this client
     */
    Client open(URI endpoint, ClientInterceptor... interceptors) {
        ClientBuilder builder = Client.builder()
                .endpoints(endpoint)
                .loadBalancerPolicy(OneEndpointPolicy.NAME)
                .retryMaxAttempts(0)
                .waitForReady(false)
                .connectTimeout(CONNECT_TIMEOUT)
                .keepaliveTime(KEEPALIVE)
                .keepaliveTimeout(KEEPALIVE_TIMEOUT)
                .executorService(threads)
                .interceptor(new Deadline(deadline));
        for (ClientInterceptor interceptor : interceptors) {
            builder.interceptor(interceptor);
        }
        if (tls != null) {
            builder.sslContext(tls).authority(endpoint.getAuthority());
        }
        return builder.build();
    }

    /** Returns the shared client of an endpoint, which is closed with this object. Not for the workload. */
    Client shared(URI endpoint) {
        return shared.computeIfAbsent(endpoint, address -> open(address));
    }

    /** Converts credentials to a TLS context for Netty. */
    static SslContext tls(Credentials credentials) {
        SslContextBuilder builder = GrpcSslContexts.forClient().trustManager(credentials.authorities());
        if (credentials.key() != null) {
            builder.keyManager(credentials.key(), credentials.chain());
        }
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new IllegalStateException("TLS cannot be set up with certificates that were read", e);
        }
    }

    @Override
    public void close() {
        shared.values().forEach(Client::close);
        threads.shutdownNow();
    }

    /** Sets the deadline of unary calls. Streams have no deadline. */
    private record Deadline(Duration limit) implements ClientInterceptor {

        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            if (method.getType() != MethodDescriptor.MethodType.UNARY) {
                return next.newCall(method, options);
            }
            return next.newCall(method, options.withDeadlineAfter(limit.toNanos(), TimeUnit.NANOSECONDS));
        }
    }

    /** Describes the connection settings, one per line. */
    static List<String> instrument(Duration deadline) {
        return List.of(
                "workload: jetcd, one connection to one member for each client, no retries, no redirects",
                "connect: timeout %d ms, retry %d ms after a failure (no exponential back-off)"
                        .formatted(CONNECT_TIMEOUT.toMillis(), OneEndpointPolicy.PAUSE.toMillis()),
                "no connection: the call fails at once and is counted as refused",
                "call: gRPC deadline of %d s, longer than etcd's own; the workload stops waiting earlier"
                        .formatted(deadline.toSeconds()),
                "keepalive: ping after %d s without data, timeout %d s"
                        .formatted(KEEPALIVE.toSeconds(), KEEPALIVE_TIMEOUT.toSeconds()));
    }
}
