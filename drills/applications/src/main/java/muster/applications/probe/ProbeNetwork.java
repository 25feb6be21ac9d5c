package muster.applications.probe;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * How probes reach their addresses.
 *
 * @param relay inside the lab, its proxy to this machine's network; else null
 */
public record ProbeNetwork(@Nullable InetSocketAddress relay) {

    public static final ProbeNetwork DIRECT = new ProbeNetwork(null);
    private static final int LARGEST_DATAGRAM = 4_096;

    /** Opens a new TCP connection, which the server itself has accepted. */
    Socket connect(ProbeAddress address, int millis) throws IOException {
        return open("tcp", address, millis);
    }

    /** Sends one datagram, and returns the response. */
    byte[] exchange(ProbeAddress address, byte[] request, int millis) throws IOException {
        byte[] response = new byte[LARGEST_DATAGRAM];
        if (relayed(address)) {
            try (Socket socket = open("udp", address, millis)) {
                socket.getOutputStream().write(request);
                return Arrays.copyOf(
                        response, Math.max(0, socket.getInputStream().read(response)));
            }
        }
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()));
            socket.setSoTimeout(millis);
            socket.send(new DatagramPacket(request, request.length));
            DatagramPacket packet = new DatagramPacket(response, response.length);
            socket.receive(packet);
            return Arrays.copyOf(response, packet.getLength());
        }
    }

    private Socket open(String protocol, ProbeAddress address, int millis) throws IOException {
        boolean relayed = relayed(address);
        Socket socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.setSoTimeout(millis);
            socket.setTcpNoDelay(true);
            socket.connect(relayed ? relay : new InetSocketAddress(address.host(), address.port()), millis);
            if (relayed) {
                socket.getOutputStream()
                        .write("DIAL %s/%s/%d\n"
                                .formatted(protocol, address.host(), address.port())
                                .getBytes(StandardCharsets.US_ASCII));
                String answer = HttpProbe.line(socket.getInputStream());
                if (!answer.equals("connected")) {
                    throw new SocketException(
                            answer.substring(answer.lastIndexOf(':') + 1).strip());
                }
            }
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** The lab's own members are in the /24 of one of this process's interfaces. */
    private boolean relayed(ProbeAddress address) throws SocketException {
        return relay != null
                && NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        .filter(own -> !own.isLoopbackAddress())
                        .noneMatch(own ->
                                address.host().startsWith(own.getHostAddress().replaceFirst("\\d+$", "")));
    }
}
