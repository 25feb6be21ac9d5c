package muster.cli.flags;

import com.google.errorprone.annotations.CompileTimeConstant;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.etcd.EtcdAccess;
import muster.etcd.EtcdAddress;
import muster.etcd.EtcdLogin;
import muster.postgres.connection.ServerAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that select an etcd cluster by its endpoints. They have the same names as in etcdctl. */
public final class EndpointFlags {

    private static final String EXAMPLE = "muster status --endpoints http://127.0.0.1:2379";
    private static final String ENDPOINTS = "ETCDCTL_ENDPOINTS";
    private static final int MOST_PASSWORD_BYTES = 4_096;

    @Option(
            names = "--endpoints",
            split = ",",
            paramLabel = "URL",
            description = "etcd members to read from, instead of the lab's.")
    private List<String> endpoints = new ArrayList<>();

    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "CA certificate that signed the servers' certificates (PEM).")
    private @Nullable Path authority;

    @Option(names = "--cert", paramLabel = "FILE", description = "Client certificate (PEM).")
    private @Nullable Path certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "Private key of the client certificate (PEM).")
    private @Nullable Path key;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "User of etcd. Password: ETCDCTL_PASSWORD, a file or a prompt.")
    private @Nullable String user;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "File whose first line is the password of --user.")
    private @Nullable Path passwordFile;

    /** True if flags select a cluster, alone or with {@code ETCDCTL_ENDPOINTS}. */
    public boolean given(Map<String, String> environment) {
        boolean others =
                authority != null || certificate != null || key != null || user != null || passwordFile != null;
        if (others && addresses(environment).isEmpty()) {
            throw UserException.usage(CliError.CERTIFICATE_WITHOUT_ENDPOINTS.with(), EXAMPLE);
        }
        return others || !endpoints.isEmpty();
    }

    /** True if the environment names a cluster. */
    public static boolean namedBy(Map<String, String> environment) {
        return variable(environment, ENDPOINTS) != null;
    }

    private static @Nullable String variable(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "");
        return value.isEmpty() ? null : value;
    }

    private static @Nullable Path file(@Nullable Path flag, Map<String, String> environment, String name) {
        String value = variable(environment, name);
        return flag != null || value == null ? flag : Path.of(value);
    }

    private List<String> addresses(Map<String, String> environment) {
        String named = variable(environment, ENDPOINTS);
        return endpoints.isEmpty() && named != null ? List.of(named.split(",")) : endpoints;
    }

    /** Returns the members of the flag, or else of the environment. */
    public List<Member> members(Map<String, String> environment) {
        boolean secure = file(authority, environment, "ETCDCTL_CACERT") != null;
        return addresses(environment).stream()
                .map(each -> member(endpoints.isEmpty() ? ENDPOINTS : "--endpoints", each.strip(), secure, EXAMPLE))
                .toList();
    }

    /** Returns the access by the flags, and by etcdctl's variables for those that are not given. */
    public EtcdAccess access(CliContext context) throws IOException {
        Map<String, String> environment = context.environment();
        for (String name : List.of("ETCDCTL_INSECURE_SKIP_TLS_VERIFY", "ETCDCTL_DISCOVERY_SRV")) {
            if (!List.of("", "false", "0").contains(environment.getOrDefault(name, ""))) {
                throw UserException.usage(
                        CliError.ETCDCTL_VARIABLE_UNSUPPORTED.with(name), Suggestion.of("unset %s", name));
            }
        }
        Path trusted = file(authority, environment, "ETCDCTL_CACERT");
        Path own = file(certificate, environment, "ETCDCTL_CERT");
        Path ownKey = file(key, environment, "ETCDCTL_KEY");
        requireFiles("--", addresses(environment), trusted, own, ownKey);
        return new EtcdAccess(trusted, own, ownKey, login(context));
    }

    private @Nullable EtcdLogin login(CliContext context) throws IOException {
        String named = user == null ? variable(context.environment(), "ETCDCTL_USER") : user;
        if (named == null) {
            return null;
        }
        String password = variable(context.environment(), "ETCDCTL_PASSWORD");
        if (passwordFile != null) {
            try (InputStream in = Files.newInputStream(passwordFile)) {
                String text = new String(in.readNBytes(MOST_PASSWORD_BYTES), StandardCharsets.UTF_8);
                password = text.replace("\uFEFF", "").lines().findFirst().orElse("");
            }
        }
        String[] parts = named.split(":", 2);
        if (parts.length == 2) {
            return new EtcdLogin(parts[0], parts[1]);
        }
        if (password != null) {
            return new EtcdLogin(named, password);
        }
        Console console = context.terminal().answers() ? System.console() : null;
        char[] typed = console == null ? null : console.readPassword("Password: ");
        if (typed == null) {
            throw UserException.usage(
                    CliError.ETCD_PASSWORD_MISSING.with(named), "set ETCDCTL_PASSWORD, or add --password-file FILE");
        }
        return new EtcdLogin(named, new String(typed));
    }

    /**
     * Rejects missing files and incomplete combinations. {@code dashes} is the prefix of the flags {@code cacert}, {@code cert} and
     * {@code key}.
     */
    static void requireFiles(
            String dashes,
            List<String> endpoints,
            @Nullable Path authority,
            @Nullable Path certificate,
            @Nullable Path key) {
        if ((certificate == null) != (key == null)) {
            throw UserException.usage(CliError.CERTIFICATE_WITHOUT_KEY.with(dashes), EXAMPLE);
        }
        if (authority == null && certificate != null) {
            throw UserException.usage(CliError.CERTIFICATE_WITHOUT_AUTHORITY.with(dashes), EXAMPLE);
        }
        boolean secure = endpoints.stream().anyMatch(endpoint -> endpoint.startsWith("https:"));
        if (secure && authority == null) {
            throw UserException.usage(
                    CliError.HTTPS_WITHOUT_AUTHORITY.with(dashes),
                    "on K3s: --cacert /var/lib/rancher/k3s/server/tls/etcd/server-ca.crt");
        }
    }

    /**
     * Parses the address of a member from a flag's value.
     *
     * @param secure true if there are certificates, with which {@code host:port} means TLS, as to etcdctl
     */
    static Member member(String flag, String endpoint, boolean secure, @CompileTimeConstant String example) {
        if (endpoint.contains("@") || ServerAddress.holdsPassword(endpoint)) {
            throw UserException.usage(
                    CliError.PASSWORD_IN_ENDPOINT.with(flag),
                    "remove them from the address; muster status takes --user, with ETCDCTL_PASSWORD");
        }
        try {
            URI uri = URI.create(endpoint.contains("://") ? endpoint : (secure ? "https://" : "http://") + endpoint);
            boolean known = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            EtcdAddress address = known ? EtcdAddress.find(uri) : null;
            if (address != null && address.port() > 0) {
                return new Member(address.toString(), Objects.requireNonNullElse(uri.getHost(), address.host()), uri);
            }
        } catch (IllegalArgumentException e) {
            throw UserException.usage(CliError.ENDPOINT_MALFORMED.with(flag, endpoint, e.getMessage()), example);
        }
        throw UserException.usage(CliError.INVALID_ENDPOINT.with(flag, endpoint), example);
    }
}
