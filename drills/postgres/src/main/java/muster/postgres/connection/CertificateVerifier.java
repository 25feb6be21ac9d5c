package muster.postgres.connection;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CRL;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathValidator;
import java.security.cert.CertStore;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.SSLSession;
import org.postgresql.ssl.PGjdbcHostnameVerifier;

/**
 * Checks what libpq checks of a server's certificate, and pgjdbc does not: that its root is still valid, and that no certificate of its chain is
 * revoked. pgjdbc loads this class by its name, and calls it after the handshake and before the login.
 */
public final class CertificateVerifier implements HostnameVerifier {

    /** The property that is {@code true} if the certificate must have the server's name. */
    static final String HOST_NAME = "muster.verifyHostName";

    static final String CRL_FILE = "sslcrl";
    static final String CRL_FOLDER = "sslcrldir";

    private final Properties properties;

    /** Carries the reason through pgjdbc, which would blame the host's name. */
    static final class Rejected extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Rejected(String setting, Exception cause) {
            super("its SSL certificate fails the check against %s: %s".formatted(setting, cause.getMessage()), cause);
        }
    }

    /** Takes the properties of the connection. */
    public CertificateVerifier(Properties properties) {
        this.properties = properties;
    }

    @Override
    public boolean verify(String host, SSLSession session) {
        String checked = properties.getProperty("sslrootcert");
        try {
            List<X509Certificate> roots = roots(Path.of(checked));
            List<Object> known = new ArrayList<>(List.of(session.getPeerCertificates()));
            X509CertSelector server = new X509CertSelector();
            server.setCertificate((X509Certificate) known.getFirst());
            known.addAll(roots);
            PKIXBuilderParameters parameters = new PKIXBuilderParameters(
                    anchors(roots).stream()
                            .map(root -> new TrustAnchor(root, null))
                            .collect(Collectors.toSet()),
                    server);
            parameters.addCertStore(store(known));
            parameters.setRevocationEnabled(false);
            var chain = (PKIXCertPathBuilderResult)
                    CertPathBuilder.getInstance("PKIX").build(parameters);
            chain.getTrustAnchor().getTrustedCert().checkValidity();
            if (properties.containsKey(CRL_FILE) || properties.containsKey(CRL_FOLDER)) {
                checked = properties.getProperty(CRL_FILE, properties.getProperty(CRL_FOLDER));
                // As with libpq, each issuer needs a current list. Java fetches none unless its properties say so.
                parameters.addCertStore(store(revocationLists()));
                parameters.setRevocationEnabled(true);
                CertPathValidator.getInstance("PKIX").validate(chain.getCertPath(), parameters);
            }
        } catch (GeneralSecurityException | IOException e) {
            throw new Rejected(checked, e);
        }
        return !Boolean.parseBoolean(properties.getProperty(HOST_NAME))
                || PGjdbcHostnameVerifier.INSTANCE.verify(host, session);
    }

    private static List<X509Certificate> roots(Path file) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(file)) {
            List<X509Certificate> all = CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            // A renewed root often stands beside the one that it replaces.
            List<X509Certificate> current = all.stream()
                    .filter(root -> root.getNotAfter().toInstant().isAfter(Instant.now()))
                    .toList();
            return current.isEmpty() ? all : current;
        }
    }

    /** An intermediate certificate beside its root is no anchor, because an anchor cannot be revoked. */
    private static List<X509Certificate> anchors(List<X509Certificate> roots) {
        return roots.stream()
                .filter(each -> each.getIssuerX500Principal().equals(each.getSubjectX500Principal())
                        || roots.stream()
                                .noneMatch(issuer ->
                                        issuer.getSubjectX500Principal().equals(each.getIssuerX500Principal())))
                .toList();
    }

    private List<CRL> revocationLists() throws IOException, GeneralSecurityException {
        List<Path> files = new ArrayList<>();
        if (properties.containsKey(CRL_FILE)) {
            files.add(Path.of(properties.getProperty(CRL_FILE)));
        }
        if (properties.containsKey(CRL_FOLDER)) {
            try (Stream<Path> all = Files.list(Path.of(properties.getProperty(CRL_FOLDER)))) {
                // The names that "openssl rehash" gives to revocation lists.
                all.filter(file -> String.valueOf(file.getFileName()).matches("\\p{XDigit}{8}\\.r\\d+"))
                        .forEach(files::add);
            }
        }
        List<CRL> lists = new ArrayList<>();
        for (Path file : files) {
            try (InputStream in = Files.newInputStream(file)) {
                lists.addAll(CertificateFactory.getInstance("X.509").generateCRLs(in));
            }
        }
        return lists;
    }

    private static CertStore store(List<?> content) throws GeneralSecurityException {
        return CertStore.getInstance("Collection", new CollectionCertStoreParameters(content));
    }
}
