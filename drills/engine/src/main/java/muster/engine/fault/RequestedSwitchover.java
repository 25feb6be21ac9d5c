package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/** The manager of the servers, such as Patroni, switches over to a standby. */
@JsonTypeName("switchover")
public record RequestedSwitchover() implements Fault {
    @Override
    public String id() {
        return "switchover";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.Switchover(member, rest);
    }

    /** The server continues as a standby. */
    @Override
    public boolean takesVoter() {
        return false;
    }

    @Override
    public boolean stopsWrites() {
        return false;
    }

    @Override
    public String effectText() {
        return "a switchover is requested from the servers' manager";
    }

    @Override
    public String recoveryText() {
        return "nothing to revert: the manager makes it a standby";
    }
}
