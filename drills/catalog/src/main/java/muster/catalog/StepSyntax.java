package muster.catalog;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import muster.engine.drill.Action;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.fault.Fault;
import muster.engine.fault.PodKill;
import muster.engine.shape.Choice;
import muster.engine.shape.Field;
import muster.engine.shape.FieldValues;
import muster.engine.shape.Fields;
import muster.engine.shape.FormattedShape;
import muster.engine.shape.Keyword;
import muster.engine.shape.ListShape;
import muster.engine.shape.LocatedValue;
import muster.engine.shape.NamedShape;
import muster.engine.shape.QuantityFormat;
import muster.engine.shape.ValueShape;

/** Defines the steps of the field {@code timeline}. */
final class StepSyntax {

    /** Such a fault may keep a transaction open, which holds back VACUUM in the whole database. */
    private static final Duration PROVOKE_LIMIT = Duration.ofSeconds(30);

    /** A step, which may contain further steps. */
    static final ValueShape<Step> STEP = new NamedShape<>("step", () -> StepSyntax.CHOICE);

    /**
     * Names of members must contain a digit. Names of roles contain none, so that a misspelt role is never mistaken
     * for a member.
     */
    private static final FormattedShape<Target> MEMBER = new FormattedShape<>(
            "the name of a member, which contains a digit, such as m2",
            Pattern.compile("^[A-Za-z0-9._-]*[0-9][A-Za-z0-9._-]*$"),
            name -> Optional.of(new Target.Named(name)));

    private static final Choice<String> APPLICATION = new Choice<>(
            "application",
            List.of(new Keyword.WithoutValue<>(
                    "probed", "The application of --application, or of the first probe.", "")),
            Map.of(),
            Optional.of(ProbeSyntax.APPLICATION_NAME));

    private static final Choice<Target> TARGET = new Choice<>(
            "target",
            List.of(
                    new Keyword.WithoutValue<>(
                            "leader", "The member that leads when the step begins.", new Target.Leader()),
                    new Keyword.WithoutValue<>(
                            "primary",
                            "The PostgreSQL server that accepts writes when the step begins.",
                            new Target.Leader()),
                    new Keyword.WithoutValue<>(
                            "follower", "One member that follows when the step begins.", new Target.Follower()),
                    new Keyword.WithoutValue<>(
                            "standby",
                            "One PostgreSQL server that follows the primary when the step begins.",
                            new Target.Follower()),
                    new Keyword.WithoutValue<>("every", "Every member, the leader first.", new Target.Every()),
                    new Keyword.WithoutValue<>(
                            "quorum",
                            "The fewest members whose failure causes quorum loss, the leader first.",
                            new Target.QuorumOfMembers()),
                    new Keyword.WithoutValue<>(
                            "minority",
                            "As many members as the cluster can lose, the leader first.",
                            new Target.Minority()),
                    new Keyword.WithoutValue<>(
                            "spared", "One member that the target quorum does not include.", new Target.Spared()),
                    new Keyword.WithoutValue<>("first", "The first member, in the site's order.", new Target.Nth(1)),
                    new Keyword.WithoutValue<>("second", "The second member.", new Target.Nth(2)),
                    new Keyword.WithoutValue<>("third", "The third member.", new Target.Nth(3)),
                    new Keyword.WithoutValue<>("hit", "The target of the enclosing inject step.", new Target.Hit()),
                    new Keyword.WithValue<>(
                            "node-of",
                            "The node with the most pods of an application.",
                            APPLICATION,
                            name -> new Target.OfApplication(name, false, null)),
                    new Keyword.WithValue<>(
                            "pod-of",
                            "One ready pod of an application, for the fault pod-kill.",
                            APPLICATION,
                            name -> new Target.OfApplication(name, true, null))),
            Map.of(),
            Optional.of(MEMBER));

    private static final Field<Fault> INJECT_FAULT = new Field<>("fault", "Fault to inject.", FaultSyntax.SHAPE);

    private static final Field<Target> INJECT_TARGET = new Field<>("target", "Members to break.", TARGET);

    private static final Field<Duration> INJECT_FOR =
            new Field<>("for", "How long the fault lasts.", QuantityFormat.LENGTH);

    private static final Field<List<LocatedValue<Step>>> INJECT_STEPS = new Field<>(
            "steps",
            "Steps to run during the fault; inner faults are reverted first.",
            new ListShape<>("step", STEP),
            Optional.of(List.of()));

    private static final Field<Boolean> INJECT_UNTIL = new Field<>(
            "until",
            "Condition that ends the fault before its time.",
            new Choice<>(
                    "condition",
                    List.of(new Keyword.WithoutValue<>(
                            "new-leader", "A majority follows a leader that the fault did not hit.", true))),
            Optional.of(false));

    private static final Field<Action> ACTION = new Field<>("do", "Fault to inject.", ActionSyntax.SHAPE);

    private static final Field<Target> ACTION_TARGET =
            new Field<>("target", "Member to act on, by its role before the fault.", TARGET);

    private static final Field<Duration> ACTION_WITHIN =
            new Field<>("within", "How long it may take; after that, the run fails.", QuantityFormat.LENGTH);

    private static final Field<Boolean> ACTION_TO = new Field<>(
            "to",
            "Where a restore ends; by default, where the archive does.",
            new Choice<>("point", List.of(new Keyword.WithoutValue<>("mark", "At the action mark.", true))),
            Optional.of(false));

    private static final Field<Boolean> AWAIT_REDUNDANCY = new Field<>(
            "redundancy",
            "Condition to wait for.",
            new Choice<>(
                    "redundancy",
                    List.of(new Keyword.WithoutValue<>(
                            "full", "Every voter answers, follows the same leader and has caught up.", true))));

    private static final Field<Duration> AWAIT_WITHIN =
            new Field<>("within", "Timeout; the run fails if it expires.", QuantityFormat.LENGTH);

    static final Choice<Step> CHOICE = new Choice<>(
            "step",
            List.of(
                    new Keyword.WithValue<>(
                            "steady",
                            "Nothing is done for this long; the load continues.",
                            QuantityFormat.LENGTH,
                            Step.Steady::new),
                    new Keyword.WithValue<>(
                            "inject",
                            "Injects a fault, holds it, and reverts it.",
                            new Fields<>(
                                    List.of(INJECT_FAULT, INJECT_TARGET, INJECT_FOR, INJECT_UNTIL, INJECT_STEPS),
                                    StepSyntax::inject),
                            step -> step),
                    new Keyword.WithValue<>(
                            "provoke",
                            "The workload's client program causes its own fault for this long. No server is touched.",
                            QuantityFormat.lengthUpTo(PROVOKE_LIMIT),
                            Step.Provoke::new),
                    new Keyword.WithValue<>(
                            "action",
                            "Performs an operator's action, which is not reverted.",
                            new Fields<>(List.of(ACTION, ACTION_TARGET, ACTION_WITHIN, ACTION_TO), StepSyntax::action),
                            step -> step),
                    new Keyword.WithValue<>(
                            "await",
                            "Waits for a condition.",
                            new Fields<>(List.of(AWAIT_REDUNDANCY, AWAIT_WITHIN), StepSyntax::await),
                            step -> step)));

    private StepSyntax() {}

    /** Returns the maximum duration of a step, including the whole time that it may wait. */
    static Duration longest(Step step) {
        return switch (step) {
            case Step.Steady _, Step.Provoke _ -> step.length();
            case Step.Perform action -> action.within();
            case Step.AwaitRedundancy await -> await.within();
            case Step.Inject inject -> {
                Duration inner = longest(inject.steps());
                yield inner.compareTo(inject.holds()) > 0 ? inner : inject.holds();
            }
        };
    }

    /** Returns the maximum duration of several consecutive steps. */
    static Duration longest(List<Step> steps) {
        return steps.stream().map(StepSyntax::longest).reduce(Duration.ZERO, Duration::plus);
    }

    private static Optional<Step> inject(FieldValues values) {
        boolean ofPod = values.get(INJECT_TARGET) instanceof Target.OfApplication of && of.pod();
        if (ofPod != (values.get(INJECT_FAULT) instanceof PodKill)) {
            values.refuse(
                    values.position(INJECT_TARGET),
                    "the fault pod-kill and the target {pod-of: NAMESPACE/NAME} go only with each other");
            return Optional.empty();
        }
        Duration holds = values.get(INJECT_FOR);
        List<Step> steps =
                values.get(INJECT_STEPS).stream().map(LocatedValue::value).toList();
        if (longest(steps).compareTo(holds) > 0) {
            values.refuse(
                    values.position(INJECT_STEPS),
                    "the inner steps take up to %s, longer than the %s for which the fault is held"
                            .formatted(QuantityFormat.describe(longest(steps)), QuantityFormat.describe(holds)));
            return Optional.empty();
        }
        return Optional.of(new Step.Inject(
                values.get(INJECT_FAULT), values.get(INJECT_TARGET), holds, steps, values.get(INJECT_UNTIL)));
    }

    private static Optional<Step> action(FieldValues values) {
        boolean toMark = values.get(ACTION_TO);
        if (toMark && !(values.get(ACTION) instanceof Action.Restore)) {
            values.refuse(values.position(ACTION_TO), "only the action restore takes to");
            return Optional.empty();
        }
        return Optional.of(new Step.Perform(
                toMark ? new Action.Restore(true) : values.get(ACTION),
                values.get(ACTION_TARGET),
                values.get(ACTION_WITHIN)));
    }

    private static Optional<Step> await(FieldValues values) {
        return Optional.of(new Step.AwaitRedundancy(values.get(AWAIT_WITHIN)));
    }
}
