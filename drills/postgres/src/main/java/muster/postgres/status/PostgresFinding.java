package muster.postgres.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import muster.engine.command.Advice;
import org.jspecify.annotations.Nullable;

/**
 * A problem of the cluster, or a fact that explains its status.
 *
 * @param kind the kind of problem
 * @param message one sentence with the names of the servers
 * @param next the command or the instruction that changes this state; null if another finding has it, or if there is nothing to do
 * @param lastResort a destructive step that may follow the next one; null if there is none
 */
public record PostgresFinding(
        Kind kind,
        @JsonProperty("words") String message,
        @Nullable String next,
        Advice.@Nullable LastResort lastResort) {

    PostgresFinding(Kind kind, String message) {
        this(kind, message, null, null);
    }

    PostgresFinding(Kind kind, String message, Advice advice) {
        this(
                kind,
                advice.proof() == null ? message : message + "; " + advice.proof(),
                advice.next().text(),
                advice.lastResort());
    }

    /** What a finding means for the operator. */
    public enum Severity {
        /** The operator must act now. */
        PROBLEM,
        /** A part of the cluster could not be checked. */
        NOT_CHECKED,
        /** Writes work, and will stop or a copy be lost unless somebody acts in time. */
        WARNING,
        /** The cluster is healthy. */
        NOTE;

        boolean changesExit() {
            return this == PROBLEM || this == NOT_CHECKED;
        }
    }

    /** The kinds of problems, the most severe first. */
    public enum Kind {
        /** Two servers of one cluster accept writes. */
        SPLIT_BRAIN("SPLIT BRAIN"),
        /** Servers that were configured as one cluster have different system identifiers. */
        DIFFERENT_CLUSTERS("DIFFERENT CLUSTERS"),
        /** Servers answer, but none accepts writes. */
        NO_PRIMARY("NO PRIMARY"),
        /** The only primary refuses writes by a setting. */
        READ_ONLY("READ-ONLY"),
        /** The primary has used up its transaction IDs, or a sequence its values. */
        WRITES_REFUSED("WRITES REFUSED"),
        /** A volume of a server is full, or nearly so. */
        DISK_FULL("DISK FULL"),
        /** The primary has no connection left for ordinary roles. */
        NO_CONNECTION("NO CONNECTION LEFT"),
        /** Commits wait for a synchronous standby that is missing or does not confirm. */
        COMMITS_WAIT("COMMITS WAIT"),
        /** Writes wait for a lock. */
        WRITES_BLOCKED("WRITES BLOCKED"),
        /** A server has read damaged pages. */
        CHECKSUM_FAILURE("DAMAGED DATA"),
        /** A certificate has expired, or will within a day. */
        CERTIFICATE("CERTIFICATE ENDS"),
        /** A standby has WAL that the primary does not have. It shows data of another branch, and cannot follow until it is rewound. */
        DIVERGED_STANDBY("DIVERGED STANDBY"),
        /** A server in recovery does not replicate from the primary. Its reads are increasingly stale. */
        ZOMBIE_STANDBY("NOT REPLICATING"),
        /** A standby cannot follow again, because the WAL that it needs next is removed. */
        WAL_REMOVED("STANDBY LOST"),
        /** A subscription is disabled, fails, or cannot copy a table. */
        SUBSCRIPTION("SUBSCRIPTION STOPPED"),
        /** A server does not answer. */
        SERVER_DOWN("degraded"),
        /** A server runs, but does not accept connections. */
        NOT_READY("degraded"),
        /** A replication slot that a standby needs is missing, or has lost its WAL. */
        SLOT("degraded"),
        /** A replication slot that is not in use retains WAL, or one in use is about to lose it. */
        WAL_RETAINED("degraded"),
        /** WAL that cannot be archived fills the disk. */
        NOT_ARCHIVED("degraded"),
        /** The transaction IDs or multixact IDs will soon be used up. */
        WRAPAROUND("degraded"),
        /** A sequence has only a few values left. */
        SEQUENCE_ENDS("degraded"),
        /** A standby receives WAL, but its replay is paused. */
        REPLAY_PAUSED("degraded"),
        /** A standby receives WAL, but does not replay it. */
        REPLAY_STALLED("degraded"),
        /** A server rejected the role, so that its own status is unknown. */
        LOGIN_REFUSED("healthy, but not all checked", Severity.NOT_CHECKED),
        /** An address leads to a connection pooler. */
        POOLER("healthy, but not all checked", Severity.NOT_CHECKED),
        /** The primary is not among the queried servers, or not all streams are visible. */
        NOT_ASKED("healthy, but not all checked", Severity.NOT_CHECKED),
        /** Something grows towards a limit at which writes stop. */
        NEAR_LIMIT("healthy, near a limit", Severity.WARNING),
        /** A certificate expires within 30 days. */
        CERTIFICATE_ENDS("healthy, with a warning", Severity.WARNING),
        /** A standby or a consumer of a slot is connected, but far behind. */
        FAR_BEHIND("healthy, with a warning", Severity.WARNING),
        /** A transaction stays open, or makes others wait. */
        OLD_TRANSACTION("healthy, with a warning", Severity.WARNING),
        /** A published table refuses UPDATE and DELETE. */
        NO_REPLICA_IDENTITY("healthy, with a warning", Severity.WARNING),
        /** A configuration file has an error, with which the server may not start again. */
        INVALID_SETTINGS("healthy, with a warning", Severity.WARNING),
        /** {@code pg_rewind} would refuse to run, now or after the next failover. */
        NO_REWIND("healthy, cannot rewind", Severity.NOTE),
        /** A standby replays WAL later on purpose. */
        REPLAY_DELAYED("healthy", Severity.NOTE),
        /** A manager such as Patroni controls the servers. */
        MANAGED("healthy", Severity.NOTE),
        /** A server of another cluster receives changes by logical replication. */
        SUBSCRIBER("healthy", Severity.NOTE),
        /** Several addresses lead to one server. */
        SAME_SERVER("healthy", Severity.NOTE),
        /** A standby runs, but serves no reads. */
        NOT_READABLE("healthy", Severity.NOTE);

        private final String headline;
        private final Severity severity;

        Kind(String headline) {
            this(headline, Severity.PROBLEM);
        }

        Kind(String headline, Severity severity) {
            this.headline = headline;
            this.severity = severity;
        }

        /** Returns the cluster's state in a few words. */
        public String headline() {
            return headline;
        }

        /** Returns what the finding means for the operator. */
        public Severity severity() {
            return severity;
        }
    }
}
