package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/** One pod of an application is deleted. */
@JsonTypeName("pod-kill")
public record PodKill() implements Fault {
    @Override
    public String id() {
        return "pod-kill";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.KillPod(member);
    }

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
        return "it is deleted with a grace period of 1 s";
    }

    @Override
    public String recoveryText() {
        return "nothing to revert: its controller creates another pod";
    }
}
