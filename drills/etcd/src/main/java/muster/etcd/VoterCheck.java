package muster.etcd;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import muster.engine.command.Suggestion;
import muster.engine.drill.Target;
import muster.engine.error.UserException;
import muster.engine.member.Member;

/**
 * Checks before a drill that the known members are the whole cluster, with the same rules as {@code muster status}. A member that was added and never
 * started, for example, changes how many may fail.
 */
public final class VoterCheck {

    private static final Duration DEADLINE = Duration.ofSeconds(3);

    private VoterCheck() {}

    /**
     * Asks every member. Ignores members that do not answer or follow no leader: the drill's own check refuses those.
     *
     * @param members the known members
     * @param next the suggested command for more information
     * @throws UserException if the cluster has other members, or if its members do not belong together
     */
    public static void require(EtcdStore store, List<Member> members, Suggestion next) throws InterruptedException {
        Membership membership = Membership.of(new MemberSurvey(members, store.query()).ask(DEADLINE));
        RaftView raft = RaftView.of(membership.members());
        for (EtcdFinding finding :
                EtcdDiagnosis.of(membership, raft, ProbedMembers.NONE, new Inspection(next), new MemberNames())) {
            if (forbids(finding.kind())) {
                throw new UserException(EtcdError.CLUSTER_UNHEALTHY.with(finding.message()), next);
            }
        }
        String unknown = membership.members().stream()
                .filter(member -> member.answer() == null)
                .map(MemberView::name)
                .collect(Collectors.joining(", "));
        if (!unknown.isEmpty()) {
            throw new UserException(
                    EtcdError.MEMBER_MISSING.with(membership.members().size(), members.size(), unknown), next);
        }
    }

    private static boolean forbids(EtcdFinding.Kind kind) {
        return switch (kind) {
            case TWO_CLUSTERS,
                    DIFFERENT_DATA,
                    OTHER_CLUSTER,
                    CATCHING_UP,
                    NEVER_STARTED,
                    REMOVED,
                    UNKNOWN_ADDRESS,
                    SAME_MEMBER,
                    LEARNER -> true;
            case NO_QUORUM,
                    NOT_SERVING,
                    DATABASE_FULL,
                    CORRUPT,
                    MEMBER_DOWN,
                    NO_LEADER,
                    ERROR,
                    NEAR_QUOTA,
                    DISK_FULL,
                    DISK_LOW,
                    FILE_DESCRIPTORS,
                    SLOW_DISK,
                    CERTIFICATE_EXPIRY,
                    CERTIFICATE_NEAR_EXPIRY,
                    READS_DENIED -> false;
        };
    }

    /** Suggests the same command for everything. */
    private record Inspection(Suggestion next) implements EtcdCommands {

        @Override
        public Suggestion start(Target member) {
            return next;
        }

        @Override
        public Suggestion log(Target member) {
            return next;
        }

        @Override
        public Suggestion etcdctl(List<Target> members, List<List<String>> calls) {
            return next;
        }

        @Override
        public Suggestion inspect(List<String> endpoints) {
            return next;
        }
    }
}
