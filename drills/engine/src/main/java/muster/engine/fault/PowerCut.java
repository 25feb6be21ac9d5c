package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/** The node loses power, so nothing on it shuts down cleanly. */
@JsonTypeName("power-cut")
public record PowerCut() implements Fault {

    /** Includes the time that a person needs to reach the machine. */
    private static final Duration AWAY = Duration.ofMinutes(15);

    @Override
    public String id() {
        return "power-cut";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.PowerCut(member);
    }

    @Override
    public boolean takesVoter() {
        return true;
    }

    @Override
    public boolean stopsWrites() {
        return true;
    }

    @Override
    public Duration downtime() {
        return AWAY;
    }

    @Override
    public boolean byHand() {
        return true;
    }

    @Override
    public String effectText() {
        return "its node is switched off by hand";
    }

    @Override
    public String recoveryText() {
        return "the node is switched on again by hand";
    }
}
