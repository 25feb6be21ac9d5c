package muster.engine.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import muster.engine.application.PlannedImpact;
import muster.engine.drill.Drill;
import muster.engine.drill.Step;
import muster.engine.member.Member;
import muster.engine.member.Prediction;
import muster.engine.workload.Variant;
import org.jspecify.annotations.Nullable;

/**
 * A preview of a drill on the current cluster. Creating it changes nothing.
 *
 * @param drill the drill's name
 * @param title its title
 * @param believes the hypothesis that it tests
 * @param site the site's name
 * @param members the voters
 * @param leader the current leader and its term
 * @param arithmetic a description of the quorum and the drill's effect on it
 * @param exceeds true if the drill exceeds the cluster's fault tolerance
 * @param prediction the predicted cost
 * @param faults every fault with all its commands; its targets are resolved again when the step starts
 * @param actions every action with its command; its target is resolved again when the step starts
 * @param length the total length of the drill's fixed time windows
 * @param tolerates for a drill that promotes a standby under the servers' own settings, what these guarantee
 * @param program what the workload's own client program does; null for a load of reads and writes
 * @param applications the cost for the owner's applications; null if the drill neither probes nor moves any
 */
public record Plan(
        String drill,
        String title,
        String believes,
        String site,
        List<Member> members,
        String leader,
        String arithmetic,
        boolean exceeds,
        Prediction prediction,
        @JsonProperty("harms") List<PlannedFault> faults,
        @JsonProperty("acts") List<PlannedAction> actions,
        Duration length,
        @Nullable String tolerates,
        @Nullable PlannedProgram program,
        @Nullable PlannedImpact applications) {

    public Plan {
        members = List.copyOf(members);
        faults = List.copyOf(faults);
        actions = List.copyOf(actions);
    }

    /** Returns a copy with the guarantee of the servers' settings. */
    Plan tolerating(String guarantee) {
        return new Plan(
                drill,
                title,
                believes,
                site,
                members,
                leader,
                arithmetic,
                exceeds,
                prediction,
                faults,
                actions,
                length,
                guarantee,
                program,
                applications);
    }

    /** Returns a copy with the cost for the applications. */
    public Plan costing(PlannedImpact impact) {
        return new Plan(
                drill,
                title,
                believes,
                site,
                members,
                leader,
                arithmetic,
                exceeds,
                prediction,
                faults,
                actions,
                length,
                tolerates,
                program,
                impact);
    }

    /**
     * One action.
     *
     * @param action its name
     * @param member its target, by the current roles
     * @param node the target's node
     * @param script the command that runs there
     */
    public record PlannedAction(@JsonProperty("act") String action, String member, String node, String script) {}

    /**
     * One fault.
     *
     * @param fault the fault's name
     * @param member its target, by the current roles
     * @param node the target's node
     * @param holds how long it stays open
     * @param recoversWithin the delay of the node's recovery timer, which is set before the fault is injected
     * @param inject the script that injects it
     * @param recover the script that reverts it
     */
    public record PlannedFault(
            String fault,
            String member,
            String node,
            Duration holds,
            @JsonProperty("healsWithin") Duration recoversWithin,
            String inject,
            @JsonProperty("heal") String recover) {}

    /**
     * A workload's own client program.
     *
     * @param kind the workload's kind
     * @param provokes its own fault, for each step that causes it
     * @param variants the variants that run side by side; empty if there is only one
     */
    public record PlannedProgram(String kind, List<String> provokes, List<Variant> variants) {

        /** Describes the program of a drill; empty if it has none. */
        public static Optional<PlannedProgram> of(Drill drill) {
            return drill.program()
                    .map(program -> new PlannedProgram(
                            program.kind(),
                            drill.steps(Step.Provoke.class).stream()
                                    .map(step -> "%s, for %d s"
                                            .formatted(
                                                    program.provocation().orElseThrow(),
                                                    step.length().toSeconds()))
                                    .toList(),
                            program.variants().size() > 1 ? program.variants() : List.of()));
        }
    }
}
