package muster.postgres.connection;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import muster.postgres.connection.TypedAddresses.RefusedAddress;
import org.postgresql.PGProperty;

/**
 * The settings of libpq that make a connection safer, for one server. pgjdbc lacks some, and gives others a weaker meaning. Each is either translated
 * or refused by its name.
 */
final class SecuritySettings {

    /** The parameters with their environment variables. */
    static final Map<String, String> VARIABLES = Map.ofEntries(
            Map.entry("sslmode", "PGSSLMODE"),
            Map.entry("sslrootcert", "PGSSLROOTCERT"),
            Map.entry("sslcert", "PGSSLCERT"),
            Map.entry("sslkey", "PGSSLKEY"),
            Map.entry("sslcertmode", "PGSSLCERTMODE"),
            Map.entry("sslcrl", "PGSSLCRL"),
            Map.entry("sslcrldir", "PGSSLCRLDIR"),
            Map.entry("ssl_min_protocol_version", "PGSSLMINPROTOCOLVERSION"),
            Map.entry("channel_binding", "PGCHANNELBINDING"),
            Map.entry("require_auth", "PGREQUIREAUTH"),
            Map.entry("requirepeer", "PGREQUIREPEER"),
            Map.entry("gssencmode", "PGGSSENCMODE"));

    /** The property that is set if the operator restricts the methods of authentication. */
    static final String OWN_METHODS = "muster.requireAuth";

    private static final List<String> METHODS = List.of("none", "password", "md5", "gss", "sspi", "scram-sha-256");

    /** An MD5 hash is as good as the password. SCRAM does not reveal the password to the server. */
    private static final Set<String> REVEALING = Set.of("password", "md5");

    /** Where Debian, Red Hat and Alpine keep the certificates that OpenSSL trusts. */
    private static final List<String> SYSTEM_ROOTS =
            List.of("/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/cert.pem");

    private final Map<String, String> parameters;
    private final Map<String, String> environment;

    /** @param parameters those of the address and of its service, which precede the environment */
    SecuritySettings(Map<String, String> parameters, Map<String, String> environment) {
        this.parameters = parameters;
        this.environment = environment;
    }

    /** Returns the variables of an environment that this class reads. */
    static Map<String, String> variables(Map<String, String> environment) {
        Map<String, String> read = new HashMap<>(environment);
        read.keySet()
                .removeIf(name -> !VARIABLES.containsValue(name)
                        && !Set.of("PGREQUIRESSL", "PGSERVICE", "SSL_CERT_FILE", "HOME")
                                .contains(name));
        return read;
    }

    /** Returns the value of a parameter; empty if it is not set. */
    String get(String name) {
        String value = parameters.getOrDefault(name, environment.getOrDefault(VARIABLES.get(name), ""));
        if (name.equals("sslmode") && value.isEmpty()) {
            return get("sslrootcert").equals("system")
                    ? "verify-full"
                    : environment.getOrDefault("PGREQUIRESSL", "").startsWith("1") ? "require" : "";
        }
        return value;
    }

    /**
     * Returns the driver's properties for each attempt to connect. There are two if TLS is optional and must be verified, which pgjdbc cannot
     * combine.
     *
     * @param socket true for a Unix socket, on which libpq uses no TLS
     */
    List<Properties> attempts(boolean socket) throws RefusedAddress {
        requireOneOf("sslmode", ServerAddress.MODES);
        requireOneOf("channel_binding", List.of("disable", "prefer", "require"));
        requireOneOf("gssencmode", List.of("disable", "prefer"));
        if (socket && !get("requirepeer").isEmpty()) {
            throw new RefusedAddress("Muster does not support " + setting("requirepeer"));
        }
        String mode = socket ? "disable" : get("sslmode").isEmpty() ? "prefer" : get("sslmode");
        requireOneOf("sslcertmode", mode.equals("disable") ? List.of("allow", "disable") : List.of("allow"));
        if (mode.equals("disable")) {
            return List.of(login(mode));
        }
        requireOneOf("ssl_min_protocol_version", List.of("TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3"));
        boolean optional = mode.equals("allow") || mode.equals("prefer");
        Optional<String> roots = roots(mode, optional);
        if (roots.isEmpty()) {
            return List.of(tls(mode));
        }
        // Only in this mode does pgjdbc call a verifier.
        Properties verified = tls("verify-full");
        PGProperty.SSL_ROOT_CERT.set(verified, roots.get());
        PGProperty.SSL_HOSTNAME_VERIFIER.set(verified, CertificateVerifier.class.getName());
        verified.setProperty(CertificateVerifier.HOST_NAME, String.valueOf(mode.equals("verify-full")));
        revocationLists(verified);
        if (!optional) {
            return List.of(verified);
        }
        List<Properties> attempts = List.of(verified, login("disable"));
        return mode.equals("prefer") ? attempts : attempts.reversed();
    }

    /** libpq verifies the server whenever it has a root certificate. It goes on without a file that is missing, which hides a typing error. */
    private Optional<String> roots(String mode, boolean optional) throws RefusedAddress {
        String named = get("sslrootcert");
        if (named.equals("system")) {
            if (!mode.equals("verify-full")) {
                throw new RefusedAddress("%s needs sslmode=verify-full".formatted(setting("sslrootcert")));
            }
            return Optional.of(Stream.concat(Stream.ofNullable(environment.get("SSL_CERT_FILE")), SYSTEM_ROOTS.stream())
                    .filter(SecuritySettings::exists)
                    .findFirst()
                    .orElseThrow(
                            () -> new RefusedAddress("sslrootcert=system: set SSL_CERT_FILE to its certificates")));
        }
        String file = named.isEmpty() ? usual("root.crt") : named;
        // Without the file, pgjdbc refuses to connect in these modes, and names it.
        if (exists(file) || mode.startsWith("verify-")) {
            return Optional.of(file);
        }
        for (String name : List.of("sslrootcert", "sslcrl", "sslcrldir")) {
            if (!optional && !get(name).isEmpty()) {
                throw new RefusedAddress("%s verifies nothing: there is no file %s".formatted(setting(name), file));
            }
        }
        return Optional.empty();
    }

    private void revocationLists(Properties properties) throws RefusedAddress {
        for (String name : List.of(CertificateVerifier.CRL_FILE, CertificateVerifier.CRL_FOLDER)) {
            if (!get(name).isEmpty()) {
                if (!exists(get(name))) {
                    throw new RefusedAddress("%s does not exist".formatted(setting(name)));
                }
                properties.setProperty(name, get(name));
            }
        }
        if (get("sslcrl").isEmpty() && get("sslcrldir").isEmpty() && exists(usual("root.crl"))) {
            properties.setProperty(CertificateVerifier.CRL_FILE, usual("root.crl"));
        }
    }

    private Properties tls(String mode) throws RefusedAddress {
        Properties properties = login(mode);
        Map.of("sslcert", "postgresql.crt", "sslkey", "postgresql.key").forEach((name, file) -> {
            if (!get(name).isEmpty() || exists(usual(file))) {
                properties.setProperty(name, get(name).isEmpty() ? usual(file) : get(name));
            }
        });
        // Java itself accepts nothing before TLS 1.2.
        if (get("ssl_min_protocol_version").equalsIgnoreCase("TLSv1.3")) {
            PGProperty.SSL_FACTORY.set(properties, Tls13Sockets.class.getName());
        }
        return properties;
    }

    /** A server gets the password itself only after its certificate has been verified. */
    private Properties login(String mode) throws RefusedAddress {
        Properties properties = new Properties();
        PGProperty.SSL_MODE.set(properties, mode);
        if (!get("channel_binding").isEmpty()) {
            PGProperty.CHANNEL_BINDING.set(properties, get("channel_binding"));
        }
        List<String> methods = methods();
        if (!mode.startsWith("verify-")) {
            methods.removeAll(REVEALING);
        }
        // pgjdbc takes an empty list for no restriction.
        if (methods.isEmpty()) {
            throw new RefusedAddress("%s leaves no method; Muster sends a password only with sslmode=verify-full"
                    .formatted(setting("require_auth")));
        }
        PGProperty.REQUIRE_AUTH.set(properties, String.join(",", methods));
        if (!get("require_auth").isEmpty()) {
            properties.setProperty(OWN_METHODS, get("require_auth"));
        }
        return properties;
    }

    /** Returns the methods of authentication that {@code require_auth} allows. */
    private List<String> methods() throws RefusedAddress {
        List<String> methods = new ArrayList<>(METHODS);
        String text = get("require_auth");
        if (text.isEmpty()) {
            return methods;
        }
        boolean negated = text.startsWith("!");
        List<String> listed = new ArrayList<>();
        for (String each : text.split(",", -1)) {
            String method = each.replaceFirst("^!", "");
            if (each.startsWith("!") != negated || !(METHODS.contains(method) || method.equals("oauth"))) {
                throw new RefusedAddress("%s: expected some of %s, all with ! or none"
                        .formatted(setting("require_auth"), String.join(", ", METHODS)));
            }
            listed.add(method);
        }
        methods.removeIf(method -> listed.contains(method) == negated);
        return methods;
    }

    private void requireOneOf(String name, List<String> supported) throws RefusedAddress {
        String value = get(name);
        boolean anyCase = name.equals("ssl_min_protocol_version");
        if (!value.isEmpty()
                && supported.stream().noneMatch(each -> anyCase ? each.equalsIgnoreCase(value) : each.equals(value))) {
            throw new RefusedAddress(
                    "Muster does not support %s, only %s".formatted(setting(name), String.join(", ", supported)));
        }
    }

    /** Returns a setting as the operator wrote it. */
    private String setting(String name) {
        String variable = VARIABLES.get(name);
        return "%s=%s".formatted(get(name).equals(environment.get(variable)) ? variable : name, get(name));
    }

    /** Returns the file that a parameter names, or else its default, if it exists. */
    Optional<Path> file(String name, String usual) {
        return Optional.of(get(name).isEmpty() ? usual(usual) : get(name))
                .filter(SecuritySettings::exists)
                .map(Path::of);
    }

    private String usual(String file) {
        return "%s/.postgresql/%s".formatted(environment.getOrDefault("HOME", System.getProperty("user.home")), file);
    }

    private static boolean exists(String file) {
        return file.indexOf('\0') < 0 && Files.exists(Path.of(file));
    }
}
