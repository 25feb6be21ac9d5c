package muster.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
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
 */
public record LabSpec(
        int etcd,
        TimerProfile profile,
        int postgres,
        @Nullable DiskLimit disk,
        boolean clocks) {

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
        if (etcd == 0 && postgres == 0) {
            throw UserException.usage(LabError.NO_STORE_REQUESTED.with(), "muster lab up --etcd 0 --postgres 2");
        }
    }

    /** Creates a specification without separate file systems and clocks. */
    public LabSpec(int etcd, TimerProfile profile, int postgres) {
        this(etcd, profile, postgres, null, false);
    }

    /** Returns a copy with a separate file system for the data of each member and server. */
    public LabSpec with(DiskLimit limit) {
        return new LabSpec(etcd, profile, postgres, limit, clocks);
    }

    /** Returns a copy in which each PostgreSQL server has its own clock. */
    public LabSpec withClocks() {
        return new LabSpec(etcd, profile, postgres, disk, true);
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
                asked.clocks || clocks));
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
        if (disk != null) {
            command = command.with("--disk-limit", disk.id());
        }
        return clocks ? command.with("--clocks") : command;
    }

    /** Returns a copy with a PostgreSQL primary and a standby. */
    LabSpec withPostgres() {
        return new LabSpec(etcd, profile, 2, disk, clocks);
    }

    /** Returns whether the lab has servers of a store: {@code etcd} or {@code postgres}. */
    public boolean has(String store) {
        return LabSite.STORES.contains(store) && !(store.equals(LabSite.POSTGRES) ? servers() : members()).isEmpty();
    }

    /** Returns the names of the etcd members. */
    List<String> members() {
        return IntStream.rangeClosed(1, etcd).mapToObj(number -> "m" + number).toList();
    }

    /** Returns the names of the PostgreSQL servers. */
    List<String> servers() {
        return IntStream.rangeClosed(1, postgres)
                .mapToObj(number -> "p" + number)
                .toList();
    }

    /** Returns the names of the etcd members and of the PostgreSQL servers. */
    List<String> names() {
        return Stream.concat(members().stream(), servers().stream()).toList();
    }
}
