package muster.sites;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import muster.engine.error.CodedException;
import muster.engine.member.Member;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.hosts.HostLocalAddress;
import muster.sites.registry.PlainHosts;
import org.jspecify.annotations.Nullable;

/**
 * Finds the addresses at which Muster reaches the servers of plain hosts. This is a server's URL, or an SSH tunnel if the member can
 * be reached only from its own host.
 */
public final class HostEndpoints {

    private static final String LOOPBACK = "127.0.0.1";
    private static final Duration DIRECT = Duration.ofMillis(700);

    private final @Nullable NodeAccess access;
    private final Map<String, URI> tunnels = new HashMap<>();

    /** @param access the SSH access to the hosts; null if there is none */
    public HostEndpoints(@Nullable NodeAccess access) {
        this.access = access;
    }

    /**
     * Adds the host-local address to each server that this machine cannot reach. If a server does not run, it is assumed to listen on the
     * loopback interface if another one does.
     */
    public List<PlainHosts.Server> found(List<PlainHosts.Server> servers) throws InterruptedException {
        Map<PlainHosts.Server, String> inner = new HashMap<>();
        List<PlainHosts.Server> silent = new ArrayList<>();
        for (PlainHosts.Server server : servers) {
            if (access == null || reachable(server.address(), server.port())) {
                continue;
            }
            inner(access, server).ifPresentOrElse(address -> inner.put(server, address), () -> silent.add(server));
        }
        if (inner.containsValue(LOOPBACK)) {
            silent.forEach(server -> inner.put(server, LOOPBACK));
        }
        return servers.stream()
                .map(server -> server.reachedAt(inner.get(server)))
                .toList();
    }

    /**
     * Converts servers to members at their reachable addresses.
     *
     * @param servers the servers
     * @param mayTunnel false for servers whose member does not run, because a tunnel would hide the refused connection
     */
    public List<Member> members(List<PlainHosts.Server> servers, Predicate<PlainHosts.Server> mayTunnel)
            throws InterruptedException {
        List<Member> members = new ArrayList<>();
        for (PlainHosts.Server server : servers) {
            URI route = mayTunnel.test(server) ? route(server) : URI.create(server.url());
            members.add(new Member(server.node(), server.node(), route));
        }
        return members;
    }

    private URI route(PlainHosts.Server server) throws InterruptedException {
        URI direct = URI.create(server.url());
        String inner = server.inner();
        NodeAccess open = access;
        if (inner == null || open == null) {
            return direct;
        }
        URI known = tunnels.get(server.node());
        if (known != null) {
            return known;
        }
        try {
            int port = open.forward(server.node(), inner, server.port());
            URI tunnel = new URI(
                    direct.getScheme(),
                    direct.getUserInfo(),
                    LOOPBACK,
                    port,
                    direct.getPath(),
                    direct.getQuery(),
                    null);
            tunnels.put(server.node(), tunnel);
            return tunnel;
        } catch (CodedException e) {
            // Use the direct address. The check of the host's systemd unit reports the failed login.
            return direct;
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("no address: " + direct, e);
        }
    }

    private static Optional<String> inner(NodeAccess access, PlainHosts.Server server) throws InterruptedException {
        try {
            return HostLocalAddress.of(access.shell(server.node()), server.address(), server.port());
        } catch (CodedException e) {
            // The check of the host's systemd unit reports the failed login.
            return Optional.empty();
        }
    }

    private static boolean reachable(String address, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), Math.toIntExact(DIRECT.toMillis()));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
