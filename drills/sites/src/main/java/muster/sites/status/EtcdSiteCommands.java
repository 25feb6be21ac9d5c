package muster.sites.status;

import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.fault.Ledger;
import muster.etcd.EtcdAccess;
import muster.etcd.EtcdCommands;
import muster.etcd.EtcdCommands.Target;
import muster.etcd.EtcdctlOptions;
import muster.lab.Lab;
import muster.lab.LabFacts;
import muster.lab.LabService;
import muster.sites.SiteContext;
import muster.sites.registry.PlainHosts;

/** The commands that change etcd's members, for each kind of site. */
public final class EtcdSiteCommands {

    private EtcdSiteCommands() {}

    /** Combines the parts that differ between sites. */
    private record Commands(
            Function<Target, Suggestion> starter,
            Function<Target, Suggestion> logReader,
            BiFunction<List<Target>, List<List<String>>, Suggestion> caller,
            Function<List<String>, Suggestion> inspection,
            boolean managed)
            implements EtcdCommands {

        @Override
        public Suggestion start(Target member) {
            return starter.apply(member);
        }

        @Override
        public Suggestion log(Target member) {
            return logReader.apply(member);
        }

        @Override
        public Suggestion etcdctl(List<Target> members, List<List<String>> calls) {
            return caller.apply(members, calls);
        }

        @Override
        public Suggestion inspect(List<String> endpoints) {
            return inspection.apply(endpoints);
        }
    }

    /** Returns the commands for members that are known only by their addresses. */
    public static EtcdCommands endpoints(SiteContext context, EtcdAccess access) {
        EtcdctlOptions options = options(context, access);
        return new Commands(
                member -> Suggestion.of("start etcd at %s", member.address()),
                member -> Suggestion.of("read the log of etcd at %s", member.address()),
                (members, calls) ->
                        options.calls(members.stream().map(Target::address).toList(), calls),
                endpoints -> Suggestion.of(
                        "%s",
                        ShellCommand.of("muster", "status", "--endpoints", String.join(",", endpoints))
                                .with(files(access))
                                .with(
                                        access.login() == null
                                                ? List.of()
                                                : List.of(
                                                        "--user", access.login().user()))),
                false);
    }

    /** Returns the commands for plain hosts. They name the site's own URLs, because a tunnel ends with this process. */
    static EtcdCommands hosts(SiteContext context, String site, PlainHosts hosts, EtcdAccess access) {
        EtcdctlOptions options = options(context, access);
        return new Commands(
                member -> start(member, hosts.etcdUnit()),
                member -> journal(member, hosts.etcdUnit()),
                (members, calls) -> {
                    Suggestion command = options.calls(
                            members.stream().map(member -> url(hosts, member)).toList(), calls);
                    return hosts.etcd().stream().allMatch(server -> server.inner() == null)
                            ? command
                            : Suggestion.of("where these addresses can be reached: %s", command);
                },
                _ -> Suggestion.of("muster status --site %s", site),
                false);
    }

    private static String url(PlainHosts hosts, Target member) {
        return hosts.etcd().stream()
                .filter(server -> server.node().equals(member.name()))
                .map(PlainHosts.Server::url)
                .findFirst()
                .orElse(member.advertised());
    }

    /** Returns the commands for the lab, whose members this machine reaches through sockets. */
    public static EtcdCommands lab(SiteContext context, Lab lab) {
        EtcdctlOptions options = options(context, EtcdAccess.plaintext());
        ShellCommand up = lab.facts().spec().command();
        List<String> sockets = List.of(lab.endpoints().split(","));
        return new Commands(
                _ -> afterHeal(context, Suggestion.of("%s", up)),
                // The first command also resumes a member that is paused.
                member -> afterHeal(context, Suggestion.of("%s; muster lab logs %s", up, member.name())),
                (members, calls) -> options.calls(socketsOf(members, lab, sockets), calls),
                _ -> Suggestion.of("muster status"),
                true);
    }

    /** The lab has one socket for each etcd member, in their order. */
    private static List<String> socketsOf(List<Target> members, Lab lab, List<String> sockets) {
        List<String> names = lab.facts().members().stream()
                .filter(member -> member.service() == LabService.ETCD)
                .map(LabFacts.LabMember::name)
                .toList();
        List<String> chosen = members.stream()
                .filter(member -> names.contains(member.name()))
                .map(member -> sockets.get(names.indexOf(member.name())))
                .toList();
        return chosen.isEmpty() ? sockets : chosen;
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
                member -> start(member, "k3s"),
                member -> journal(member, "k3s"),
                (members, calls) -> Suggestion.of(
                        "on %s, as root: %s",
                        node,
                        options.calls(members.stream().map(Target::advertised).toList(), calls)),
                _ -> Suggestion.of("muster status --site %s", site),
                true);
    }

    private static EtcdctlOptions options(SiteContext context, EtcdAccess access) {
        return EtcdctlOptions.of(access, context.installed("etcdctl"), context.environment());
    }

    /** Returns the recovery of open faults, or another step if there are none. */
    private static Suggestion afterHeal(SiteContext context, Suggestion otherwise) {
        return Ledger.openIn(context.state().ledger()).isEmpty() ? otherwise : Suggestion.of("muster heal");
    }

    /** Not a restart: a member that only this machine cannot reach may be one that the quorum needs. */
    private static Suggestion start(Target member, String unit) {
        return onNode(member, Suggestion.of("systemctl start %s", unit));
    }

    private static Suggestion journal(Target member, String unit) {
        return onNode(member, Suggestion.of("journalctl -u %s -n 50", unit));
    }

    /** A member can have any name. One that begins with a hyphen would be an option of ssh. */
    private static Suggestion onNode(Target member, Suggestion command) {
        return member.name().startsWith("-")
                ? Suggestion.of("on the node of %s: sudo %s", member.name(), command)
                : Suggestion.of("ssh %s sudo %s", member.name(), command);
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
