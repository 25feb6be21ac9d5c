package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.Direction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;
import muster.engine.member.Prediction;
import muster.engine.member.Timers;

/**
 * A packet filter on the member's node cuts its links to some of its peers.
 *
 * @param from the peers to disconnect
 * @param direction which packets are dropped
 */
@JsonTypeName("cut")
public record LinkCut(PeerScope from, Direction direction) implements Fault {
    @Override
    public String id() {
        return "cut";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.Cut(
                member,
                switch (from) {
                    case ONE -> rest.subList(0, 1);
                    case REST -> rest;
                },
                direction);
    }

    /** A follower that cannot reach the leader does not count for the quorum. */
    @Override
    public boolean takesVoter() {
        return true;
    }

    @Override
    public boolean stopsWrites() {
        return false;
    }

    /** Followers that still reach the leader refuse their vote to the one that does not. */
    @Override
    public Prediction cost(Timers timers, boolean leads) {
        return switch (from) {
            case REST -> Fault.super.cost(timers, leads);
            case ONE -> Prediction.NoGap.under(timers);
        };
    }

    @Override
    public String effectText() {
        return "a packet filter on its node drops %s between it and %s"
                .formatted(
                        direction.describe(),
                        switch (from) {
                            case ONE -> "one peer";
                            case REST -> "every unaffected peer";
                        });
    }

    @Override
    public String recoveryText() {
        return "the filter's own table is deleted; other rules are not touched";
    }
}
