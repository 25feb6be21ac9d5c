package muster.engine.cluster;

import java.time.Duration;
import java.util.List;
import muster.engine.member.Member;

/** A fault that can be injected into one member and recovered, as the member's site implements it. */
public sealed interface ResolvedFault {

    /** The member that the fault applies to. */
    Member member();

    /** Kills the member's process with SIGKILL and prevents its supervisor from restarting it. */
    record Kill(Member member) implements ResolvedFault {}

    /** Stops the member's process in an orderly way with SIGTERM. It stays stopped. */
    record Terminate(Member member) implements ResolvedFault {}

    /** Freezes the member's process with SIGSTOP; its connections stay open. SIGCONT recovers it. */
    record Pause(Member member) implements ResolvedFault {}

    /**
     * Whatever a person does to the member's process by hand: kills, stops or suspends it. Injects nothing. Recovery starts or resumes the
     * process, and never decides which of two primaries wins.
     */
    record ByHand(Member member) implements ResolvedFault {}

    /**
     * Impairs the network between the member and one group of hosts, on the member's node.
     *
     * @param from the group of hosts
     * @param impairment what happens to the packets
     */
    record Impair(Member member, CutScope from, Impairment impairment) implements ResolvedFault {

        /** Drops all packets. */
        public Impair(Member member, CutScope from, Direction direction) {
            this(member, from, new Impairment.Drop(direction, 100));
        }
    }

    /**
     * Drops the packets between the member and some of its peers, on the member's node.
     *
     * @param from the peers, at least one
     * @param direction the direction of the dropped packets
     */
    record Cut(Member member, List<Member> from, Direction direction) implements ResolvedFault {
        public Cut {
            from = List.copyOf(from);
            if (from.isEmpty()) {
                throw new IllegalArgumentException("a link needs two different members");
            }
        }
    }

    /** Fills the store's database, through the member, up to the store's own space quota. Recovery deletes what was written. */
    record FillQuota(Member member) implements ResolvedFault {}

    /**
     * Fills the file system that holds the member's data to the last block, then makes the member allocate more. The process dies of
     * ENOSPC. Recovery frees the space and starts the process.
     */
    record FillDisk(Member member) implements ResolvedFault {}

    /**
     * Runs the server with changed settings, which take effect without a restart.
     *
     * @param lines one setting per line, in the syntax of the configuration file
     */
    record Configure(Member member, List<String> lines) implements ResolvedFault {
        public Configure {
            lines = List.copyOf(lines);
        }
    }

    /**
     * Shifts the clock that the member's process sees.
     *
     * @param by the shift: forward, or backward if negative
     */
    record ClockJump(Member member, Duration by) implements ResolvedFault {}

    /** Restarts the member's whole node in an orderly way, as an operator would. The node comes back without a recovery step. */
    record Reboot(Member member) implements ResolvedFault {}

    /** A person cuts the power of the member's node, and restores it later. Until then the node is unreachable. */
    record PowerCut(Member member) implements ResolvedFault {}

    /**
     * Takes down the member's whole node, as the other nodes see it. No packet from it reaches another machine. Its cluster server and the
     * processes in its containers are killed and not restarted. An administrator can still log in.
     */
    record LoseNode(Member member) implements ResolvedFault {}

    /**
     * Isolates the member's whole node: no packet from it reaches another machine, but everything on it keeps running. An administrator can
     * still log in.
     */
    record PartNode(Member member) implements ResolvedFault {}

    /**
     * Kills the member's process and removes its data. Recovery starts an empty member in its place, which copies the data. For a voting
     * member this needs a majority of the other members; for a standby it needs its primary.
     */
    record LoseData(Member member) implements ResolvedFault {}

    /**
     * Hands the member's role to another member, through the manager of the servers. No rollback is needed: the manager brings the member
     * back as a follower.
     *
     * @param others the candidates for the role, in order of preference
     */
    record Switchover(Member member, List<Member> others) implements ResolvedFault {
        public Switchover {
            others = List.copyOf(others);
        }
    }

    /**
     * Kills the member's process and takes its disk, with the data, offline. Recovery attaches the disk again, so that the fault can apply
     * to a majority. What was rebuilt without that disk in the meantime stays as it is.
     */
    record LoseDisk(Member member) implements ResolvedFault {}

    /** Restarts the server with a WAL archive; a timeout of 0 is none. */
    record Archive(Member member, long timeoutSeconds) implements ResolvedFault {}

    /** Promotes a standby while its primary runs. Recovery replaces its data by a copy of that primary's. */
    record SecondPrimary(Member member) implements ResolvedFault {}

    /** Deletes the pod that the member names, as {@code NAMESPACE/NAME}. Nothing reverts that. */
    record KillPod(Member member) implements ResolvedFault {}

    /** Cordons the member's node, so that its pods can be evicted. Recovery lifts the cordon. */
    record Drain(Member member) implements ResolvedFault {}

    /** Returns the fault's id, as in a drill. */
    default String id() {
        return switch (this) {
            // A person who stops a server by hand needs the permission to kill it.
            case Kill _, ByHand _ -> "kill";
            case Terminate _ -> "stop";
            case Pause _ -> "pause";
            case Impair impair -> impair.impairment().id();
            case Cut _ -> "cut";
            case FillQuota _ -> "quota-full";
            case FillDisk _ -> "disk-full";
            case Configure _ -> "settings";
            case Archive _ -> "archive";
            case ClockJump _ -> "clock-jump";
            case LoseData _ -> "lose-data";
            case LoseDisk _ -> "lose-disk";
            case Reboot _ -> "reboot";
            case PowerCut _ -> "power-cut";
            case LoseNode _ -> "node-loss";
            case KillPod _ -> "pod-kill";
            case Drain _ -> "drain";
            case PartNode _ -> "node-partition";
            case Switchover _ -> "switchover";
            case SecondPrimary _ -> "second-primary";
        };
    }
}
