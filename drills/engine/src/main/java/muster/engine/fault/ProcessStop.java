package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;
import muster.engine.member.Prediction;
import muster.engine.member.Timers;

/** The process shuts down cleanly (SIGTERM), as for a restart, and stays down until the recovery. */
@JsonTypeName("stop")
public record ProcessStop() implements Fault {
    @Override
    public String id() {
        return "stop";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.Terminate(member);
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
    public String effectText() {
        return "its process shuts down cleanly (SIGTERM)";
    }

    @Override
    public String recoveryText() {
        return "the process is started again with its data";
    }
}
