package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/** The process is killed (SIGKILL), and stays dead until the recovery. */
@JsonTypeName("kill")
public record ProcessKill() implements Fault {
    @Override
    public String id() {
        return "kill";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.Kill(member);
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
    public String effectText() {
        return "its process is killed (SIGKILL)";
    }

    @Override
    public String recoveryText() {
        return "the process is started again with its data";
    }
}
