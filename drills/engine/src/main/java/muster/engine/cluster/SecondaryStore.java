package muster.engine.cluster;

import java.util.List;
import muster.engine.member.Member;
import muster.engine.member.Timers;
import org.jspecify.annotations.Nullable;

/**
 * A store on the same nodes as the drill's target store. The drill observes it but does not inject faults into it.
 *
 * @param store its driver; the caller that opened it must close it
 * @param members its members, in a stable order
 * @param timers its election timers; null if unknown
 */
public record SecondaryStore(
        Store store, List<Member> members, @Nullable Timers timers) {

    public SecondaryStore {
        members = List.copyOf(members);
    }
}
