package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/** Promotes a standby beside its primary. The recovery copies the primary again, so what the second one accepted is discarded. */
@JsonTypeName("second-primary")
public record SecondPrimaryFault() implements Fault {

    @Override
    public String id() {
        return "second-primary";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.SecondPrimary(member);
    }

    @Override
    public boolean takesVoter() {
        return true;
    }

    @Override
    public boolean stopsWrites() {
        return false;
    }

    @Override
    public String effectText() {
        return "it is promoted, and accepts writes beside the primary";
    }

    @Override
    public String recoveryText() {
        return "it becomes a new copy of the primary; what it accepted meanwhile is discarded";
    }
}
