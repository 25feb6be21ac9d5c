package muster.lab;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;

/**
 * Connects a process inside the lab with this machine's network. The lab's client has its own network namespace.
 * Without this class, a Prometheus server on the machine could not scrape a drill, and a drill could not reach a
 * Pushgateway.
 */
public final class MachineNetwork {

    /** The port of the lab's proxy inside the lab; must match first-process.sh. */
    private static final String PROXY_PORT = "3128";

    private final Path relays;

    /**
     * Creates the connection.
     *
     * @param lab the lab that this process runs in
     */
    public MachineNetwork(Lab lab) {
        relays = lab.folder().relays();
    }

    /**
     * Configures the system's proxy, so that HTTP clients of this process reach the machine's network, including
     * its loopback interface.
     */
    public static void useProxy() {
        for (String scheme : List.of("http", "https")) {
            System.setProperty(scheme + ".proxyHost", "127.0.0.1");
            System.setProperty(scheme + ".proxyPort", PROXY_PORT);
        }
        System.setProperty("http.nonProxyHosts", "");
    }

    /** Returns the address of the lab's proxy inside the lab. */
    public static InetSocketAddress proxy() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(PROXY_PORT));
    }

    /**
     * Forwards connections from an address of the machine to a port of this process, until the result is closed.
     *
     * @param address the address on the machine
     * @param port the port at which this process listens on the loopback interface of the lab's client
     * @throws IOException if the address cannot be used
     * @throws InterruptedException if this thread is interrupted
     */
    public PublishedPort publish(InetSocketAddress address, int port) throws IOException, InterruptedException {
        return PublishedPort.open(relays.toRealPath(), address, port);
    }
}
