package muster.etcd;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;

/**
 * The fields of etcd's response to {@code Maintenance.Status}.
 *
 * @param revision the revision of its key-value store
 */
record EtcdMemberStatus(
        long cluster,
        long id,
        long leader,
        long term,
        long index,
        long applied,
        long revision,
        String version,
        long databaseBytes,
        boolean learner,
        List<String> errors) {

    /** The status of a member that refuses it. */
    static final EtcdMemberStatus UNKNOWN = new EtcdMemberStatus(0, 0, 0, 0, 0, 0, 0, "", 0, false, List.of());

    /** Why a status of kine is none of etcd. */
    static final StatusSample.Response KINE =
            new StatusSample.InvalidResponse("is kine, not etcd: it has no leader and no quorum to lose");

    private static final String NO_LEADER = "etcdserver: no leader";
    private static final Pattern ALARM = Pattern.compile("(?:memberID:(?<member>\\d+) )?alarm:(?<kind>\\w+) ?");

    /** Returns whether the server is kine, which K3s uses in front of another datastore. */
    boolean kine() {
        return cluster == 0 && leader == 0 && term == 0;
    }

    /** Converts this status to a sample. */
    StatusSample.Response response(Member member, MemberNames names) {
        if (kine()) {
            return KINE;
        }
        names.register(id, member.name());
        return new StatusSample.RaftSample(
                Long.toHexString(id),
                role(),
                leader == 0 ? null : names.of(leader),
                term,
                index,
                applied,
                version,
                databaseBytes,
                alarms(names));
    }

    /** Returns the alarms of the cluster, and the member's own errors. */
    List<String> alarms(MemberNames names) {
        return errors.stream()
                .filter(error -> !error.equals(NO_LEADER))
                .map(error -> alarm(error, names))
                .distinct()
                .toList();
    }

    StatusSample.Role role() {
        if (learner) {
            return StatusSample.Role.LEARNER;
        }
        if (leader == 0) {
            return StatusSample.Role.NO_LEADER;
        }
        return leader == id ? StatusSample.Role.LEADER : StatusSample.Role.FOLLOWER;
    }

    /** etcd formats an alarm as {@code memberID:1234 alarm:NOSPACE }; 3.4 may leave out the member. Any other error is returned unchanged. */
    private static String alarm(String error, MemberNames names) {
        Matcher alarm = ALARM.matcher(error);
        if (!alarm.matches()) {
            return error;
        }
        String kind = alarm.group("kind");
        // With this alarm, every member rejects writes, whichever member raised it.
        return kind.equals("NOSPACE") || alarm.group("member") == null
                ? kind
                : "%s of %s".formatted(kind, names.of(Long.parseUnsignedLong(alarm.group("member"))));
    }
}
