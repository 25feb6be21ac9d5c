package muster.applications.probe;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import muster.engine.application.ProbeSettings;
import muster.engine.error.FileErrors;
import org.jspecify.annotations.Nullable;

/**
 * One GET. The JDK's clients keep connections and repeat requests, which would hide a dead pod behind a live one. It reads at most 256 lines of 16 KiB
 * before the body, and 1 MiB of that.
 */
record HttpProbe(
        ProbeSettings probe,
        ProbeAddress address,
        ProbeNetwork network,
        @Nullable SSLSocketFactory tls) implements ProbeCall {

    private static final int LONGEST_LINE = 16_384;
    private static final int MOST_LINES = 256;
    private static final int LONGEST_BODY = 1 << 20;
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3}).*");
    private static final Pattern LENGTH = Pattern.compile("(?i)content-length: *(\\d{1,18})");
    private static final Pattern CHUNK = Pattern.compile("(\\p{XDigit}{1,15})(;.*)?");

    static HttpProbe of(ProbeSettings probe, ProbeAddress address, ProbeNetwork network) {
        return new HttpProbe(
                probe, address, network, address.scheme() == ProbeAddress.Scheme.HTTPS ? trusting(probe) : null);
    }

    @Override
    public void attempt(int millis) throws IOException {
        try (Socket plain = network.connect(address, millis);
                Socket socket = secured(plain)) {
            socket.getOutputStream()
                    .write("GET %s HTTP/1.1\r\n%s\r\n\r\n"
                            .formatted(address.path(), String.join("\r\n", address.headers()))
                            .getBytes(StandardCharsets.UTF_8));
            check(new BufferedInputStream(socket.getInputStream()));
        }
    }

    /** Reads a response, and throws if it is not the expected one. */
    void check(InputStream response) throws IOException {
        List<String> headers = new ArrayList<>();
        int status;
        do {
            status = Integer.parseInt(part(STATUS, line(response)));
            do {
                if (headers.size() == MOST_LINES) {
                    throw new ProtocolException("the response has too many headers");
                }
                headers.add(line(response));
            } while (!headers.getLast().isEmpty());
        } while (status < 200);
        if (probe.status() == null ? status > 299 : status != probe.status()) {
            throw new ProtocolException("HTTP " + status + (status / 100 == 3 ? "; a probe follows no redirect" : ""));
        }
        if (probe.contains() != null
                && !new String(body(response, headers), StandardCharsets.UTF_8).contains(probe.contains())) {
            throw new ProtocolException("HTTP %d without the expected text".formatted(status));
        }
    }

    private static byte[] body(InputStream response, List<String> headers) throws IOException {
        if (headers.stream().noneMatch(header -> header.matches("(?i)transfer-encoding:.*chunked"))) {
            long length = headers.stream()
                    .map(LENGTH::matcher)
                    .filter(Matcher::matches)
                    .mapToLong(header -> Long.parseLong(header.group(1)))
                    .findFirst()
                    .orElse(LONGEST_BODY);
            return response.readNBytes(Math.clamp(length, 0, LONGEST_BODY));
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        while (true) {
            long size = Long.parseLong(part(CHUNK, line(response)), 16);
            body.write(response.readNBytes(Math.clamp(size, 0, LONGEST_BODY - body.size())));
            if (size == 0 || body.size() == LONGEST_BODY || !line(response).isEmpty()) {
                return body.toByteArray();
            }
        }
    }

    private static String part(Pattern form, String line) throws ProtocolException {
        Matcher parts = form.matcher(line);
        if (!parts.matches()) {
            throw new ProtocolException("the response is not HTTP");
        }
        return parts.group(1);
    }

    /** Reads one line, and no byte beyond it. */
    static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || line.length() == LONGEST_LINE) {
                throw new ProtocolException(next < 0 ? "the connection was closed" : "the response is not HTTP");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    private Socket secured(Socket plain) throws IOException {
        if (tls == null) {
            return plain;
        }
        SSLSocket socket = (SSLSocket) tls.createSocket(plain, address.virtualHost(), address.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private static SSLSocketFactory trusting(ProbeSettings probe) {
        if (probe.ca() == null) {
            return (SSLSocketFactory) SSLSocketFactory.getDefault();
        }
        try {
            byte[] pem = Files.readString(Path.of(probe.ca()))
                    .replace("\uFEFF", "")
                    .strip()
                    .getBytes(StandardCharsets.UTF_8);
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem))) {
                trusted.setCertificateEntry("ca" + trusted.size(), certificate);
            }
            if (trusted.size() == 0) {
                throw new CertificateException();
            }
            TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            managers.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, managers.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (IOException | GeneralSecurityException e) {
            throw ProbeAddress.invalid(
                    probe.name(),
                    probe.ca() + ": "
                            + FileErrors.of(e).map(FileErrors::reason).orElse("it has no certificate in PEM"));
        }
    }
}
