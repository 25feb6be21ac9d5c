package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/** The process dies and its data is gone with its disk. */
@JsonTypeName("lose-data")
public record DataLoss() implements Fault {
    @Override
    public String id() {
        return "lose-data";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.LoseData(member);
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
        return "its process is killed (SIGKILL) and its data is deleted";
    }

    @Override
    public String recoveryText() {
        return "it is replaced by an empty one, which copies the data from the others";
    }
}
