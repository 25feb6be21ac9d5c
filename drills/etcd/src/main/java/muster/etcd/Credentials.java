package muster.etcd;

import com.google.errorprone.annotations.CompileTimeConstant;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import org.jspecify.annotations.Nullable;

/**
 * The certificates and the key from the files of an {@link EtcdAccess}. They are read once, and validated before
 * any connection is made.
 *
 * @param authorities the trusted CA certificates
 * @param chain the client certificate and its intermediates; empty if there is none
 * @param key the private key of the first certificate in {@code chain}; null if there is none
 */
record Credentials(
        List<X509Certificate> authorities,
        List<X509Certificate> chain,
        @Nullable PrivateKey key) {

    private static final String KEY = "the client certificate's private key";

    private static final char[] NO_PASSWORD = new char[0];
    private static final byte[] PROBE = {1};

    /**
     * Reads and validates the files.
     *
     * @return null for plain text
     * @throws UserException if a file cannot be read, if it contains no certificate or key, or if a certificate is
     *     expired or not valid yet
     */
    static @Nullable Credentials of(EtcdAccess access) {
        Path authority = access.authority();
        if (authority == null) {
            return null;
        }
        List<X509Certificate> authorities =
                authorities(authority.toString(), certificates(authority, "the etcd server's CA certificate"));
        if (access.certificate() == null || access.key() == null) {
            return new Credentials(authorities, List.of(), null);
        }
        List<X509Certificate> chain = valid(
                access.certificate().toString(), certificates(access.certificate(), "an etcd client certificate"));
        PrivateKey key = key(access.key());
        matching(access.certificate().toString(), chain, access.key().toString(), key);
        return new Credentials(authorities, chain, key);
    }

    /**
     * Validates certificates and a key that were read from a node.
     *
     * @throws UserException if a certificate is expired or not valid yet, or if a text is not a certificate or a
     *     key
     */
    static Credentials of(EtcdKeys keys) {
        String authority = keys.origin() + "/server-ca.crt";
        List<X509Certificate> authorities =
                authorities(authority, certificates(authority, new ByteArrayInputStream(ascii(keys.authority()))));
        String own = keys.origin() + "/client.crt";
        List<X509Certificate> chain =
                valid(own, certificates(own, new ByteArrayInputStream(ascii(keys.certificate()))));
        try {
            PrivateKey key = PrivateKeys.read(keys.key());
            matching(own, chain, keys.origin() + "/client.key", key);
            return new Credentials(authorities, chain, key);
        } catch (GeneralSecurityException e) {
            throw new UserException(
                    EtcdError.KEY_UNREADABLE.with(keys.origin(), e.getMessage()), "check that file on the node", e);
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static void matching(String certificate, List<X509Certificate> chain, String file, PrivateKey key) {
        String algorithm = chain.getFirst().getPublicKey().getAlgorithm();
        if (!key.getAlgorithm().equals(algorithm)) {
            throw new UserException(
                    EtcdError.KEY_OF_ANOTHER_ALGORITHM.with(file, certificate, key.getAlgorithm(), algorithm),
                    "give the key that belongs to the certificate");
        }
        if (!isKeyPair(chain.getFirst().getPublicKey(), key)) {
            throw new UserException(
                    EtcdError.KEY_DOES_NOT_MATCH.with(file, certificate),
                    "give the key that belongs to the certificate");
        }
    }

    /** Checks that the public key verifies a signature of the private key. */
    private static boolean isKeyPair(PublicKey open, PrivateKey key) {
        try {
            Signature signature = Signature.getInstance(
                    switch (key.getAlgorithm()) {
                        case "EC" -> "SHA256withECDSA";
                        case "RSA" -> "SHA256withRSA";
                        default -> key.getAlgorithm();
                    });
            signature.initSign(key);
            signature.update(PROBE);
            byte[] signed = signature.sign();
            signature.initVerify(open);
            signature.update(PROBE);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            // For example, the keys may belong to different elliptic curves.
            return false;
        }
    }

    /** Returns a TLS context of the JDK with these credentials. */
    SSLContext context() {
        try {
            KeyStore trusted = emptyStore();
            for (int i = 0; i < authorities.size(); i++) {
                trusted.setCertificateEntry("ca" + i, authorities.get(i));
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("TLS cannot be set up with certificates that were read", e);
        }
    }

    private KeyManager @Nullable [] keyManagers() throws GeneralSecurityException, IOException {
        if (key == null) {
            return null;
        }
        KeyStore own = emptyStore();
        own.setKeyEntry("own", key, NO_PASSWORD, chain.toArray(new Certificate[0]));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(own, NO_PASSWORD);
        return keys.getKeyManagers();
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static List<X509Certificate> certificates(Path file, @CompileTimeConstant String what) {
        if (Files.isDirectory(file)) {
            throw new UserException(
                    EtcdError.CERTIFICATE_IS_FOLDER.with(file),
                    Suggestion.of("use a file that contains %s", Suggestion.of(what)));
        }
        try (InputStream in = Files.newInputStream(file)) {
            return certificates(file.toString(), in);
        } catch (IOException e) {
            throw unreadable(file, what, e);
        }
    }

    private static List<X509Certificate> certificates(String file, InputStream in) {
        List<X509Certificate> found;
        try {
            found = CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException e) {
            // Omit the parser's exception as the cause. It may quote the file, which may be a private key.
            throw new UserException(EtcdError.NO_PEM_CERTIFICATE.with(file), "use a file that contains one");
        }
        if (found.isEmpty()) {
            throw new UserException(EtcdError.NO_PEM_CERTIFICATE.with(file), "use a file that contains one");
        }
        return found;
    }

    /** Leaves out the CAs that have expired, as a former one beside its successor has, unless all have. */
    private static List<X509Certificate> authorities(String file, List<X509Certificate> found) {
        List<X509Certificate> current = found.stream()
                .filter(each -> each.getNotAfter().toInstant().isAfter(Instant.now()))
                .toList();
        return valid(file, current.isEmpty() ? found : current);
    }

    private static List<X509Certificate> valid(String file, List<X509Certificate> found) {
        Instant now = Instant.now();
        for (X509Certificate certificate : found) {
            Instant until = certificate.getNotAfter().toInstant();
            Instant from = certificate.getNotBefore().toInstant();
            if (now.isAfter(until)) {
                throw new UserException(
                        EtcdError.CERTIFICATE_EXPIRED.with(file, until, certificate.getSubjectX500Principal()),
                        "renew it, then try again");
            }
            if (now.isBefore(from)) {
                throw new UserException(
                        EtcdError.CERTIFICATE_NOT_YET_VALID.with(file, from, certificate.getSubjectX500Principal()),
                        "set this machine's clock, or wait");
            }
        }
        return found;
    }

    private static PrivateKey key(Path file) {
        try {
            return PrivateKeys.read(Files.readString(file, StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw unreadable(file, KEY, e);
        } catch (GeneralSecurityException e) {
            throw new UserException(
                    EtcdError.PEM_INVALID.with(file, e.getMessage()), "use a file that contains " + KEY, e);
        }
    }

    private static UserException unreadable(Path file, @CompileTimeConstant String what, IOException error) {
        if (error instanceof NoSuchFileException) {
            return new UserException(
                    EtcdError.NO_SUCH_FILE.with(file),
                    Suggestion.of("use a file that contains %s", Suggestion.of(what)),
                    error);
        }
        if (error instanceof AccessDeniedException) {
            return new UserException(
                    EtcdError.PERMISSION_DENIED.with(file), "run as a user who may read it (on K3s: root)", error);
        }
        return new UserException(
                EtcdError.FILE_UNREADABLE.with(file, error),
                Suggestion.of("use a file that contains %s", Suggestion.of(what)),
                error);
    }
}
