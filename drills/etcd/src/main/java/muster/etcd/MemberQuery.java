package muster.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import org.jspecify.annotations.Nullable;

/**
 * Queries the status of a member through gRPC, the only protocol that every etcd offers to clients. Keeps one connection to each member open.
 * Thread-safe.
 */
final class MemberQuery implements AutoCloseable {

    private static final Duration WARM_UP = Duration.ofSeconds(30);

    private static final ByteString KEY = ByteString.copyFromUtf8("/muster/served");

    private final Map<URI, ManagedChannel> channels = new ConcurrentHashMap<>();
    private final Map<URI, SSLSession> sessions = new ConcurrentHashMap<>();
    private final @Nullable SslContext tls;
    private final MemberNames names;
    private final MetricsAddress metrics;
    private final MetricsClient pages;
    private final ConnectionErrors errors;
    private final @Nullable LoginTokens tokens;

    /** Not gRPC's shared event loop, on which a status query would wait behind the calls of the load. */
    private final EventLoopGroup eventLoop = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("etcd-status", true), NioIoHandler.newFactory());

    /** Creates the queries for members that serve their metrics at their client URL. */
    MemberQuery(@Nullable Credentials credentials, MemberNames names) {
        this(credentials, names, (EtcdLogin) null);
    }

    /** Creates the same queries for a user of etcd. */
    MemberQuery(@Nullable Credentials credentials, MemberNames names, @Nullable EtcdLogin login) {
        this(credentials, names, member -> Optional.of(member.client()), credentials, login);
    }

    /** Creates the queries for members that serve their metrics in plain text, at another address. */
    MemberQuery(@Nullable Credentials credentials, MemberNames names, MetricsAddress metrics) {
        this(credentials, names, metrics, null, null);
    }

    private MemberQuery(
            @Nullable Credentials credentials,
            MemberNames names,
            MetricsAddress metrics,
            @Nullable Credentials forMetrics,
            @Nullable EtcdLogin login) {
        this.tokens = login == null ? null : new LoginTokens(login);
        this.metrics = metrics;
        this.pages = new MetricsClient(forMetrics);
        this.errors = new ConnectionErrors(credentials);
        OneEndpointPolicy.register();
        this.tls = credentials == null ? null : EtcdConnections.tls(credentials);
        this.names = names;
    }

    /**
     * Makes a call that fails at once, so that the classes of gRPC are loaded before the deadline of a real call begins. On a busy machine,
     * that takes seconds.
     *
     * @throws InterruptedException if this thread is interrupted
     */
    void warmUp() throws InterruptedException {
        URI closed;
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closed = URI.create("http://127.0.0.1:" + port.getLocalPort());
        } catch (IOException e) {
            // Without a port there is no such call. The first real one is then slower.
            return;
        }
        status(new Member("closed", "", closed), WARM_UP);
        ManagedChannel channel = channels.remove(closed);
        if (channel != null) {
            channel.shutdownNow();
        }
    }

    /** Begins to connect to a member, and returns the state of the connection. */
    ConnectivityState connect(Member member) {
        try {
            return channel(member.client()).getState(true);
        } catch (UncheckedIOException _) {
            // The next call reports the unknown host.
            return ConnectivityState.TRANSIENT_FAILURE;
        }
    }

    /** Waits until this process has done its share of the handshakes so far. */
    void awaitOwnWork() throws InterruptedException {
        eventLoop.submit(() -> {}).await();
    }

    /** Returns the certificates that a member presented on the connection of its last response; empty for plain text. */
    List<X509Certificate> served(Member member) {
        SSLSession session = sessions.get(member.client());
        try {
            return session == null
                    ? List.of()
                    : Stream.of(session.getPeerCertificates())
                            .map(X509Certificate.class::cast)
                            .toList();
        } catch (SSLPeerUnverifiedException e) {
            throw new IllegalStateException("a server that has answered was verified", e);
        }
    }

    /**
     * Logs in at a member for the calls that follow, if there is a login.
     *
     * @throws muster.engine.error.UserException if the member rejects it
     */
    void logIn(Member member, Duration deadline) throws InterruptedException {
        try {
            if (tokens != null) {
                tokens.logIn(member.client(), channel(member.client()), deadline);
            }
        } catch (UncheckedIOException _) {
            // The next call reports the unknown host.
        }
    }

    /** Returns the status of a member. Requires neither a leader nor a quorum. */
    StatusSample inspect(Member member, long zeroNanos, Duration deadline) throws InterruptedException {
        long asked = System.nanoTime() - zeroNanos;
        StatusSample.Response response = switch (status(member, deadline)) {
            case StatusReply.Reported reported -> reported.status().response(member, names);
            case StatusReply.Failed failed -> failed.why();
        };
        return new StatusSample(member.name(), asked, System.nanoTime() - zeroNanos, response);
    }

    /** Returns the status with all its fields. Requires neither a leader nor a quorum. */
    StatusReply status(Member member, Duration deadline) throws InterruptedException {
        return ask(
                member,
                deadline,
                MaintenanceGrpc.getStatusMethod(),
                StatusRequest.getDefaultInstance(),
                answer -> new StatusReply.Reported(reported(answer)),
                error -> errors.failure(error, deadline));
    }

    /**
     * Reads a key that need not exist.
     *
     * @param serializable true for a local read, which may be stale; false for a linearizable read
     */
    Outcome read(Member member, boolean serializable, Duration deadline) throws InterruptedException {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(KEY)
                .setCountOnly(true)
                .setSerializable(serializable)
                .build();
        return ask(member, deadline, KVGrpc.getRangeMethod(), request, this::acked, EtcdOutcomes::of);
    }

    /**
     * Returns the member list of one member. The request is not linearizable, so that it also works without a
     * quorum.
     */
    MemberList list(Member member, Duration deadline) throws InterruptedException {
        return ask(
                member,
                deadline,
                ClusterGrpc.getMemberListMethod(),
                MemberListRequest.getDefaultInstance(),
                answer -> new MemberList(
                        Long.toHexString(answer.getHeader().getClusterId()),
                        Long.toHexString(answer.getHeader().getMemberId()),
                        answer.getMembersList().stream()
                                .map(each -> new ListedEtcdMember(
                                        Long.toHexString(each.getID()),
                                        each.getName(),
                                        each.getIsLearner(),
                                        each.getClientURLsList(),
                                        each.getPeerURLsList()))
                                .toList()),
                error -> MemberList.UNANSWERED);
    }

    /** Returns the hash of a member's data up to a revision; empty if it does not tell. This reads its whole database. */
    Optional<ProbedMembers.DataHash> hash(Member member, long revision, Duration deadline) throws InterruptedException {
        return ask(
                member,
                deadline,
                MaintenanceGrpc.getHashKVMethod(),
                HashKVRequest.newBuilder().setRevision(revision).build(),
                answer -> Optional.of(new ProbedMembers.DataHash(answer.getCompactRevision(), answer.getHash())),
                _ -> Optional.empty());
    }

    /** Returns the member's metrics; see {@link muster.engine.cluster.Store#metrics}. */
    Optional<Map<String, Double>> metrics(Member member, Duration deadline) throws InterruptedException {
        Optional<URI> page = metrics.of(member);
        return page.isEmpty() ? Optional.of(Map.of()) : MetricsPage.get(pages, page.get(), deadline);
    }

    /**
     * Renews a lease once.
     *
     * @return false if this member did not renew it
     */
    boolean refresh(Member member, long lease, Duration deadline) throws InterruptedException {
        CompletableFuture<Boolean> alive = new CompletableFuture<>();
        StreamObserver<LeaseKeepAliveRequest> operations = LeaseGrpc.newStub(channel(member.client()))
                .withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS)
                .leaseKeepAlive(new FirstAnswer(alive));
        operations.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
        try {
            return alive.get();
        } catch (ExecutionException e) {
            return false;
        } finally {
            operations.onCompleted();
        }
    }

    /**
     * Receives the first response to a renewal. If the lease no longer exists, etcd responds with a time to live of
     * 0.
     */
    private record FirstAnswer(CompletableFuture<Boolean> alive) implements StreamObserver<LeaseKeepAliveResponse> {

        @Override
        public void onNext(LeaseKeepAliveResponse answer) {
            alive.complete(answer.getTTL() > 0);
        }

        @Override
        public void onError(Throwable error) {
            alive.completeExceptionally(error);
        }

        @Override
        public void onCompleted() {
            alive.complete(false);
        }
    }

    /** Describes the kind of requests in one line, for the report. */
    String instrument() {
        return "status: gRPC, one persistent connection to each member, no retries";
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
        try {
            // The event loop must still fail the calls that are under way.
            for (ManagedChannel channel : channels.values()) {
                channel.awaitTermination(1, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        var _ = eventLoop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }

    private <Q, A, R> R ask(
            Member member,
            Duration deadline,
            MethodDescriptor<Q, A> method,
            Q request,
            Function<A, R> answered,
            Function<Throwable, R> failed)
            throws InterruptedException {
        ClientCall<Q, A> call;
        Future<A> answer;
        try {
            Channel channel = channel(member.client());
            channel = tokens == null ? channel : tokens.authorized(member.client(), channel);
            CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS);
            call = channel.newCall(method, options);
            answer = ClientCalls.futureUnaryCall(call, request);
        } catch (UncheckedIOException unknownHost) {
            return failed.apply(unknownHost);
        }
        try {
            A response = answer.get();
            SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
            if (session != null) {
                sessions.put(member.client(), session);
            }
            return answered.apply(response);
        } catch (ExecutionException e) {
            if (tokens != null) {
                tokens.forget(member.client());
            }
            return failed.apply(e);
        } catch (InterruptedException e) {
            var _ = answer.cancel(true);
            throw e;
        }
    }

    private ManagedChannel channel(URI endpoint) {
        return channels.computeIfAbsent(endpoint, this::open);
    }

    private ManagedChannel open(URI endpoint) {
        NettyChannelBuilder channel = EtcdAddress.of(endpoint)
                .channel()
                .eventLoopGroup(eventLoop)
                .channelType(NioSocketChannel.class)
                // A proxy of this machine does not lead to the members. etcdctl uses none either.
                .proxyDetector(_ -> null)
                .defaultLoadBalancingPolicy(OneEndpointPolicy.NAME)
                .disableRetry();
        return (tls == null || "http".equals(endpoint.getScheme()) ? channel.usePlaintext() : channel.sslContext(tls))
                .build();
    }

    private static EtcdMemberStatus reported(StatusResponse answer) {
        return new EtcdMemberStatus(
                answer.getHeader().getClusterId(),
                answer.getHeader().getMemberId(),
                answer.getLeader(),
                answer.getRaftTerm(),
                answer.getRaftIndex(),
                answer.getRaftAppliedIndex(),
                answer.getHeader().getRevision(),
                answer.getVersion(),
                answer.getDbSize(),
                answer.getIsLearner(),
                answer.getErrorsList());
    }

    private Outcome acked(RangeResponse answer) {
        return new Outcome.Acked(
                null,
                new LogPosition(
                        names.of(answer.getHeader().getMemberId()),
                        answer.getHeader().getRaftTerm(),
                        answer.getHeader().getRevision()));
    }
}
