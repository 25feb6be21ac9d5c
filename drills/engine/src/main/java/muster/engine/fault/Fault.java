package muster.engine.fault;

import java.time.Duration;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;
import muster.engine.member.Prediction;
import muster.engine.member.Timers;

/** One kind of fault, as data. A site decides which commands it takes. */
public sealed interface Fault
        permits ChangedSettings,
                ClockJump,
                WalArchiving,
                DataLoss,
                DiskLoss,
                DiskFull,
                QuotaFull,
                LinkCut,
                NetworkIsolation,
                NodeDrain,
                NodeLoss,
                NodePartition,
                NodeReboot,
                PacketDelay,
                PacketLoss,
                PodKill,
                PowerCut,
                ProcessKill,
                ProcessPause,
                ProcessStop,
                RequestedSwitchover,
                SecondPrimaryFault {

    /** The fault's name in a drill file. */
    String id();

    /**
     * Resolves the fault for one member.
     *
     * @param rest the members that the same step does not hit, the leader first if it is among them
     */
    ResolvedFault resolve(Member member, List<Member> rest);

    /** True if the fault takes the member away from its peers, so that it no longer counts for the quorum. */
    boolean takesVoter();

    /** True if the target accepts no writes during the fault. */
    boolean stopsWrites();

    /**
     * Predicts the write outage in a cluster that elects its leader and keeps its quorum.
     *
     * @param timers of these members
     * @param leads true if it hits the leader
     */
    default Prediction cost(Timers timers, boolean leads) {
        // Followers cannot distinguish a dead leader from a paused or isolated one.
        return leads && takesVoter() ? new Prediction.OneElection(timers) : Prediction.NoGap.under(timers);
    }

    /** The latency that the fault may add to a call. */
    default Duration addedLatency() {
        return Duration.ZERO;
    }

    /** How long the fault may make its node unreachable; zero if the node stays up. */
    default Duration downtime() {
        return Duration.ZERO;
    }

    /** True if a person injects and reverts the fault: {@link muster.engine.cluster.ManualStep}. */
    default boolean byHand() {
        return false;
    }

    /** Describes the effect on each target, after the member's name: "its process dies (SIGKILL)". */
    String effectText();

    /** Describes how the fault is reverted. */
    String recoveryText();
}
