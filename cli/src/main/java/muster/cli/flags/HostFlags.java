package muster.cli.flags;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import muster.cli.context.CliError;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.kubernetes.site.ServerUnit;
import muster.sites.registry.PlainHosts;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for sites with plain hosts. The flags for etcd have the names of etcdctl's flags with the prefix {@code etcd-}. */
public final class HostFlags {

    private static final String EXAMPLE =
            "muster site add NAME --etcd http://10.0.0.1:2379,http://10.0.0.2:2379,http://10.0.0.3:2379 --ssh CONFIG";

    @Option(
            names = "--etcd",
            split = ",",
            paramLabel = "URL",
            description = "Client URLs of all etcd members on hosts without Kubernetes.")
    private List<String> etcd = new ArrayList<>();

    @Option(
            names = "--etcd-cacert",
            paramLabel = "FILE",
            description = "CA certificate that signed the members' certificates (PEM).")
    private @Nullable Path authority;

    @Option(names = "--etcd-cert", paramLabel = "FILE", description = "Client certificate for etcd (PEM).")
    private @Nullable Path certificate;

    @Option(names = "--etcd-key", paramLabel = "FILE", description = "Private key of the client certificate (PEM).")
    private @Nullable Path key;

    @Option(
            names = "--etcd-unit",
            paramLabel = "UNIT",
            description = "systemd unit of etcd on every host (default: etcd).")
    private String etcdUnit = "etcd";

    @Option(
            names = "--postgres",
            paramLabel = "URL",
            description =
                    "URLs of all PostgreSQL servers on hosts without Kubernetes. Password from PGPASSWORD or ~/.pgpass.")
    private List<String> postgres = new ArrayList<>();

    @Option(
            names = "--postgres-unit",
            paramLabel = "UNIT",
            description = "systemd unit of PostgreSQL, such as postgresql@15-main (default: postgresql).")
    private String postgresUnit = "postgresql";

    @Option(
            names = "--host",
            split = ",",
            paramLabel = "ADDRESS=HOST",
            description = "SSH host name for an address in a URL, if they differ.")
    private Map<String, String> names = new LinkedHashMap<>();

    public boolean given() {
        boolean other = authority != null || certificate != null || key != null || !names.isEmpty();
        if (etcd.isEmpty() && postgres.isEmpty() && other) {
            throw UserException.usage(CliError.HOST_WITHOUT_STORE.with(), EXAMPLE);
        }
        return !etcd.isEmpty() || !postgres.isEmpty();
    }

    /**
     * Returns the hosts from the command line. Resolves host names, but makes no other connection.
     *
     * @throws UserException if an address or a unit is invalid, or if a host appears twice
     */
    public PlainHosts hosts(Map<String, String> environment) {
        requireUnit("--etcd-unit", etcdUnit);
        requireUnit("--postgres-unit", postgresUnit);
        EndpointFlags.requireFiles("--etcd-", etcd, authority, certificate, key);
        List<Member> members = etcd.stream()
                .map(each -> EndpointFlags.member("--etcd", each, authority != null, EXAMPLE))
                .toList();
        List<Member> servers = ServerFlags.onHosts("--postgres", postgres, environment, EXAMPLE);
        requireOnePort(members);
        for (String named : names.keySet()) {
            if (members.stream().noneMatch(each -> each.node().equals(named))
                    && servers.stream().noneMatch(each -> each.node().equals(named))) {
                throw UserException.usage(CliError.UNKNOWN_HOST.with(named), EXAMPLE);
            }
        }
        return new PlainHosts(
                servers("--etcd", members),
                etcdUnit,
                0,
                absolute(authority),
                absolute(certificate),
                absolute(key),
                servers("--postgres", servers),
                postgresUnit);
    }

    private List<PlainHosts.Server> servers(String flag, List<Member> members) {
        List<PlainHosts.Server> servers = new ArrayList<>();
        for (Member member : members) {
            String node = names.getOrDefault(member.node(), member.node());
            if (servers.stream().anyMatch(other -> other.node().equals(node))) {
                throw UserException.usage(CliError.TWO_MEMBERS_ON_ONE_HOST.with(flag, node), EXAMPLE);
            }
            servers.add(new PlainHosts.Server(
                    node, member.client().toString(), address(flag, member.client()), null, null));
        }
        return servers;
    }

    private static String address(String flag, URI client) {
        if (client.getHost() == null) {
            throw UserException.usage(CliError.INVALID_HOST_NAME.with(flag, client), EXAMPLE);
        }
        try {
            return InetAddress.getByName(client.getHost()).getHostAddress();
        } catch (UnknownHostException e) {
            throw new UserException(
                    CliError.HOST_NAME_UNRESOLVED.with(flag, client.getHost()),
                    Suggestion.of("getent hosts %s", client.getHost()),
                    e);
        }
    }

    /** Requires one client port for all members, because all hosts get the same packet filter. */
    private static void requireOnePort(List<Member> members) {
        if (members.stream().map(each -> each.client().getPort()).distinct().count() > 1) {
            throw UserException.usage(CliError.DIFFERENT_CLIENT_PORTS.with(), EXAMPLE);
        }
    }

    private static void requireUnit(String flag, String unit) {
        if (!ServerUnit.validName(unit) || unit.endsWith(".service")) {
            throw UserException.usage(
                    CliError.INVALID_UNIT_NAME.with(flag, unit), "use a name such as etcd, without .service");
        }
    }

    private static @Nullable String absolute(@Nullable Path file) {
        return file == null ? null : file.toAbsolutePath().normalize().toString();
    }
}
