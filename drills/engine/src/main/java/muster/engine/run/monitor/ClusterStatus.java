package muster.engine.run.monitor;

import java.util.List;
import java.util.stream.Stream;
import muster.engine.command.Advice;
import muster.engine.member.Quorum;
import muster.engine.member.Timers;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster with elections, with each member asked directly. It reports the members' view of the leader and the result of real
 * reads separately: members may agree on a leader but serve nothing, and a leader may serve while a member disagrees.
 *
 * @param site the site's name
 * @param store the store's name
 * @param version the versions of the servers
 * @param timers the timers in force; null if unknown
 * @param quorum the number of voters, and of those that certainly count towards a majority
 * @param votersKnown false if no member returned the member list; {@code quorum} then counts only the addresses that were asked
 * @param summary a summary of the state: "healthy, tolerates 1 more". It begins with "healthy" if and only if {@link #exit} is 0
 * @param leader the leader's name; null if there is none
 * @param members one row per member: those that were asked first, then other members of the cluster
 * @param raft a description of the leader
 * @param served whether a majority serves reads
 * @param serving true if a majority serves reads
 * @param localReads what members serve from local state while a majority does not serve; empty otherwise
 * @param findings the problems and remarks, the most severe first
 * @param notChecked what could not be checked, and why; includes {@code notExamined}
 * @param notExamined what this kind of look does not see, such as "free space"; it does not change the exit code
 * @param next the steps to take; empty if there is nothing to do
 * @param lastResorts the destructive steps that may follow them, each with its condition and its cost
 */
public record ClusterStatus(
        String site,
        String store,
        String version,
        @Nullable Timers timers,
        Quorum quorum,
        boolean votersKnown,
        String summary,
        @Nullable String leader,
        List<Row> members,
        String raft,
        String served,
        boolean serving,
        List<String> localReads,
        List<Finding> findings,
        List<String> notChecked,
        List<String> notExamined,
        List<String> next,
        List<Advice.LastResort> lastResorts) {

    public ClusterStatus {
        members = List.copyOf(members);
        localReads = List.copyOf(localReads);
        findings = List.copyOf(findings);
        notChecked = Stream.concat(notChecked.stream(), notExamined.stream())
                .distinct()
                .toList();
        notExamined = List.copyOf(notExamined);
        next = List.copyOf(next);
        lastResorts = List.copyOf(lastResorts);
    }

    /**
     * A problem or a remark.
     *
     * @param code its kind, which does not change between versions: {@code never-started}
     * @param harmful false for a remark about a healthy cluster
     * @param message one sentence with the names of the members
     * @param next the step that changes it; null if there is none to take now
     */
    public record Finding(
            String code,
            boolean harmful,
            String message,
            @Nullable String next) {}

    /**
     * One member.
     *
     * @param member its name
     * @param id its id in hexadecimal; null if unknown
     * @param endpoint its address
     * @param answers true if it reported its status as a member of this cluster
     * @param role "leader", "follower", "learner", "no leader", "no answer", "not asked", "never started" or "other cluster"
     * @param state its role, or why there is no status
     * @param term its raft term
     * @param index its raft index
     * @param lag the number of entries between the leader's index and its applied index; null if there is no leader
     * @param databaseBytes the size of its database file
     * @param version its version
     * @param alarms the alarms that it reports
     * @param askedNanos the duration of the request; null if it was not asked
     * @param ageNanos the age of its last status; null if it has not answered since this command started
     */
    public record Row(
            String member,
            @Nullable String id,
            String endpoint,
            boolean answers,
            String role,
            String state,
            @Nullable Long term,
            @Nullable Long index,
            @Nullable Long lag,
            @Nullable Long databaseBytes,
            @Nullable String version,
            List<String> alarms,
            @Nullable Long askedNanos,
            @Nullable Long ageNanos) {
        public Row {
            alarms = List.copyOf(alarms);
        }
    }

    /** Returns what this look should have seen and did not. */
    public List<String> missed() {
        return notChecked.stream().filter(text -> !notExamined.contains(text)).toList();
    }

    /** Returns true if it was seen that no majority exists. Members that are silent or were not asked could still have one. */
    public boolean quorumLost() {
        return findings.stream().anyMatch(finding -> finding.code().equals("no-quorum"));
    }

    /** The exit code: 0 healthy, 1 degraded or worse, 2 healthy except for parts that could not be checked, 3 if no member answers. */
    public int exit() {
        if (members.stream().noneMatch(Row::answers)) {
            return 3;
        }
        if (findings.stream().anyMatch(Finding::harmful)) {
            return 1;
        }
        return missed().isEmpty() ? 0 : 2;
    }
}
