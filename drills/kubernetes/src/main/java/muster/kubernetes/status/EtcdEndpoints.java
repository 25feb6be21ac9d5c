package muster.kubernetes.status;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.error.CodedException;
import muster.engine.member.Member;
import muster.kubernetes.NodeAccess;

/**
 * Determines the address of each etcd member of a site: its own address if this machine can reach it, otherwise a
 * tunnel to its node's loopback interface. Reuses an address that worked.
 */
public final class EtcdEndpoints {

    private static final int CLIENT_PORT = 2379;
    private static final Duration DIRECT = Duration.ofMillis(700);

    private final NodeAccess access;
    private final Map<String, URI> routes = new HashMap<>();

    /**
     * Creates the lookup.
     *
     * @param access the access to the nodes
     */
    public EtcdEndpoints(NodeAccess access) {
        this.access = access;
    }

    /**
     * Returns the members that the nodes' annotations or the servers' files name. Each member has the name of its
     * node.
     *
     * @throws InterruptedException if this thread is interrupted
     */
    public List<Member> members(SiteSnapshot snapshot) throws InterruptedException {
        List<Member> members = new ArrayList<>();
        for (KnownNode node : snapshot.nodes()) {
            if (snapshot.member(node) != null) {
                members.add(new Member(node.name(), node.name(), route(node, mayTunnel(snapshot, node))));
            }
        }
        return members;
    }

    /** Returns whether a member is accessed through a tunnel. */
    public static boolean tunnelled(Member member) {
        return Objects.equals(member.client().getHost(), "127.0.0.1");
    }

    /**
     * If K3s on the server does not run or the server cannot be accessed, a tunnel would only hide why the member
     * does not respond.
     */
    private static boolean mayTunnel(SiteSnapshot snapshot, KnownNode node) {
        NodeSurvey survey = snapshot.surveys().get(node.name());
        return survey != null && survey.unit().equals("active");
    }

    private URI route(KnownNode node, boolean mayTunnel) throws InterruptedException {
        URI known = routes.get(node.name());
        if (known != null) {
            return known;
        }
        String address = Objects.requireNonNullElse(
                node.memberAddress(), Objects.requireNonNullElse(node.address(), node.name()));
        URI direct = uri(address, CLIENT_PORT);
        if (reachable(address, CLIENT_PORT)) {
            routes.put(node.name(), direct);
            return direct;
        }
        if (!mayTunnel) {
            return direct;
        }
        try {
            URI tunnel = uri("127.0.0.1", access.forward(node.name(), CLIENT_PORT));
            routes.put(node.name(), tunnel);
            return tunnel;
        } catch (CodedException e) {
            // Use the direct address. The member's row in the status will then show the error.
            return direct;
        }
    }

    /** Returns the URL of an etcd endpoint. */
    public static URI uri(String host, int port) {
        return URI.create("https://%s:%d".formatted(host.contains(":") ? "[" + host + "]" : host, port));
    }

    /** Returns whether this machine can connect to a port. */
    public static boolean reachable(String address, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), Math.toIntExact(DIRECT.toMillis()));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
