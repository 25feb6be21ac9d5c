package muster.engine.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;

/** Lists the unrecovered faults of a run: those with a recorded intent whose node was not verified clean in the last check. */
final class UnrecoveredFaults {

    private UnrecoveredFaults() {}

    /** Describes each unrecovered fault that the ledger has not marked as recovered since, with the command to type. */
    static List<String> remedies(Evidence evidence, Set<Integer> closedFaults) {
        Map<Integer, String> left = new TreeMap<>();
        Map<Integer, Event.FaultIntended> intended = new TreeMap<>();
        evidence.journal().forEach(entry -> {
            if (entry.event() instanceof Event.FaultIntended fault) {
                intended.put(fault.injection(), fault);
                left.put(
                        fault.injection(),
                        "%s of %s on %s: %s".formatted(fault.fault(), fault.member(), fault.node(), fault.recover()));
            } else if (entry.event() instanceof Event.RecoveryVerified clean) {
                left.remove(clean.injection());
            } else if (entry.event() instanceof Event.RecoveryFailed unclean) {
                left.put(unclean.injection(), remedy(intended.get(unclean.injection()), unclean));
            }
        });
        left.keySet().removeAll(closedFaults);
        List<String> remedies = new ArrayList<>(left.values());
        evidence.events(Event.ActionIncomplete.class)
                .forEach(action -> remedies.add("%s: %s".formatted(action.what(), action.remedy())));
        return remedies;
    }

    private static String remedy(
            Event.@org.jspecify.annotations.Nullable FaultIntended fault, Event.RecoveryFailed unclean) {
        return fault == null
                ? "%s: %s".formatted(unclean.evidence(), unclean.remedy())
                : "%s of %s on %s (%s): %s"
                        .formatted(fault.fault(), fault.member(), fault.node(), unclean.evidence(), unclean.remedy());
    }
}
