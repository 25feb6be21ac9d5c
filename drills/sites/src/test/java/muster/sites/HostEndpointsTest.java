package muster.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import muster.engine.cluster.Shell;
import muster.engine.error.ClusterException;
import muster.engine.error.FakeError;
import muster.kubernetes.MachineIdentity;
import muster.kubernetes.NodeAccess;
import muster.sites.registry.PlainHosts;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Connections to the etcd members of simulated hosts. */
final class HostEndpointsTest {

    /** A port on which nothing listens. */
    private static final int DISCARD = 9;

    private final List<String> dug = new ArrayList<>();

    private final NodeAccess access = new NodeAccess() {

        @Override
        public Shell shell(String node) {
            return (script, deadline) -> switch (node) {
                case "inside" -> new Shell.Result(0, "127.0.0.1\n", "");
                case "down" -> new Shell.Result(0, "", "");
                default -> throw new ClusterException(FakeError.FAILED.with("%s is gone".formatted(node)));
            };
        }

        @Override
        public int forward(String node, String host, int port) {
            dug.add("%s %s:%d".formatted(node, host, port));
            return 40000;
        }

        @Override
        public MachineIdentity machine(String node) {
            return MachineIdentity.UNKNOWN;
        }

        @Override
        public boolean throughApi() {
            return false;
        }

        @Override
        public String id() {
            return "ssh";
        }

        @Override
        public void close() {}
    };

    private static PlainHosts.Server server(String node, int port, @Nullable String inner) {
        return new PlainHosts.Server(node, "https://127.0.0.1:%d".formatted(port), "127.0.0.1", inner, null);
    }

    @Test
    void reachableServer_needsNoTunnel() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<PlainHosts.Server> servers = List.of(server("inside", socket.getLocalPort(), null));
            assertThat(new HostEndpoints(access).found(servers)).isEqualTo(servers);
        }
    }

    @Test
    void stoppedServer_isAssumedOnLoopbackLikeTheOthers() throws Exception {
        List<PlainHosts.Server> found = new HostEndpoints(access)
                .found(List.of(
                        server("down", DISCARD, null), server("inside", DISCARD, null), server("gone", DISCARD, null)));
        assertThat(found).extracting(PlainHosts.Server::inner).containsOnly("127.0.0.1");
        assertThat(new HostEndpoints(access).found(List.of(server("down", DISCARD, null))))
                .extracting(PlainHosts.Server::inner)
                .containsOnlyNulls();
        assertThat(new HostEndpoints(null).found(List.of(server("inside", DISCARD, null))))
                .extracting(PlainHosts.Server::inner)
                .containsOnlyNulls();
    }

    @Test
    void tunnel_isOpenedOnceAndOnlyToRunningServers() throws Exception {
        HostEndpoints ways = new HostEndpoints(access);
        List<PlainHosts.Server> servers = List.of(server("inside", DISCARD, "127.0.0.1"));
        URI direct = URI.create("https://127.0.0.1:9");
        assertThat(ways.members(servers, server -> false).getFirst().client()).isEqualTo(direct);
        assertThat(dug).isEmpty();
        for (int look = 0; look < 2; look++) {
            assertThat(ways.members(servers, server -> true).getFirst().client())
                    .isEqualTo(URI.create("https://127.0.0.1:40000"));
        }
        assertThat(dug).containsExactly("inside 127.0.0.1:9");
    }
}
