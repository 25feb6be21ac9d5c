package muster.kubernetes.status;

import java.util.Objects;
import muster.kubernetes.MachineIdentity;
import muster.kubernetes.ObjectField;
import muster.kubernetes.settings.ServerLayout;
import org.jspecify.annotations.Nullable;

/**
 * The stored properties of a node. They are used to access it while no API server responds.
 *
 * @param name its name in Kubernetes and in the ssh configuration
 * @param address its cluster-internal IP address; null if it had none
 * @param server true if it runs the control plane or etcd
 * @param member the name of its etcd member; null if it has none
 * @param memberAddress the address of its etcd member; null if it has none
 * @param machine the machine that the API last reported for it; null in a file from an earlier version
 * @param layout the paths and ports of a server; null if they were never read
 */
public record KnownNode(
        String name,
        @Nullable String address,
        boolean server,
        @Nullable String member,
        @Nullable String memberAddress,
        @Nullable MachineIdentity machine,
        @Nullable ServerLayout layout) {

    /**
     * Validates the addresses, because earlier versions stored the API's values unchecked.
     *
     * @throws IllegalArgumentException if an address is not an IP address
     */
    public KnownNode {
        if ((address != null && !ObjectField.isAddress(address))
                || (memberAddress != null && !ObjectField.isAddress(memberAddress))) {
            throw new IllegalArgumentException(
                    "node %s: \"%s\" or \"%s\" is not an IP address".formatted(name, address, memberAddress));
        }
        // Earlier versions stored a node that has only the role etcd as an agent.
        server = server || member != null;
    }

    /** Creates a node whose settings are not known. */
    public KnownNode(
            String name,
            @Nullable String address,
            boolean server,
            @Nullable String member,
            @Nullable String memberAddress,
            @Nullable MachineIdentity machine) {
        this(name, address, server, member, memberAddress, machine, null);
    }

    /** Returns the paths and ports that were last read; K3s's defaults if none were. */
    public ServerLayout lastLayout() {
        return Objects.requireNonNullElse(layout, ServerLayout.USUAL);
    }

    /** Returns a copy with these paths and ports. */
    KnownNode with(@Nullable ServerLayout read) {
        return new KnownNode(name, address, server, member, memberAddress, machine, read);
    }

    /** Returns the machine that the API last reported; {@link MachineIdentity#UNKNOWN} if none was stored. */
    public MachineIdentity lastMachine() {
        return Objects.requireNonNullElse(machine, MachineIdentity.UNKNOWN);
    }
}
