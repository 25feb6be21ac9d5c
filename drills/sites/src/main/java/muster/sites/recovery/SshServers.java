package muster.sites.recovery;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.ssh.SshAccess;
import muster.sites.error.SiteError;
import muster.sites.registry.PlainHosts;

/**
 * PostgreSQL servers that are not a site. The operator names them, and ssh reaches their hosts under the same names.
 *
 * @param urls the URLs of all servers, without passwords
 * @param configuration the ssh configuration
 */
public record SshServers(List<URI> urls, Path configuration) {

    private static final String PREFIX = "ssh";
    private static final Duration DEADLINE = Duration.ofSeconds(5);

    /** @throws UserException if a server is named twice */
    public SshServers {
        urls = List.copyOf(urls);
        configuration = configuration.toAbsolutePath().normalize();
        for (URI url : urls) {
            if (!SshAccess.isHost(url.getHost())) {
                throw UserException.usage(
                        SiteError.INVALID_SSH_HOST_NAME.with(url.getHost()),
                        "use the names from the ssh configuration: --servers db1,db2");
            }
        }
        Set<String> seen = new HashSet<>();
        for (URI url : urls) {
            if (!seen.add(address(url))) {
                throw UserException.usage(
                        SiteError.SAME_SERVER_TWICE.with(address(url)),
                        "name each server once: --servers 10.0.0.1,10.0.0.2");
            }
        }
    }

    private static String address(URI url) {
        return url.getHost() + ":" + url.getPort();
    }

    /** Returns a server's name: that of its host, with its port if the host has several. */
    String name(URI url) {
        return urls.stream()
                                .filter(each -> each.getHost().equals(url.getHost()))
                                .count()
                        == 1
                ? url.getHost()
                : address(url);
    }

    /** Returns an id from which {@link #parse} creates the same object. */
    String id() {
        List<String> arguments = new ArrayList<>(List.of(PREFIX));
        urls.stream().map(URI::toString).sorted().forEach(arguments::add);
        arguments.add(configuration.toString());
        return String.join(" ", arguments);
    }

    /** Returns the servers with this id; empty if it is the id of a site. */
    static Optional<SshServers> parse(String id) {
        String[] arguments = id.split(" ", -1);
        List<URI> urls = new ArrayList<>();
        int at = 1;
        while (arguments[0].equals(PREFIX) && at < arguments.length && arguments[at].startsWith("postgresql://")) {
            urls.add(URI.create(arguments[at]));
            at++;
        }
        return urls.isEmpty()
                ? Optional.empty()
                : Optional.of(new SshServers(
                        urls, Path.of(id.substring(id.indexOf(arguments[at - 1]) + arguments[at - 1].length() + 1))));
    }

    /** Returns the command that reconciles these servers. */
    public ShellCommand command() {
        return ReconciledServers.COMMAND.with(
                "--servers",
                String.join(",", urls.stream().map(SshServers::shorten).toList()),
                "--ssh",
                configuration.toString());
    }

    private static String shorten(URI url) {
        String text = url.toString().replaceFirst("^postgresql://", "");
        return text.replaceFirst("(:5432)?/postgres$", "");
    }

    /**
     * Returns the addresses of the servers. If a host's name is known only to ssh, the host reports its address.
     *
     * @throws ClusterException if a host reports none
     */
    List<PlainHosts.Server> places(NodeAccess access) throws InterruptedException {
        List<PlainHosts.Server> places = new ArrayList<>();
        for (URI url : urls) {
            String host = url.getHost();
            try {
                String address = InetAddress.getByName(host).getHostAddress();
                places.add(new PlainHosts.Server(name(url), url.toString(), address, null, null));
            } catch (UnknownHostException _) {
                String address = reported(host, access.shell(host));
                String reachable = url.toString().replaceFirst("(//|@)" + host, "$1" + address);
                places.add(new PlainHosts.Server(name(url), reachable, address, null, null));
            }
        }
        return places;
    }

    private static String reported(String host, Shell shell) throws InterruptedException {
        Shell.Result result = shell.run(ShellCommand.of("hostname", "-I"), DEADLINE);
        String address = result.out().strip().split(" ", -1)[0];
        if (!result.ok() || address.isEmpty()) {
            throw new ClusterException(SiteError.ADDRESSES_UNKNOWN.with(host, result.describe()));
        }
        return address;
    }

    /** Returns the command that reconciles servers with these URLs; empty if they are not on hosts that ssh could reach. */
    public static Optional<Suggestion> suggestion(List<URI> urls) {
        boolean separate = urls.stream().map(SshServers::address).distinct().count() == urls.size();
        return separate && urls.stream().map(URI::getHost).allMatch(SshServers::remote)
                ? Optional.of(Suggestion.of(
                        "muster reconcile --servers %s",
                        String.join(",", urls.stream().map(SshServers::shorten).toList())))
                : Optional.empty();
    }

    private static boolean remote(String host) {
        return SshAccess.isHost(host) && !host.equals("localhost") && !host.startsWith("127.");
    }
}
