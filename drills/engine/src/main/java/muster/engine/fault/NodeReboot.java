package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;
import muster.engine.member.Prediction;
import muster.engine.member.Timers;

/** The node reboots cleanly, with all that runs on it. */
@JsonTypeName("reboot")
public record NodeReboot() implements Fault {

    /** Servers with much memory take minutes before their system starts. */
    private static final Duration AWAY = Duration.ofMinutes(5);

    @Override
    public String id() {
        return "reboot";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.Reboot(member);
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
    public Prediction cost(Timers timers, boolean leads) {
        return leads ? Prediction.Handover.of(timers) : Fault.super.cost(timers, leads);
    }

    @Override
    public Duration downtime() {
        return AWAY;
    }

    @Override
    public String effectText() {
        return "its node reboots cleanly";
    }

    @Override
    public String recoveryText() {
        return "the node comes back by itself";
    }
}
