package muster.postgres.status;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import muster.engine.cluster.CertificateExpiry;
import muster.postgres.connection.PostgresConnections;

/**
 * A certificate on which connections to a server depend, and whose end is near.
 *
 * @param use whose it is
 * @param file its file on this machine; empty for that of the server
 * @param expiry its end
 */
record TlsCertificate(Use use, String file, CertificateExpiry expiry) {

    /** The uses of a certificate. */
    enum Use {
        SERVER,
        CLIENT,
        AUTHORITY
    }

    private static final int TLS_REQUEST = 80877103;

    /**
     * Returns the certificates whose end is near: the chain that the server presents, and the files of this client.
     *
     * @param notExamined receives what could not be read
     */
    static List<TlsCertificate> ask(
            URI server, PostgresConnections connections, Duration deadline, Set<String> notExamined) {
        List<X509Certificate> chain = presented(server, deadline);
        if (chain.isEmpty()) {
            notExamined.add("certificates");
            return List.of();
        }
        Instant now = Instant.now();
        List<TlsCertificate> ending = new ArrayList<>();
        CertificateExpiry.of(chain, now).ifPresent(end -> ending.add(new TlsCertificate(Use.SERVER, "", end)));
        connections
                .clientCertificate(server)
                .ifPresent(file -> CertificateExpiry.of(read(file, notExamined), now)
                        .ifPresent(end -> ending.add(new TlsCertificate(Use.CLIENT, file.toString(), end))));
        // A bundle has authorities that do not matter here, and during a rotation the old one beside the new one.
        connections
                .rootCertificates(server)
                .ifPresent(file -> read(file, notExamined).stream()
                        .filter(root -> root.getSubjectX500Principal()
                                .equals(chain.getLast().getIssuerX500Principal()))
                        .max(Comparator.comparing(root -> root.getNotAfter().toInstant()))
                        .flatMap(root -> CertificateExpiry.of(List.of(root), now))
                        .ifPresent(end -> ending.add(new TlsCertificate(Use.AUTHORITY, file.toString(), end))));
        return ending;
    }

    private static List<X509Certificate> read(Path file, Set<String> notExamined) {

        try {
            // The file may hold a key too, which the factory does not skip.
            byte[] bytes = Files.readAllBytes(file);
            String pem = Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----")
                    .matcher(new String(bytes, StandardCharsets.ISO_8859_1))
                    .results()
                    .map(MatchResult::group)
                    .collect(Collectors.joining("\n"));
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(
                            new ByteArrayInputStream(pem.isEmpty() ? bytes : pem.getBytes(StandardCharsets.ISO_8859_1)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (IOException | CertificateException _) {
            notExamined.add("certificates");
            return List.of();
        }
    }

    /** The driver does not show the certificate of a session, and an expired one allows no session. So this is a handshake of its own, without a login. */
    private static List<X509Certificate> presented(URI server, Duration deadline) {
        ChainRecorder recorder = new ChainRecorder();
        int millis = Math.toIntExact(deadline.toMillis());
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(server.getHost(), server.getPort()), millis);
            socket.setSoTimeout(millis);
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(8).putInt(8).putInt(TLS_REQUEST).array());
            if (socket.getInputStream().read() == 'S') {
                SSLContext context = SSLContext.getInstance("TLS");
                context.init(null, new TrustManager[] {recorder}, null);
                try (SSLSocket tls = (SSLSocket)
                        context.getSocketFactory().createSocket(socket, server.getHost(), server.getPort(), true)) {
                    tls.startHandshake();
                }
            }
        } catch (IOException | GeneralSecurityException _) {
            // The chain may have arrived before the failure. If not, the caller reports that it was not examined.
        }
        return recorder.chain;
    }

    /** Lets a handshake end, so that the server logs no error. Nothing is ever sent over such a connection. */
    private static final class ChainRecorder implements X509TrustManager {

        private List<X509Certificate> chain = List.of();

        @Override
        public void checkServerTrusted(X509Certificate[] presented, String type) {
            chain = List.of(presented);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] presented, String type) throws CertificateException {
            throw new CertificateException("this is no server");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
