package muster.kubernetes;

import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The server URL and credentials of one context. They are validated before any connection is made, so that no
 * library's error message can quote them.
 */
record KubeconfigCredentials(Config config, NamedContext context, KubeconfigLocations places) {

    /** The characters that HTTP allows in a header and that bearer tokens consist of (RFC 6750). */
    private static final String TOKEN = "[!-~]*";

    /**
     * Validates the server URL, the token, the certificates and the private key.
     *
     * @throws muster.engine.error.UserException if one of them is damaged or has expired
     */
    void check() {
        if (!isAddress(config.getMasterUrl())) {
            throw places.refusal(cluster("server"), "has no server address here");
        }
        if (!Stream.of(config.getOauthToken(), config.getAutoOAuthToken())
                .allMatch(token -> token == null || token.matches(TOKEN))) {
            throw places.refusal(
                    user("token"), "has a token here that contains spaces, line breaks or non-ASCII characters");
        }
        checkExpiry();
        try {
            var _ = SSLUtils.trustManagers(config);
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            throw places.refusal(cluster("certificate-authority-data"), "has an unreadable CA certificate here");
        }
        try {
            var _ = SSLUtils.keyManagers(config);
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            throw places.refusal(user("client-key-data"), "has an unreadable private key here");
        }
    }

    private static boolean isAddress(String url) {
        try {
            return new URI(url).getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private void checkExpiry() {
        clientEnd().filter(Instant.now()::isAfter).ifPresent(until -> {
            throw places.refusal(
                    user("client-certificate-data"),
                    "has a client certificate here that has expired at %s (K3s renews its own when it is restarted)"
                            .formatted(until));
        });
    }

    Optional<Instant> clientEnd() {
        try {
            return ends(config.getClientCertData(), config.getClientCertFile()).findFirst();
        } catch (IOException | CertificateException | IllegalArgumentException e) {
            throw places.refusal(user("client-certificate-data"), "has an unreadable client certificate here");
        }
    }

    Optional<Instant> authorityEnd() {
        try {
            return ends(config.getCaCertData(), config.getCaCertFile()).max(Comparator.naturalOrder());
        } catch (IOException | CertificateException | IllegalArgumentException e) {
            throw places.refusal(cluster("certificate-authority-data"), "has an unreadable CA certificate here");
        }
    }

    /** Returns the ends of the certificates in a field or in a file, which may hold a key after them. */
    private static Stream<Instant> ends(@Nullable String data, @Nullable String file)
            throws IOException, CertificateException {
        if (data == null && file == null) {
            return Stream.empty();
        }
        InputStream pem = new ByteArrayInputStream(
                data == null
                        ? Files.readAllBytes(Path.of(Objects.requireNonNull(file)))
                        : Base64.getMimeDecoder().decode(data));
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<Instant> ends = new ArrayList<>();
        do {
            try {
                ends.add(((X509Certificate) factory.generateCertificate(pem))
                        .getNotAfter()
                        .toInstant());
            } catch (CertificateException e) {
                if (ends.isEmpty()) {
                    throw e;
                }
                break;
            }
        } while (pem.available() > 0);
        return ends.stream();
    }

    private List<String> cluster(String field) {
        return List.of("clusters", String.valueOf(context.getContext().getCluster()), "cluster", field);
    }

    private List<String> user(String field) {
        return List.of("users", String.valueOf(context.getContext().getUser()), "user", field);
    }
}
