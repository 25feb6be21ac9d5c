package muster.engine.drill;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.member.Member;
import org.jspecify.annotations.Nullable;

/** The target of a fault or an action, usually given by role. It is resolved to members when the step starts. */
public sealed interface Target {

    /** Describes the target: "the leader". */
    default String describe() {
        return switch (this) {
            case Leader any -> "the leader";
            case Follower any -> "a follower";
            case QuorumOfMembers any -> "the fewest members whose failure causes quorum loss, the leader first";
            case Minority any -> "as many members as the cluster can lose, the leader first";
            case Every every -> "every member";
            case Spared any -> "a member that survives the quorum loss";
            case Hit hit -> "the member that the enclosing fault hit";
            case Nth nth ->
                "the %s member".formatted(List.of("first", "second", "third").get(nth.number() - 1));
            case OfApplication of ->
                (of.pod() ? "a pod of " : "the node of ")
                        + (of.application().isEmpty() ? "the probed application" : of.application());
            case Named named -> named.member();
        };
    }

    /** The leader. */
    @JsonTypeName("leader")
    record Leader() implements Target {}

    /** One follower. */
    @JsonTypeName("follower")
    record Follower() implements Target {}

    /** The smallest number of members whose loss causes quorum loss, the leader first. */
    @JsonTypeName("quorum-of-members")
    record QuorumOfMembers() implements Target {}

    /** As many members as the cluster can lose without quorum loss, the leader first. */
    @JsonTypeName("minority")
    record Minority() implements Target {}

    /** Every member, the leader first. */
    @JsonTypeName("every")
    record Every() implements Target {}

    /** One member that is not part of {@link QuorumOfMembers}: the last one in the order with the leader first. */
    @JsonTypeName("spared")
    record Spared() implements Target {}

    /** The first target of the innermost fault around the step. */
    @JsonTypeName("hit")
    record Hit() implements Target {}

    /**
     * One member by its position in the site's order, so that a drill can cover all members of any cluster in turn.
     *
     * @param number from 1 to 3
     */
    @JsonTypeName("nth")
    record Nth(int number) implements Target {
        /** Checks the range of the number. */
        public Nth {
            if (number < 1 || number > 3) {
                throw new IllegalArgumentException("there is no member number " + number);
            }
        }
    }

    /**
     * One member by name.
     *
     * @param member its name
     */
    @JsonTypeName("named")
    record Named(String member) implements Target {}

    /**
     * A pod of an application, or its node. It is located once, before the plan, so that the fault hits what the operator has confirmed.
     *
     * @param application {@code NAMESPACE/NAME}; empty for that of the run's first probe
     * @param located null in a drill as it was read
     */
    @JsonTypeName("of-application")
    record OfApplication(
            String application, boolean pod, @Nullable Member located) implements Target {}
}
