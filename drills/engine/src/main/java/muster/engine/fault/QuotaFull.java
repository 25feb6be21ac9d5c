package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/** The database exceeds etcd's space quota: every member refuses writes until space is freed and the alarm disarmed. */
@JsonTypeName("quota-full")
public record QuotaFull() implements Fault {
    @Override
    public String id() {
        return "quota-full";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.FillQuota(member);
    }

    /** Every member answers and votes. */
    @Override
    public boolean takesVoter() {
        return false;
    }

    @Override
    public boolean stopsWrites() {
        return true;
    }

    @Override
    public String effectText() {
        return "large values are written through it until the space quota is full and every member refuses writes";
    }

    @Override
    public String recoveryText() {
        return "the large values are deleted, the history compacted, every member defragmented, the alarm disarmed";
    }
}
