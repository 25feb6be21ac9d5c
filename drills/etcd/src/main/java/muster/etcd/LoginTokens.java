package muster.etcd;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import muster.engine.error.UserException;

/** The tokens that members give for a login. A login needs a quorum, so without one the calls go without a token. Thread-safe. */
final class LoginTokens {

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final EtcdLogin login;
    private final Map<URI, String> tokens = new ConcurrentHashMap<>();

    LoginTokens(EtcdLogin login) {
        this.login = login;
    }

    /**
     * Logs in at a member, unless it has given a token that is still valid.
     *
     * @throws UserException if the member rejects the user or the password
     */
    void logIn(URI member, Channel channel, Duration deadline) throws InterruptedException {
        if (tokens.containsKey(member)) {
            return;
        }
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS);
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(login.user())
                .setPassword(login.password())
                .build();
        try {
            tokens.put(
                    member,
                    ClientCalls.futureUnaryCall(channel.newCall(AuthGrpc.getAuthenticateMethod(), options), request)
                            .get()
                            .getToken());
        } catch (ExecutionException e) {
            // Any other failure, such as "authentication is not enabled", is none, or shows in the next call too.
            if (String.valueOf(Status.fromThrowable(e).getDescription()).contains("authentication failed")) {
                throw new UserException(
                        EtcdError.LOGIN_REJECTED.with(EtcdAddress.of(member), login.user()),
                        "correct --user, ETCDCTL_USER or ETCDCTL_PASSWORD",
                        e);
            }
        }
    }

    /** Returns a channel whose calls carry the member's token, if it has given one. */
    Channel authorized(URI member, Channel channel) {
        String token = tokens.get(member);
        if (token == null) {
            return channel;
        }
        Metadata headers = new Metadata();
        headers.put(TOKEN, token);
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Forgets a member's token after any failed call, because it may have expired or been lost in a restart. */
    void forget(URI member) {
        tokens.remove(member);
    }
}
