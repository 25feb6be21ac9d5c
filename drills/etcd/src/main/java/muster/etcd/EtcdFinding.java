package muster.etcd;

import muster.engine.command.Advice;
import muster.engine.json.StoredNames;
import muster.engine.run.monitor.ClusterStatus;
import org.jspecify.annotations.Nullable;

/**
 * A problem of a cluster, or a remark about it.
 *
 * @param kind the kind
 * @param message one sentence with the names of the members
 * @param advice what changes it; null if there is no step to take now
 */
record EtcdFinding(Kind kind, String message, @Nullable Advice advice) {

    /** The kinds, the most severe first. Those after {@link #UNKNOWN_ADDRESS} leave a cluster healthy. */
    enum Kind {
        /** Too few voters are left for a majority. */
        NO_QUORUM("no quorum"),
        /** Members with one cluster id serve as two clusters, so that their data diverges. */
        TWO_CLUSTERS("TWO CLUSTERS WITH ONE ID"),
        /** No member serves a read, and it is not certain why. */
        NOT_SERVING("no read is served"),
        /** The alarm NOSPACE: no member accepts writes. */
        DATABASE_FULL("writes are refused: database full"),
        /** The alarm CORRUPT: a member's data is damaged. */
        CORRUPT("corrupt data"),
        /** Members have different revisions at the same raft index. */
        DIFFERENT_DATA("different data"),
        /** A member of another cluster answers at an address. */
        OTHER_CLUSTER("degraded"),
        MEMBER_DOWN("degraded"),
        /** A member answers, and knows no leader or another one. */
        NO_LEADER("degraded"),
        /** A member lacks too many entries to confirm new writes. */
        CATCHING_UP("degraded"),
        NEVER_STARTED("degraded"),
        /** An alarm or error that Muster does not know. */
        ERROR("degraded"),
        /** A member answers that the cluster has removed. */
        REMOVED("degraded"),
        /** A member's disk has no room for the next file of its log. */
        DISK_FULL("disk full"),
        /** A certificate has ended, or ends within a day. */
        CERTIFICATE_EXPIRY("certificate ends"),
        /** An address does not answer, and no member has it. */
        UNKNOWN_ADDRESS("serves"),
        /** A database has most of the size at which etcd refuses writes. */
        NEAR_QUOTA("near its quota"),
        DISK_LOW("little disk space"),
        FILE_DESCRIPTORS("many open files"),
        SLOW_DISK("slow disk"),
        /** A certificate ends within 30 days. */
        CERTIFICATE_NEAR_EXPIRY("certificate ends soon"),
        SAME_MEMBER(""),
        READS_DENIED(""),
        LEARNER("");

        private final String headline;

        Kind(String headline) {
            this.headline = headline;
        }

        /** Returns the cluster's state in a few words; empty for a remark that does not concern its future. */
        String headline() {
            return headline;
        }

        boolean harmful() {
            return compareTo(UNKNOWN_ADDRESS) <= 0;
        }

        /** Returns whether its cure can bring back a majority. */
        boolean concernsQuorum() {
            return switch (this) {
                case TWO_CLUSTERS, OTHER_CLUSTER, MEMBER_DOWN, NO_LEADER, CATCHING_UP, NEVER_STARTED -> true;
                default -> false;
            };
        }

        /** Returns whether its step is safe beside any other. Of the rest, one is taken at a time: two removals can cost the quorum. */
        boolean independent() {
            return switch (this) {
                case DISK_FULL, DISK_LOW, FILE_DESCRIPTORS, SLOW_DISK, CERTIFICATE_EXPIRY, CERTIFICATE_NEAR_EXPIRY ->
                    true;
                default -> false;
            };
        }
    }

    ClusterStatus.Finding reported() {
        return new ClusterStatus.Finding(
                StoredNames.kebab(kind.name()),
                kind.harmful(),
                message,
                advice == null ? null : advice.next().text());
    }
}
