package muster.etcd;

import io.grpc.Status;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Locale;
import javax.net.ssl.SSLException;
import muster.engine.member.StatusSample;
import org.jspecify.annotations.Nullable;

/** Explains why a member did not report its status, and what to change. */
final class ConnectionErrors {

    /** The text of the C library for ECONNREFUSED. Java has one exception for that and for a time-out. */
    private static final String REFUSED = "Connection refused";

    private static final String PLAIN_TEXT =
            "ends the TLS handshake; if it speaks plain text, use http:// in its address";

    private final @Nullable Credentials credentials;

    /** @param credentials the credentials of the failed connections; null for plain text */
    ConnectionErrors(@Nullable Credentials credentials) {
        this.credentials = credentials;
    }

    /**
     * Returns the reason for a failed request.
     *
     * @param deadline the deadline of the request
     */
    StatusReply.Failed failure(Throwable error, Duration deadline) {
        return new StatusReply.Failed(response(error, deadline), cause(error));
    }

    private static StatusReply.Cause cause(Throwable error) {
        if (EtcdOutcomes.find(UnknownHostException.class, error) != null) {
            return StatusReply.Cause.UNKNOWN_HOST;
        }
        ConnectException failed = EtcdOutcomes.find(ConnectException.class, error);
        return failed != null && String.valueOf(failed.getMessage()).contains(REFUSED)
                ? StatusReply.Cause.PORT_CLOSED
                : StatusReply.Cause.OTHER;
    }

    private StatusSample.Response response(Throwable error, Duration deadline) {
        UnknownHostException unknown = EtcdOutcomes.find(UnknownHostException.class, error);
        if (unknown != null) {
            return new StatusSample.ConnectionRefused("unknown host: " + EtcdOutcomes.describe(unknown));
        }
        ConnectException refused = EtcdOutcomes.find(ConnectException.class, error);
        if (refused != null) {
            return new StatusSample.ConnectionRefused(EtcdOutcomes.describe(refused));
        }
        NoRouteToHostException lost = EtcdOutcomes.find(NoRouteToHostException.class, error);
        if (lost != null) {
            return new StatusSample.ConnectionRefused(EtcdOutcomes.describe(lost));
        }
        CertPathValidatorException path = EtcdOutcomes.find(CertPathValidatorException.class, error);
        SSLException tls = EtcdOutcomes.find(SSLException.class, error);
        if (path != null && outdated(path)) {
            return new StatusSample.InvalidResponse(validity(path));
        }
        if (tls != null) {
            return new StatusSample.InvalidResponse(handshake(tls));
        }
        Status status = Status.fromThrowable(error);
        String text = EtcdOutcomes.describe(status);
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED
                ? silent(deadline)
                : new StatusSample.InvalidResponse(protocol(text));
    }

    /** Returns the response of a member that did not answer before the deadline. */
    static StatusSample.TimedOut silent(Duration deadline) {
        return new StatusSample.TimedOut(
                deadline.toMillis() % 1000 == 0
                        ? "no answer within %d s".formatted(deadline.toSeconds())
                        : "no answer within %d ms".formatted(deadline.toMillis()));
    }

    /** Recognises other protocols by the first bytes that the server sent. gRPC's error has them in hexadecimal. */
    private String protocol(String text) {
        if (text.contains("first 5 bytes: 1503")) {
            return "speaks TLS, use https:// and give --cacert FILE";
        }
        if (text.contains("not SETTINGS") || text.contains("HTTP/2 preface")) {
            return "does not speak etcd's protocol (gRPC)";
        }
        if (text.contains("TLS negotiation")) {
            return PLAIN_TEXT;
        }
        if (text.startsWith("UNIMPLEMENTED") || text.contains("unknown service")) {
            return "speaks gRPC, but is not etcd";
        }
        if (ended(text)) {
            return credentials == null
                    ? "ended the connection without an answer; if it speaks TLS, use https:// and give --cacert FILE"
                    : "ended the connection without an answer; if it speaks plain text, use http:// in its address";
        }
        return text;
    }

    /** gRPC names no cause if the connection ended while it was still being set up. */
    private static boolean ended(String text) {
        return text.equals("io exception")
                || text.equals("Network closed for unknown reason")
                || text.startsWith("Connection reset")
                || text.startsWith("Broken pipe");
    }

    private static boolean outdated(CertPathValidatorException path) {
        return EtcdOutcomes.find(CertificateExpiredException.class, path) != null
                || EtcdOutcomes.find(CertificateNotYetValidException.class, path) != null;
    }

    private static String validity(CertPathValidatorException path) {
        boolean expired = EtcdOutcomes.find(CertificateExpiredException.class, path) != null;
        int index = path.getIndex();
        if (path.getCertPath() == null || index < 0) {
            return "its certificate is expired or not yet valid: " + EtcdOutcomes.describe(path);
        }
        X509Certificate certificate =
                (X509Certificate) path.getCertPath().getCertificates().get(index);
        return expired
                ? "its certificate %s expired at %s; renew it there (K3s renews its own when it starts)"
                        .formatted(
                                certificate.getSubjectX500Principal(),
                                certificate.getNotAfter().toInstant())
                : "its certificate %s is not valid before %s; set the clocks"
                        .formatted(
                                certificate.getSubjectX500Principal(),
                                certificate.getNotBefore().toInstant());
    }

    private String handshake(SSLException error) {
        String text = EtcdOutcomes.describe(error);
        String lower = text.toLowerCase(Locale.ROOT);
        if (lower.contains("not an ssl/tls record") || lower.contains("unsupported or unrecognized ssl message")) {
            return "does not speak TLS; use http:// in its address";
        }
        if (lower.contains("unable to find valid certification path") || lower.contains("path does not chain")) {
            return "its certificate is not signed by the CA in --cacert" + authority();
        }
        if (lower.contains("no subject alternative") || lower.contains("no name matching")) {
            return "its certificate is for another address: " + text;
        }
        if (lower.contains("certificate_") || lower.contains("bad_certificate") || lower.contains("unknown_ca")) {
            return ownCertificate() == null
                    ? "requires a client certificate; give --cert FILE --key FILE"
                    : "rejects the client certificate %s: %s".formatted(describe(ownCertificate()), text);
        }
        if (lower.contains("closed") || lower.contains("terminated the handshake")) {
            return PLAIN_TEXT;
        }
        return "TLS fails: " + text;
    }

    private String authority() {
        return credentials == null
                ? ""
                : ", " + describe(credentials.authorities().getFirst());
    }

    private @Nullable X509Certificate ownCertificate() {
        return credentials == null || credentials.chain().isEmpty()
                ? null
                : credentials.chain().getFirst();
    }

    private static String describe(@Nullable X509Certificate certificate) {
        return certificate == null
                ? ""
                : "%s (until %s)"
                        .formatted(
                                certificate.getSubjectX500Principal(),
                                certificate.getNotAfter().toInstant());
    }
}
