package muster.postgres.status;

import java.util.List;
import java.util.Optional;
import muster.engine.command.ForeignText;
import muster.postgres.wal.TimelineHistory;
import org.jspecify.annotations.Nullable;

/**
 * The status that one server reports. LSNs are in bytes.
 *
 * @param identity distinguishes the server from others
 * @param version the version, such as 15.18
 * @param monitors true if our role may see all statistics; otherwise the standbys and streams are missing
 * @param recovering true for a standby
 * @param readOnly true if {@code default_transaction_read_only} stops the usual writes
 * @param ancestry its current timeline and the earlier ones
 * @param written the LSN up to which a primary has written, or a standby has received
 * @param replayed the LSN up to which a standby has replayed, or a primary has flushed
 * @param replay how a standby obtains and replays WAL
 * @param commits how commits wait
 * @param clients the number of client sessions, without Muster's own
 * @param standbys what streams from this server: standbys, and other receivers of WAL
 * @param slots its replication slots
 * @param rewind the prerequisites of pg_rewind
 * @param limits what can stop its writes
 * @param subscriptions the slots from which it receives changes by logical replication
 * @param manager what manages it; null if nothing is known to
 */
record ServerFacts(
        ServerIdentity identity,
        String version,
        boolean monitors,
        boolean recovering,
        boolean readOnly,
        TimelineHistory ancestry,
        long written,
        long replayed,
        ReplayState replay,
        Commits commits,
        int clients,
        List<Standby> standbys,
        List<Slot> slots,
        RewindCheck rewind,
        ServerLimits limits,
        List<String> subscriptions,
        @Nullable ServerManager manager) {

    /** Replaces line breaks in the server's texts, so that each fits on one line. */
    ServerFacts {
        version = ForeignText.line(version);
        standbys = List.copyOf(standbys);
        slots = List.copyOf(slots);
        subscriptions = List.copyOf(subscriptions);
    }

    /**
     * How a server's commits wait for standbys.
     *
     * @param waiters the number of commits that wait for a synchronous standby
     * @param longestWaitSeconds the duration of the longest such wait; 0 if there is none
     * @param synchronousNames {@code synchronous_standby_names}
     * @param level the default of {@code synchronous_commit}, which a session can override
     * @param flushes {@code fsync}
     */
    record Commits(int waiters, double longestWaitSeconds, String synchronousNames, String level, boolean flushes) {

        /** Replaces line breaks in the names. */
        Commits {
            synchronousNames = ForeignText.line(synchronousNames);
        }

        SynchronousStandbys wanted() {
            return SynchronousStandbys.parse(synchronousNames);
        }

        /** True if commits also wait for another server. */
        boolean synchronous() {
            return !synchronousNames.isEmpty() && !level.equals("local") && !level.equals("off");
        }
    }

    /** What a receiver of WAL does with it. */
    enum Receiver {
        /** It replays the WAL, and can be promoted. */
        STANDBY,
        /** It receives decoded changes of some tables. */
        SUBSCRIBER,
        /** It only stores the WAL, as pg_receivewal does. */
        ARCHIVER
    }

    /**
     * A standby or another receiver of WAL, as its sender reports it.
     *
     * @param kind what it does with the WAL
     * @param name its {@code application_name}
     * @param address its IP address; empty if it connects through a socket
     * @param slot the replication slot that it uses; empty if none
     * @param syncState {@code async}, {@code potential}, {@code sync} or {@code quorum}
     * @param lagSeconds {@code replay_lag}: the time from flushing WAL on the sender until the standby reported its replay; null if the
     *     standby is idle and has replayed everything
     * @param wordSeconds the time since the standby's last report
     */
    record Standby(
            Receiver kind,
            String name,
            String address,
            String slot,
            String syncState,
            @Nullable Double lagSeconds,
            @Nullable Double wordSeconds) {

        /** Replaces line breaks in the names. */
        Standby {
            name = ForeignText.line(name);
            address = ForeignText.line(address);
            slot = ForeignText.line(slot);
        }
    }

    /**
     * A replication slot.
     *
     * @param name the slot's name
     * @param active true if a standby streams from the slot
     * @param walStatus {@code reserved}, {@code extended}, {@code unreserved} or {@code lost}; null if the slot reserves no WAL yet
     * @param retained the WAL in bytes that the server keeps for it
     * @param excessive true if this is more than the server would keep without the slot
     * @param logical true if it serves a subscriber or another decoder
     * @param bounded true if {@code max_slot_wal_keep_size} limits what it retains
     */
    record Slot(
            String name,
            boolean active,
            @Nullable String walStatus,
            long retained,
            boolean excessive,
            boolean logical,
            boolean bounded) {

        /** Replaces line breaks in the name. */
        Slot {
            name = ForeignText.line(name);
        }

        /** True if the WAL that a standby needs next is removed. */
        boolean lost() {
            return "lost".equals(walStatus);
        }
    }

    /** Returns a copy with details of the replay. */
    ServerFacts with(ReplayState details) {
        return new ServerFacts(
                identity,
                version,
                monitors,
                recovering,
                readOnly,
                ancestry,
                written,
                replayed,
                details,
                commits,
                clients,
                standbys,
                slots,
                rewind,
                limits,
                subscriptions,
                manager);
    }

    Optional<ServerManager> managedBy() {
        return Optional.ofNullable(manager);
    }

    int timeline() {
        return ancestry.timeline();
    }

    /** Returns the receivers that commits wait for. */
    List<Standby> waitedFor() {
        return standbys.stream()
                .filter(standby -> standby.syncState().equals("sync")
                        || standby.syncState().equals("quorum"))
                .toList();
    }
}
