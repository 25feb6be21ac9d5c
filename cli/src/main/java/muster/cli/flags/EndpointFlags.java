package muster.cli.flags;

import com.google.errorprone.annotations.CompileTimeConstant;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import muster.cli.context.CliError;
import muster.engine.error.UserException;
import muster.engine.history.Member;
import muster.etcd.EtcdAccess;
import muster.etcd.EtcdAddress;
import muster.postgres.connection.ServerAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that select an etcd cluster by its endpoints. They have the same names as in etcdctl. */
public final class EndpointFlags {

    private static final String EXAMPLE = "muster status --endpoints http://127.0.0.1:2379";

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

    public boolean given() {
        if (endpoints.isEmpty() && (authority != null || certificate != null || key != null)) {
            throw UserException.usage(CliError.CERTIFICATE_WITHOUT_ENDPOINTS.with(), EXAMPLE);
        }
        return !endpoints.isEmpty();
    }

    public List<Member> members() {
        return endpoints.stream()
                .map(each -> member("--endpoints", each, EXAMPLE))
                .toList();
    }

    public EtcdAccess access() {
        requireFiles("--", endpoints, authority, certificate, key);
        return new EtcdAccess(authority, certificate, key);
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

    /** Parses the address of a member from a flag's value. */
    static Member member(String flag, String endpoint, @CompileTimeConstant String example) {
        if (endpoint.contains("@") || ServerAddress.holdsPassword(endpoint)) {
            throw UserException.usage(
                    CliError.PASSWORD_IN_ENDPOINT.with(flag),
                    "remove them from the address: Muster does not log in to etcd");
        }
        try {
            URI uri = URI.create(endpoint.contains("://") ? endpoint : "http://" + endpoint);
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
