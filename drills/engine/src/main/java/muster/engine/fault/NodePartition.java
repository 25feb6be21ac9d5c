package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/** The member's whole node is isolated, and its processes keep running. Clients on the node still reach it. */
@JsonTypeName("node-partition")
public record NodePartition() implements Fault {
    @Override
    public String id() {
        return "node-partition";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.PartNode(member);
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
        return "its whole node is isolated: a packet filter there drops all traffic to and from other machines";
    }

    @Override
    public String recoveryText() {
        return "the filter's own table is deleted; other rules are not touched";
    }
}
