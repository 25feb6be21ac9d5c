package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.List;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Impairment;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;
import muster.engine.member.Prediction;
import muster.engine.member.Timers;

/**
 * Delays the member's outgoing packets, so that a round trip takes longer.
 *
 * @param to the affected links
 * @param latency the added delay
 * @param jitter the random variation of the delay; at most the latency
 */
@JsonTypeName("delay")
public record PacketDelay(CutScope to, Duration latency, Duration jitter) implements Fault {
    @Override
    public String id() {
        return "delay";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.Impair(member, to, new Impairment.Delay(latency, jitter));
    }

    /** Its messages still arrive. */
    @Override
    public boolean takesVoter() {
        return false;
    }

    @Override
    public boolean stopsWrites() {
        return false;
    }

    /** The delay lengthens one interval between heartbeats. After that heartbeats are as frequent as before. */
    @Override
    public Prediction cost(Timers timers, boolean leads) {
        boolean missed = addedLatency().plus(timers.heartbeat()).compareTo(timers.election()) >= 0;
        return leads && missed
                ? new Prediction.OneElection(timers)
                : new Prediction.NoGap(Prediction.NoGap.under(timers).most().plus(addedLatency()));
    }

    @Override
    public Duration addedLatency() {
        return latency.plus(jitter);
    }

    @Override
    public String effectText() {
        return "each round trip between it and %s takes %d ms longer%s"
                .formatted(
                        to.describe(),
                        latency.toMillis(),
                        jitter.isZero() ? "" : ", with a jitter of %d ms".formatted(jitter.toMillis()));
    }

    @Override
    public String recoveryText() {
        return "the queue that delays its packets is deleted; other queues and rules are not touched";
    }
}
