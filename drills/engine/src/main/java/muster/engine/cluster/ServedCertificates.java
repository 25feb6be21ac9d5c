package muster.engine.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Reads the certificates that a TLS port presents, also expired ones, and without a client certificate. It trusts none of them: the handshake
 * ends before any data is sent, which the server may log as a failed one.
 */
public final class ServedCertificates {

    private ServedCertificates() {}

    /**
     * Returns the chain, the server's own certificate first; empty if the port presents none.
     *
     * @param deadline how long the server may take to accept the connection, and for each response
     */
    public static List<X509Certificate> read(String host, int port, Duration deadline) {
        Recorder recorder = new Recorder();
        int millis = Math.clamp(deadline.toMillis(), 1, Integer.MAX_VALUE);
        try (Socket plain = new Socket(Proxy.NO_PROXY)) {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[0], new TrustManager[] {recorder}, null);
            plain.connect(new InetSocketAddress(host, port), millis);
            plain.setSoTimeout(millis);
            try (SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(plain, host, port, true)) {
                tls.startHandshake();
            }
        } catch (IOException _) {
            // Every handshake ends here, with the chain or without it.
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java runtime has TLS", e);
        }
        return recorder.chain;
    }

    private static final class Recorder implements X509TrustManager {

        private List<X509Certificate> chain = List.of();

        @Override
        public void checkServerTrusted(X509Certificate[] served, String algorithm) throws CertificateException {
            chain = List.of(served);
            throw new CertificateException("only read");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] served, String algorithm) throws CertificateException {
            throw new CertificateException("no server");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
