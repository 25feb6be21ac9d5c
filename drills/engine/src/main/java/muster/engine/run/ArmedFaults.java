package muster.engine.run;

import java.util.List;
import muster.engine.fault.NodeFault;
import muster.engine.member.Member;

/**
 * Faults that last until the end of a run. The recovery timers of all of them are set before one step, and all are recovered after the last one.
 *
 * @param faults the faults, in an order that does not depend on which of them are injected. Their members may belong to any store of the site
 * @param injected the members whose faults are injected then; empty if a person may cause them
 * @param step the number of that step, from 1
 */
public record ArmedFaults(List<NodeFault> faults, List<Member> injected, int step) {

    /** No such faults. */
    public static final ArmedFaults NONE = byHand(List.of());

    public ArmedFaults {
        faults = List.copyOf(faults);
        injected = List.copyOf(injected);
    }

    /** Returns faults that a person may cause from the first step on. */
    public static ArmedFaults byHand(List<NodeFault> faults) {
        return new ArmedFaults(faults, List.of(), 1);
    }
}
