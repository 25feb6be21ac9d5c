package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Direction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/**
 * A packet filter on the member's node isolates it from its peers, its clients or both.
 *
 * @param from which side
 * @param direction which packets are dropped
 */
@JsonTypeName("isolate")
public record NetworkIsolation(CutScope from, Direction direction) implements Fault {
    @Override
    public String id() {
        return "isolate";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.Impair(member, from, direction);
    }

    /** A member that only clients cannot reach still votes. */
    @Override
    public boolean takesVoter() {
        return switch (from) {
            case PEERS, BOTH -> true;
            case CLIENTS -> false;
        };
    }

    /** A server that only its peers cannot reach still takes writes. */
    @Override
    public boolean stopsWrites() {
        return switch (from) {
            case CLIENTS, BOTH -> true;
            case PEERS -> false;
        };
    }

    @Override
    public String effectText() {
        return "a packet filter on its node drops %s between it and %s"
                .formatted(direction.describe(), from.describe());
    }

    @Override
    public String recoveryText() {
        return "the filter's own table is deleted; other rules are not touched";
    }
}
