package muster.lab.k3s;

import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import muster.engine.error.UserException;
import muster.lab.LabError;

/**
 * The network of one cluster: 256 addresses from the range that RFC 2544 reserves for tests of network devices.
 *
 * @param third the third octet of its addresses
 * @param tag distinguishes the cluster from others on this machine
 */
record Subnet(int third, String tag) {

    private static final int FIRST = 210;
    private static final int LAST = 249;

    /**
     * Returns the first subnet in which this machine has no address.
     *
     * @param folder the cluster's folder
     */
    static Subnet pick(Path folder) {
        List<String> taken = addresses();
        String tag = UUID.nameUUIDFromBytes(folder.toString().getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, 4);
        return IntStream.rangeClosed(FIRST, LAST)
                .mapToObj(third -> new Subnet(third, tag))
                .filter(subnet -> taken.stream().noneMatch(address -> address.startsWith(subnet.prefix() + ".")))
                .findFirst()
                .orElseThrow(() -> new UserException(
                        LabError.NO_FREE_NETWORK.with(FIRST, LAST),
                        "stop another cluster on this machine: ip -brief address"));
    }

    /** Returns the common prefix of its addresses. */
    String prefix() {
        return "198.18." + third;
    }

    /** Returns the name of the machine's network interface to this subnet. */
    String link() {
        return "mk3s%d-%s".formatted(third, tag);
    }

    /** Returns an address that is not in use. */
    String unusedAddress() {
        return prefix() + ".254";
    }

    List<K3sServer> servers(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> new K3sServer("n" + number, "%s.%d".formatted(prefix(), 10 + number)))
                .toList();
    }

    private static List<String> addresses() {
        try {
            List<String> found = new ArrayList<>();
            NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .map(InetAddress::getHostAddress)
                    .forEach(found::add);
            return found;
        } catch (SocketException e) {
            throw new UncheckedIOException("the machine's addresses cannot be listed", e);
        }
    }
}
