package muster.engine.cluster;

import muster.engine.member.Member;

/**
 * An operator's action on one member, as the member's site implements it. Unlike a {@link ResolvedFault} it is not reverted at the end of
 * the drill, and it is idempotent.
 */
public sealed interface ResolvedAction {

    /** The member that the action applies to. */
    Member member();

    /** Promotes a standby to primary, at once and permanently. */
    record Promote(Member member) implements ResolvedAction {}

    /** Turns a former primary into a standby of the current one, with pg_rewind or a new base backup. */
    record Rejoin(Member member) implements ResolvedAction {}

    /** Replaces a standby's data with a new copy from its primary. */
    record Rebuild(Member member) implements ResolvedAction {}

    /** Removes a member that lost its data from the cluster, adds it again as an empty learner, and promotes it once it has caught up. */
    record Replace(Member member) implements ResolvedAction {}

    /** Cancels the commits that wait for a synchronous standby. Their clients receive success with a warning. */
    record CancelWaiting(Member member) implements ResolvedAction {}

    /** Saves a snapshot of all data on the member's node. */
    record Snapshot(Member member) implements ResolvedAction {}

    /**
     * Rebuilds a cluster that has permanently lost quorum from the most advanced surviving member. The given member is one of the
     * survivors.
     */
    record Recover(Member member) implements ResolvedAction {}

    /** Restores the cluster from the newest snapshot on the member's node. Discards every write made after the snapshot. */
    record Restore(Member member) implements ResolvedAction {}

    /** Creates a restore point. */
    record Mark(Member member) implements ResolvedAction {}

    /** Deletes every write of the run. */
    record DeleteRows(Member member) implements ResolvedAction {}

    /** Stops every server, and restores the member to the restore point. */
    record RestoreToMark(Member member) implements ResolvedAction {}
}
