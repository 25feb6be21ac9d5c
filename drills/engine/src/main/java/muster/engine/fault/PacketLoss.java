package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Direction;
import muster.engine.cluster.Impairment;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/**
 * A packet filter on the member's node drops some packets at random.
 *
 * @param to the affected links
 * @param percent how many, 1 to 99
 */
@JsonTypeName("loss")
public record PacketLoss(CutScope to, int percent) implements Fault {
    @Override
    public String id() {
        return "loss";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.Impair(member, to, new Impairment.Drop(Direction.BOTH, percent));
    }

    /** TCP retransmits lost packets. */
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
        return "a packet filter on its node drops %d %% of the packets between it and %s"
                .formatted(percent, to.describe());
    }

    @Override
    public String recoveryText() {
        return "the filter's own table is deleted; other rules are not touched";
    }
}
