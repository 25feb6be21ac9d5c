package muster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.net.ConnectException;
import java.util.concurrent.CompletionException;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how errors map to outcomes: a call counts as refused only if it was certainly not applied. */
final class EtcdOutcomesTest {

    private static Outcome of(Status status) {
        return EtcdOutcomes.of(new CompletionException(status.asRuntimeException()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "INVALID_ARGUMENT    | etcdserver: key is not provided",
                "INVALID_ARGUMENT    | etcdserver: duplicate key given in txn request",
                "OUT_OF_RANGE        | etcdserver: mvcc: required revision has been compacted",
                "RESOURCE_EXHAUSTED  | etcdserver: too many requests",
                "FAILED_PRECONDITION | etcdserver: rpc not supported for learner",
                "PERMISSION_DENIED   | etcdserver: permission denied",
                "UNAUTHENTICATED     | etcdserver: invalid auth token",
                "UNIMPLEMENTED       | unknown service etcdserverpb.KV"
            })
    void statusOfRejectedCall_isRefused(Status.Code code, String text) {
        assertThat(of(code.toStatus().withDescription(text))).isEqualTo(new Outcome.Refused(text));
    }

    @Test
    void missingLease_isRefusedAsNotFound() {
        String text = "etcdserver: requested lease not found";
        assertThat(of(Status.NOT_FOUND.withDescription(text)))
                .isEqualTo(new Outcome.Refused(RefusalCode.NOT_FOUND, text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "UNAVAILABLE        | etcdserver: leader changed",
                "UNAVAILABLE        | etcdserver: no leader",
                "UNAVAILABLE        | etcdserver: request timed out",
                "UNAVAILABLE        | etcdserver: request timed out, possibly due to previous leader failure",
                "UNAVAILABLE        | etcdserver: server stopped",
                "UNAVAILABLE        | Network closed for unknown reason",
                "UNKNOWN            | context deadline exceeded",
                "DEADLINE_EXCEEDED  | deadline exceeded after 1.0s",
                "RESOURCE_EXHAUSTED | etcdserver: mvcc: database space exceeded",
                "RESOURCE_EXHAUSTED | gRPC message exceeds maximum size 4194304: 5000000",
                "DATA_LOSS          | etcdserver: corrupt cluster",
                "CANCELLED          | Channel shutdownNow invoked",
                "INTERNAL           | stream reset",
                "ABORTED            | aborted"
            })
    void ambiguousStatus_isUnknown(Status.Code code, String text) {
        assertThat(of(code.toStatus().withDescription(text))).isEqualTo(new Outcome.Unknown(text));
    }

    @Test
    void tlsFailure_isReportedWithoutPipelineDetails() {
        Status status = Status.UNAVAILABLE.withDescription("""
                Connection closed while performing TLS negotiation
                Channel Pipeline: [SslHandler#0, ProtocolNegotiators$ClientTlsHandler#0, DefaultChannelPipeline$TailContext#0]
                """);
        assertThat(of(status)).isEqualTo(new Outcome.Unknown("Connection closed while performing TLS negotiation"));
    }

    @Test
    void connectExceptionWithoutCallNotSent_isUnknown() {
        Status status = Status.UNAVAILABLE.withDescription("io exception").withCause(new ConnectException("refused"));
        assertThat(of(status)).isEqualTo(new Outcome.Unknown("refused"));
    }

    @Test
    void callNotSent_isRefused() {
        Status status = Status.UNAVAILABLE
                .withDescription("down")
                .withCause(new CallNotSent("Connection refused", new ConnectException("Connection refused")));
        assertThat(of(status)).isEqualTo(Outcome.Refused.notSent("Connection refused"));
    }

    @Test
    void otherException_isUnknownWithOneLineMessage() {
        assertThat(EtcdOutcomes.of(new IllegalStateException("one\n  two"))).isEqualTo(new Outcome.Unknown("one; two"));
        assertThat(EtcdOutcomes.of(new NullPointerException())).isEqualTo(new Outcome.Unknown("NullPointerException"));
    }
}
