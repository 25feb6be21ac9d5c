package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/** The process dies and its disk becomes unavailable. */
@JsonTypeName("lose-disk")
public record DiskLoss() implements Fault {
    @Override
    public String id() {
        return "lose-disk";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.LoseDisk(member);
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
        return "its process is killed (SIGKILL) and its data becomes unavailable";
    }

    @Override
    public String recoveryText() {
        return "the data is restored, unless the cluster was rebuilt without it";
    }
}
