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
        /** The cluster is healthy. */
        NOTE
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
        /** The primary has no connection left for ordinary roles. */
        NO_CONNECTION("NO CONNECTION LEFT"),
        /** Commits wait for a synchronous standby that is missing or does not confirm. */
        COMMITS_WAIT("COMMITS WAIT"),
        /** A standby has WAL that the primary does not have. It shows data of another branch, and cannot follow until it is rewound. */
        DIVERGED_STANDBY("DIVERGED STANDBY"),
        /** A server in recovery does not replicate from the primary. Its reads are increasingly stale, or show data of another branch. */
        ZOMBIE_STANDBY("ZOMBIE STANDBY"),
        /** A standby cannot follow again, because the WAL that it needs next is removed. */
        WAL_REMOVED("STANDBY LOST"),
        /** A server does not answer. */
        SERVER_DOWN("degraded"),
        /** A server runs, but does not accept connections. */
        NOT_READY("degraded"),
        /** A replication slot that a standby needs is missing, or has lost its WAL. */
        SLOT("degraded"),
        /** A replication slot that no standby uses retains WAL without limit. */
        WAL_RETAINED("degraded"),
        /** WAL that cannot be archived fills the disk. */
        NOT_ARCHIVED("degraded"),
        /** The transaction IDs will soon be used up. */
        WRAPAROUND("degraded"),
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
        NEAR_LIMIT("healthy, near a limit", Severity.NOTE),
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
