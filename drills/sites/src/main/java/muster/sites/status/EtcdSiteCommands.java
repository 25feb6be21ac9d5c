package muster.sites.status;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.fault.Ledger;
import muster.etcd.EtcdAccess;
import muster.etcd.EtcdCommands;
import muster.etcd.EtcdctlOptions;
import muster.lab.Lab;
import muster.sites.SiteContext;
import muster.sites.registry.PlainHosts;

/** The commands that change etcd's members, for each kind of site. */
public final class EtcdSiteCommands {

    private EtcdSiteCommands() {}

    /** Combines the parts that differ between sites. */
    private record Commands(
            Starter starter,
            Function<String, Suggestion> connection,
            Etcdctl etcdctl,
            Function<List<String>, Suggestion> inspection)
            implements EtcdCommands {

        @Override
        public Suggestion start(String member, String address) {
            return starter.start(member, address);
        }

        @Override
        public Suggestion connect(String peers) {
            return connection.apply(peers);
        }

        @Override
        public Suggestion etcdctl(List<String> endpoints, List<List<String>> calls) {
            return etcdctl.calls(endpoints, calls);
        }

        @Override
        public Suggestion inspect(List<String> endpoints) {
            return inspection.apply(endpoints);
        }
    }

    private interface Starter {
        Suggestion start(String member, String address);
    }

    private interface Etcdctl {
        Suggestion calls(List<String> endpoints, List<List<String>> calls);
    }

    /** Returns the commands for members that are known only by their addresses. */
    public static EtcdCommands endpoints(SiteContext context, EtcdAccess access) {
        EtcdctlOptions options = options(context, access);
        return new Commands(
                (_, address) -> Suggestion.of("start etcd at %s", address),
                EtcdSiteCommands::openWay,
                options::calls,
                endpoints -> Suggestion.of(
                        "%s",
                        ShellCommand.of("muster", "status", "--endpoints", String.join(",", endpoints))
                                .with(files(access))));
    }

    /** Returns the commands for plain hosts. */
    static EtcdCommands hosts(SiteContext context, String site, PlainHosts hosts, EtcdAccess access) {
        return new Commands(
                (member, _) -> restart(member, hosts.etcdUnit()),
                EtcdSiteCommands::openWay,
                options(context, access)::calls,
                _ -> Suggestion.of("muster status --site %s", site));
    }

    /** Returns the commands for the lab, whose members this machine reaches through sockets. */
    public static EtcdCommands lab(SiteContext context, Lab lab) {
        EtcdctlOptions options = options(context, EtcdAccess.plaintext());
        ShellCommand up = lab.facts().spec().command();
        return new Commands(
                (_, _) -> afterHeal(context, Suggestion.of("%s", up)),
                _ -> afterHeal(context, Suggestion.of("muster lab down && %s", up)),
                (_, calls) -> options.calls(List.of(lab.endpoints().split(",")), calls),
                _ -> Suggestion.of("muster status"));
    }

    /**
     * Returns the commands for K3s servers. K3s brings no etcdctl.
     *
     * @param origin the node and folder with etcd's certificates: {@code n1:/var/lib/rancher/k3s/server/tls/etcd}
     */
    static EtcdCommands k3s(String site, String origin) {
        int colon = origin.indexOf(':');
        String node = origin.substring(0, colon);
        String folder = origin.substring(colon + 1);
        EtcdctlOptions options = new EtcdctlOptions(
                List.of(
                        "--cacert=" + folder + "/server-ca.crt",
                        "--cert=" + folder + "/client.crt",
                        "--key=" + folder + "/client.key"),
                false,
                List.of());
        return new Commands(
                (member, _) -> restart(member, "k3s"),
                EtcdSiteCommands::openWay,
                (endpoints, calls) -> Suggestion.of(
                        "on %s, as root: %s", node, options.calls(List.of("https://127.0.0.1:2379"), calls)),
                _ -> Suggestion.of("muster status --site %s", site));
    }

    private static EtcdctlOptions options(SiteContext context, EtcdAccess access) {
        return EtcdctlOptions.of(access, context.installed("etcdctl"), context.environment());
    }

    /** Returns the recovery of open faults, or another step if there are none. */
    private static Suggestion afterHeal(SiteContext context, Suggestion otherwise) {
        return Ledger.openIn(context.state().ledger()).isEmpty() ? otherwise : Suggestion.of("muster heal");
    }

    private static Suggestion openWay(String peers) {
        return Suggestion.of("allow traffic between the other members and %s in the firewalls", peers);
    }

    /** A member can have any name. One that begins with a hyphen would be an option of ssh. */
    private static Suggestion restart(String member, String unit) {
        return member.startsWith("-")
                ? Suggestion.of("restart %s on the node of %s", unit, member)
                : Suggestion.of("ssh %s sudo systemctl restart %s", member, unit);
    }

    private static List<String> files(EtcdAccess access) {
        if (access.authority() == null) {
            return List.of();
        }
        List<String> authority = List.of("--cacert", access.authority().toString());
        return access.certificate() == null
                ? authority
                : Stream.concat(
                                authority.stream(),
                                Stream.of(
                                        "--cert",
                                        access.certificate().toString(),
                                        "--key",
                                        Objects.requireNonNull(access.key()).toString()))
                        .toList();
    }
}
