package muster.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import org.jspecify.annotations.Nullable;

/**
 * The specification of a lab. It contains at least one store.
 *
 * @param etcd the number of etcd members: 0, 3 or 5
 * @param profile the timers of the etcd members
 * @param postgres the number of PostgreSQL servers: 0, 2 or 3
 * @param disk the size of the separate file system for each member's data; null if the data is stored in the lab's
 *     folder
 * @param clocks true if each PostgreSQL server has its own clock that can be set
 * @param nodes the number of machines for the user's own program, 1 to 25; null if there are none
 */
public record LabSpec(
        int etcd,
        TimerProfile profile,
        int postgres,
        @Nullable DiskLimit disk,
        boolean clocks,
        @Nullable Integer nodes) {

    /** The most nodes for a program. */
    public static final int MOST_NODES = 25;

    /** Three etcd members with etcd's default timers. */
    public static final LabSpec USUAL = new LabSpec(3, TimerProfile.STOCK, 0);

    /** A PostgreSQL primary and a standby, without etcd. */
    public static final LabSpec PAIR = new LabSpec(0, TimerProfile.STOCK, 2);

    /**
     * Checks the numbers.
     *
     * @throws UserException if a number is not supported, or if both are 0
     */
    public LabSpec {
        if (etcd != 0 && etcd != 3 && etcd != 5) {
            throw UserException.usage(LabError.INVALID_ETCD_COUNT.with(etcd), "muster lab up --etcd 3");
        }
        if (postgres != 0 && postgres != 2 && postgres != 3) {
            throw UserException.usage(LabError.INVALID_POSTGRES_COUNT.with(postgres), "muster lab up --postgres 2");
        }
        if (nodes != null && (nodes < 1 || nodes > MOST_NODES)) {
            throw UserException.usage(
                    LabError.INVALID_NODE_COUNT.with(nodes, MOST_NODES), "give a number such as --nodes 5");
        }
        if (etcd == 0 && postgres == 0 && nodes == null) {
            throw UserException.usage(LabError.NO_STORE_REQUESTED.with(), "muster lab up --etcd 0 --postgres 2");
        }
    }

    /** Creates a specification without nodes for a program. */
    public LabSpec(int etcd, TimerProfile profile, int postgres, @Nullable DiskLimit disk, boolean clocks) {
        this(etcd, profile, postgres, disk, clocks, null);
    }

    /** Returns the specification of a lab that has only nodes for a program. */
    public static LabSpec ofNodes(int nodes) {
        return new LabSpec(0, TimerProfile.STOCK, 0, null, false, nodes);
    }

    /** Returns the smallest lab with a service. */
    public static LabSpec of(LabService service) {
        return switch (service) {
            case ETCD -> USUAL;
            case POSTGRES -> PAIR;
            case NODES -> ofNodes(5);
        };
    }

    /** Creates a specification without separate file systems and clocks. */
    public LabSpec(int etcd, TimerProfile profile, int postgres) {
        this(etcd, profile, postgres, null, false);
    }

    /** Returns a copy with a separate file system for the data of each member and server. */
    public LabSpec with(DiskLimit limit) {
        return new LabSpec(etcd, profile, postgres, limit, clocks, nodes);
    }

    /** Returns a copy in which each PostgreSQL server has its own clock. */
    public LabSpec withClocks() {
        return new LabSpec(etcd, profile, postgres, disk, true, nodes);
    }

    /**
     * Returns whether a lab with this specification satisfies a request. Separate file systems or clocks that were
     * not requested do not matter.
     */
    boolean serves(LabSpec asked) {
        return equals(new LabSpec(
                asked.etcd,
                asked.profile,
                asked.postgres,
                asked.disk == null ? disk : asked.disk,
                asked.clocks || clocks,
                asked.nodes));
    }

    /** Returns a description such as "3 etcd members, stock timers, 2 PostgreSQL servers". */
    public String describe() {
        List<String> parts = new ArrayList<>();
        if (etcd > 0) {
            parts.add("%d etcd members, %s timers".formatted(etcd, profile.id()));
        }
        if (postgres > 0) {
            parts.add("%d PostgreSQL servers".formatted(postgres));
        }
        if (nodes != null) {
            parts.add("%d %s".formatted(nodes, nodes == 1 ? "node" : "nodes"));
        }
        if (disk != null) {
            parts.add("%d MiB of disk each".formatted(disk.mebibytes()));
        }
        if (clocks) {
            parts.add("adjustable clocks");
        }
        return String.join(", ", parts);
    }

    /** Returns the command that starts a lab with this specification. */
    public ShellCommand command() {
        ShellCommand command = ShellCommand.of("muster", "lab", "up", "--etcd", String.valueOf(etcd));
        if (etcd > 0) {
            command = command.with("--timers", profile.id());
        }
        if (postgres > 0) {
            command = command.with("--postgres", String.valueOf(postgres));
        }
        if (nodes != null) {
            command = command.with("--nodes", String.valueOf(nodes));
        }
        if (disk != null) {
            command = command.with("--disk-limit", disk.id());
        }
        return clocks ? command.with("--clocks") : command;
    }

    /** Returns a copy with a PostgreSQL primary and a standby. */
    LabSpec withPostgres() {
        return new LabSpec(etcd, profile, 2, disk, clocks, nodes);
    }

    /** Returns whether the lab has members for a store, by its name in a drill file. */
    public boolean has(String store) {
        return LabService.of(store).filter(this::has).isPresent();
    }

    /** Returns whether the lab has members of a service. */
    public boolean has(LabService service) {
        return !names(service).isEmpty();
    }

    /** Returns the names of the etcd members. */
    List<String> members() {
        return names(LabService.ETCD);
    }

    /** Returns the names of the PostgreSQL servers. */
    List<String> servers() {
        return names(LabService.POSTGRES);
    }

    /** Returns the names of the members of one service. */
    List<String> names(LabService service) {
        return service.names(
                switch (service) {
                    case ETCD -> etcd;
                    case POSTGRES -> postgres;
                    case NODES -> nodes == null ? 0 : nodes;
                });
    }

    /** Returns the names of the members of all services. */
    List<String> names() {
        return Stream.of(LabService.values())
                .flatMap(service -> names(service).stream())
                .toList();
    }
}
