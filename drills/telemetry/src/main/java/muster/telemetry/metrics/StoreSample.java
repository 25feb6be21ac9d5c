package muster.telemetry.metrics;

import java.util.List;
import muster.engine.member.StatusSample;
import org.jspecify.annotations.Nullable;

/**
 * The status of one store at one time.
 *
 * @param site the site's name, or the cluster's name if the site has several
 * @param store {@code etcd} or {@code postgres}
 * @param healthy true if every member answers, the store serves requests, and there are no problems
 * @param members the members
 */
public record StoreSample(String site, String store, boolean healthy, List<MemberSample> members) {

    public StoreSample {
        members = List.copyOf(members);
    }

    /**
     * The status that one member reported.
     *
     * @param member the member's name
     * @param role the role; a PostgreSQL primary is a leader and a standby is a follower; null if the member did not answer
     * @param term the raft term or the timeline; null if unknown
     * @param lag how far the member is behind the leader, in log entries for etcd and in bytes for PostgreSQL; null if unknown
     */
    public record MemberSample(
            String member,
            StatusSample.@Nullable Role role,
            @Nullable Long term,
            @Nullable Long lag) {}
}
