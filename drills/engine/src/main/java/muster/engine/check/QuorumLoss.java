package muster.engine.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import muster.engine.call.Interval;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.member.Member;
import muster.engine.member.Quorum;
import muster.engine.member.StoreKind;

/**
 * The time in which a majority was verified as down. It starts with the last fault that was needed for the quorum loss, when that fault was
 * verified, and ends when the first recovery starts.
 *
 * @param window that time
 * @param dead the members with a fault
 * @param survivors the members without a fault
 */
public record QuorumLoss(Interval window, Set<String> dead, List<String> survivors) {

    /** Returns the quorum loss of a run; empty if there was none. */
    public static Optional<QuorumLoss> of(Evidence evidence) {
        if (evidence.facts().kind().leader() == StoreKind.Leader.PROMOTED) {
            return Optional.empty();
        }
        List<Evidence.FaultRecord> effectiveFaults = evidence.faults().stream()
                .filter(fault -> fault.verified() != null)
                .sorted(Comparator.comparingLong(fault -> effectiveNanos(fault)))
                .toList();
        int voters = evidence.facts().members().size();
        int fatal = voters - new Quorum(voters, voters).needed() + 1;
        List<String> dead = new ArrayList<>();
        long from = Long.MIN_VALUE;
        for (Evidence.FaultRecord fault : effectiveFaults) {
            if (!dead.contains(fault.member())) {
                dead.add(fault.member());
                from = effectiveNanos(fault);
            }
            if (dead.size() == fatal) {
                break;
            }
        }
        if (dead.size() < fatal) {
            return Optional.empty();
        }
        long to = recoveryBegins(evidence);
        if (to <= from) {
            return Optional.empty();
        }
        Set<String> affected =
                effectiveFaults.stream().map(Evidence.FaultRecord::member).collect(Collectors.toSet());
        List<String> survivors = evidence.facts().members().stream()
                .map(Member::name)
                .filter(name -> !affected.contains(name))
                .toList();
        return Optional.of(new QuorumLoss(new Interval(from, to), affected, survivors));
    }

    private static long effectiveNanos(Evidence.FaultRecord fault) {
        return Objects.requireNonNull(fault.verified()).toNanos();
    }

    /** Returns when the first recovery of a run started; the end of its journal if none did. */
    static long recoveryBegins(Evidence evidence) {
        return evidence.journal().stream()
                .filter(entry -> entry.event() instanceof Event.RecoveryStarted)
                .mapToLong(entry -> entry.atNanos())
                .min()
                .orElse(evidence.journal().getLast().atNanos());
    }
}
