package muster.engine.drill;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * One option of a decision, and the runs that measure it.
 *
 * @param name what is chosen, after "Use": {@code 3 members}
 * @param drills the drills that measure it
 * @param members the number of members that the cluster must have; 0 if any number measures it
 * @param timers the timers that etcd must have, {@code stock} or {@code k3s}; empty if any measure it
 * @param synchronousCommit the level of {@code synchronous_commit} that must be in force; empty if any measures it
 * @param guarantee what it promises, whatever a run measures; empty if the drill does not say
 * @param drawback what it costs; empty if the drill does not say
 * @param mayLoseWrites true if it can lose acknowledged writes by design, so that a run without a loss was luck
 * @param variant the variant of the drill's workload that measures it; empty if the whole run does
 * @param onCluster true if the lab cannot run the drills that measure it
 */
public record DecisionOption(
        String name,
        List<String> drills,
        int members,
        String timers,
        String synchronousCommit,
        String guarantee,
        String drawback,
        boolean mayLoseWrites,
        String variant,
        boolean onCluster) {

    /** Creates an option that a whole run measures. */
    public DecisionOption(
            String name,
            List<String> drills,
            int members,
            String timers,
            String synchronousCommit,
            String guarantee,
            String drawback,
            boolean mayLoseWrites) {
        this(name, drills, members, timers, synchronousCommit, guarantee, drawback, mayLoseWrites, "", false);
    }

    public DecisionOption {
        drills = List.copyOf(drills);
    }

    /** Creates an option that states neither a guarantee nor a drawback. */
    public DecisionOption(String name, List<String> drills, int members, String timers, String synchronousCommit) {
        this(name, drills, members, timers, synchronousCommit, "", "", false);
    }

    DecisionOption measuredBy(String drill, boolean needsCluster) {
        return new DecisionOption(
                name,
                List.of(drill),
                members,
                timers,
                synchronousCommit,
                guarantee,
                drawback,
                mayLoseWrites,
                variant,
                needsCluster);
    }

    DecisionOption with(UnaryOperator<String> change) {
        return new DecisionOption(
                change.apply(name),
                drills,
                members,
                timers,
                synchronousCommit,
                guarantee.isEmpty() ? "" : change.apply(guarantee),
                drawback.isEmpty() ? "" : change.apply(drawback),
                mayLoseWrites,
                variant,
                onCluster);
    }
}
