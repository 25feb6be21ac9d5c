package muster.etcd;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import muster.engine.member.Quorum;
import muster.engine.member.StatusSample;

/** Describes the status of a cluster in a few words. */
record EtcdStatusText(Membership membership, RaftView raft, List<EtcdFinding> findings, MemberNames names) {

    String versions() {
        String versions = membership.members().stream()
                .map(MemberView::status)
                .filter(Objects::nonNull)
                .map(EtcdMemberStatus::version)
                .distinct()
                .collect(Collectors.joining(", "));
        return versions.isEmpty() ? "unknown" : versions;
    }

    /**
     * Returns the summary. It begins with "healthy" only if nothing is wrong and everything was checked.
     *
     * @param notChecked what could not be checked
     */
    String summary(List<String> notChecked) {
        Quorum quorum = raft.quorum();
        long answering = membership.members().stream()
                .filter(member -> member.votes() && member.answers())
                .count();
        if (membership.members().stream().noneMatch(MemberView::answers)) {
            return "no member answers";
        }
        EtcdFinding.Kind worst = findings.isEmpty()
                ? EtcdFinding.Kind.LEARNER
                : findings.getFirst().kind();
        if (!membership.listed()) {
            String answered = answering == 0 ? "only a learner answers" : "serves";
            return (worst.harmful() ? worst.headline() : answered) + ", voters unknown";
        }
        String tolerance = "tolerates %d more".formatted(quorum.tolerates());
        if (!worst.harmful()) {
            if (!notChecked.isEmpty()) {
                return "%d of %d voters queried, tolerates %d or more"
                        .formatted(answering, quorum.voters(), quorum.tolerates());
            }
            return worst.headline().isEmpty()
                    ? "healthy, " + tolerance
                    : "healthy, %s, %s".formatted(worst.headline(), tolerance);
        }
        return switch (worst) {
            case NO_QUORUM ->
                "no quorum: %d of %d answer, %s"
                        .formatted(
                                answering,
                                quorum.voters(),
                                answering < quorum.needed()
                                        ? "needs " + quorum.needed()
                                        : "and follow no common leader");
            case NOT_SERVING -> "%d of %d answer, and no read is served".formatted(answering, quorum.voters());
            case TWO_CLUSTERS, DATABASE_FULL, CORRUPT, DIFFERENT_DATA -> worst.headline();
            default -> quorum.held() ? worst.headline() + ", " + tolerance : worst.headline();
        };
    }

    /** Describes who leads. */
    String leadership() {
        if (raft.leaderId() == 0) {
            if (raft.serving()) {
                return "there is a leader; this user may not see it";
            }
            return membership.members().stream().anyMatch(member -> member.votes() && member.answers())
                    ? "no leader"
                    : "unknown: no voter answers";
        }
        if (!membership.listed()) {
            return "%s leads in term %d".formatted(names.of(raft.leaderId()), raft.term());
        }
        return "%s leads in term %d; %d of %d voters agree"
                .formatted(
                        names.of(raft.leaderId()),
                        raft.term(),
                        raft.followers().size(),
                        raft.quorum().voters());
    }

    /** Returns what a member is or does, in at most two words. */
    static String role(MemberView member) {
        EtcdMemberStatus status = member.status();
        if (status != null) {
            return switch (status.role()) {
                case LEADER -> "leader";
                case FOLLOWER -> "follower";
                case LEARNER -> "learner";
                case NO_LEADER -> "no leader";
            };
        }
        if (member.answers()) {
            return "no access";
        }
        if (member.foreign()) {
            return "other cluster";
        }
        if (!member.started()) {
            return "never started";
        }
        return member.answer() == null ? "not asked" : "no answer";
    }

    static String role(Membership.Reason reason) {
        return switch (reason) {
            case OTHER_CLUSTER -> "other cluster";
            case NOT_LISTED -> "removed";
            case UNKNOWN_ADDRESS -> "no member";
            case SAME_MEMBER -> "asked twice";
        };
    }

    /** Returns why a member reported no status. */
    static String why(StatusSample.Response failed) {
        return switch (failed) {
            case StatusSample.MemberState state -> throw new IllegalStateException("no failure: " + state);
            case StatusSample.ConnectionRefused closed -> closed.why();
            case StatusSample.TimedOut timedOut -> timedOut.why();
            case StatusSample.InvalidResponse invalid -> invalid.why();
        };
    }
}
