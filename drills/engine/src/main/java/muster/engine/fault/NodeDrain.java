package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/** A node is cordoned, and its pods are evicted. */
@JsonTypeName("drain")
public record NodeDrain() implements Fault {
    @Override
    public String id() {
        return "drain";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.Drain(member);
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
        return "the node is cordoned, and its pods are evicted as their disruption budgets allow";
    }

    @Override
    public String recoveryText() {
        return "the node is uncordoned; evicted pods do not move back";
    }
}
