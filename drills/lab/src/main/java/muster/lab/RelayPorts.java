package muster.lab;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import muster.engine.error.UserException;

/**
 * Chooses the loopback ports for a lab's PostgreSQL servers. Uses fixed default ports if all of them are free, so
 * that users can remember them, and otherwise any free ports. The default port of {@code p1} is 25431.
 */
final class RelayPorts {

    private static final int BEFORE_FIRST = 25_430;

    private RelayPorts() {}

    /** Returns the port of each server, by name. */
    static Map<String, Integer> pick(List<String> servers) {
        List<Integer> ports;
        try {
            ports = bind(servers.stream().map(RelayPorts::defaultPort).toList());
        } catch (IOException e) {
            ports = any(servers.size());
        }
        Map<String, Integer> picked = new TreeMap<>();
        for (int i = 0; i < ports.size(); i++) {
            picked.put(servers.get(i), ports.get(i));
        }
        return picked;
    }

    private static int defaultPort(String server) {
        return BEFORE_FIRST + Integer.parseInt(server.substring(1));
    }

    /**
     * Returns ports that are free now. If another process takes one before the relay opens it, the relay reports an
     * error.
     */
    private static List<Integer> any(int count) {
        try {
            return bind(Collections.nCopies(count, 0));
        } catch (IOException e) {
            throw new UserException(LabError.NO_FREE_PORT.with(e), "ss -ltn shows what listens", e);
        }
    }

    private static List<Integer> bind(List<Integer> wanted) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            List<Integer> bound = new ArrayList<>();
            for (int port : wanted) {
                ServerSocket socket = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"));
                sockets.add(socket);
                bound.add(socket.getLocalPort());
            }
            return bound;
        } finally {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }
}
