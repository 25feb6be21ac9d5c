package muster.etcd;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * How to connect to etcd members: in plain text, or through TLS with PEM files.
 *
 * @param authority the CA certificate that signed the members' certificates; null for plain text
 * @param certificate the client certificate, followed by its intermediates; null if members do not require one
 * @param key the private key of {@code certificate}: PKCS#8, SEC1 or PKCS#1, not encrypted; null if members do not
 *     require a certificate
 * @param login the user as whom a status logs in; null for none
 */
public record EtcdAccess(
        @Nullable Path authority,
        @Nullable Path certificate,
        @Nullable Path key,
        @Nullable EtcdLogin login) {

    /** The access without a login. */
    public EtcdAccess(@Nullable Path authority, @Nullable Path certificate, @Nullable Path key) {
        this(authority, certificate, key, null);
    }

    /**
     * Checks the combination of the files.
     *
     * @throws IllegalArgumentException if there is only one of certificate and key, or if there is a certificate
     *     without a CA certificate
     */
    public EtcdAccess {
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException("a client certificate and its key must be given together");
        }
        if (authority == null && certificate != null) {
            throw new IllegalArgumentException("a client certificate needs a CA certificate");
        }
    }

    /** Returns the access without TLS, for {@code http://} members. */
    public static EtcdAccess plaintext() {
        return new EtcdAccess(null, null, null);
    }

    /** Returns the access through TLS without a client certificate. */
    public static EtcdAccess tls(Path authority) {
        return new EtcdAccess(authority, null, null);
    }

    /** Returns the access through TLS with a client certificate. */
    public static EtcdAccess tls(Path authority, Path certificate, Path key) {
        return new EtcdAccess(authority, certificate, key);
    }
}
