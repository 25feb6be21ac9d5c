package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/** The member's whole node fails at once, with all its pods. */
@JsonTypeName("node-loss")
public record NodeLoss() implements Fault {
    @Override
    public String id() {
        return "node-loss";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.LoseNode(member);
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
        return "its node fails: it sends no packets, and its server process and all its containers are killed (SIGKILL)";
    }

    @Override
    public String recoveryText() {
        return "the packet filter is deleted and the server process started, whose kubelet starts the containers again";
    }
}
