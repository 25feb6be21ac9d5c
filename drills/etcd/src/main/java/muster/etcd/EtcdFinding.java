package muster.etcd;

import muster.engine.command.Suggestion;
import muster.engine.json.StoredNames;
import muster.engine.run.ClusterStatus;
import org.jspecify.annotations.Nullable;

/**
 * A problem of a cluster, or a remark about it.
 *
 * @param kind the kind
 * @param message one sentence with the names of the members
 * @param next the step that changes it; null if there is none to take now
 */
record EtcdFinding(Kind kind, String message, @Nullable Suggestion next) {

    /** The kinds, the most severe first. */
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
        /** An address does not answer, and no member has it. */
        UNKNOWN_ADDRESS("serves"),
        /** A database has most of the size at which etcd refuses writes. */
        NEAR_QUOTA(""),
        SAME_MEMBER(""),
        READS_DENIED(""),
        LEARNER("");

        private final String headline;

        Kind(String headline) {
            this.headline = headline;
        }

        /** Returns the cluster's state in a few words; empty for a remark about a healthy cluster. */
        String headline() {
            return headline;
        }

        boolean harmful() {
            return !headline.isEmpty();
        }
    }

    ClusterStatus.Finding reported() {
        return new ClusterStatus.Finding(StoredNames.kebab(kind.name()), kind.harmful(), message);
    }
}
