package muster.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.fault.FaultSupport;
import muster.engine.member.StoreKind;

/** What runs on the machines of a lab. Each service has its own names and addresses for its members. */
public enum LabService {
    ETCD(
            "m",
            1,
            0,
            "etcd",
            FaultSupport.of("etcd in the lab", StoreKind.Service.ETCD, "lose-data", "quota-full", "disk-full")),
    POSTGRES(
            "p",
            1,
            20,
            "PostgreSQL",
            FaultSupport.of(
                    "PostgreSQL in the lab",
                    StoreKind.Service.POSTGRES,
                    "lose-data",
                    "disk-full",
                    "settings",
                    "clock-jump",
                    "second-primary",
                    "archive",
                    "lose-disk")),

    /** Empty machines, on which each drill starts the user's program. Programs compute with their names, which start at n0. */
    NODES("n", 0, 110, "nodes for a program", FaultSupport.of("a program in the lab", StoreKind.Service.NODES));

    private static final int MOST_MEMBERS = 25;

    private final String prefix;
    private final int firstNumber;
    private final int addressOffset;
    private final String title;

    @SuppressWarnings("ImmutableEnumChecker") // Its list and its map are immutable.
    private final FaultSupport faults;

    LabService(String prefix, int firstNumber, int addressOffset, String title, FaultSupport faults) {
        this.prefix = prefix;
        this.firstNumber = firstNumber;
        this.addressOffset = addressOffset;
        this.title = title;
        this.faults = faults;
    }

    /** Returns the service for the store of a drill; empty if no lab has that store. */
    public static Optional<LabService> of(String store) {
        return switch (StoreKind.of(store).service()) {
            case ETCD -> Optional.of(ETCD);
            case POSTGRES -> Optional.of(POSTGRES);
            case NODES -> Optional.of(NODES);
            case NONE -> Optional.empty();
        };
    }

    /**
     * Returns the service whose members include this name.
     *
     * @throws IllegalArgumentException if no lab has such a member
     */
    public static LabService ofMember(String name) {
        for (LabService service : values()) {
            if (service.names(MOST_MEMBERS).contains(name)) {
                return service;
            }
        }
        throw new IllegalArgumentException("no lab has a member " + name);
    }

    /** The faults that its members support. */
    public FaultSupport faults() {
        return faults;
    }

    /** Its name in a sentence, such as "PostgreSQL". */
    public String title() {
        return title;
    }

    /** Returns the names of this many members. */
    List<String> names(int count) {
        List<String> names = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            names.add(prefix + (firstNumber + index));
        }
        return List.copyOf(names);
    }

    /** Returns the last byte of a member's IP address. */
    int host(String member) {
        return addressOffset + number(member);
    }

    /** Returns the name of a member's machine. */
    String machine(String member) {
        return switch (this) {
            case ETCD -> "n" + number(member);
            case POSTGRES -> member;
            case NODES -> "node" + number(member);
        };
    }

    private int number(String member) {
        return Integer.parseInt(member.substring(prefix.length()));
    }
}
