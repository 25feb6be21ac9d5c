package muster.engine.drill;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.fault.ChangedSettings;
import muster.engine.fault.DiskLoss;
import muster.engine.fault.Fault;
import muster.engine.fault.WalArchiving;

/** One step of a drill's timeline. */
public sealed interface Step {

    /** The fixed length of the step; zero for a step that waits for a condition. */
    Duration length();

    /** The maximum length of the step, as far as the drill defines it. */
    Duration atMost();

    /** Returns some steps and all those within them, an outer one first. */
    static Stream<Step> flatten(List<Step> steps) {
        return steps.stream()
                .flatMap(step -> step instanceof Inject inject
                        ? Stream.concat(Stream.of(step), flatten(inject.steps()))
                        : Stream.of(step));
    }

    /**
     * Only runs the load.
     *
     * @param length the length of the step
     */
    @JsonTypeName("steady")
    record Steady(Duration length) implements Step {
        @Override
        public Duration atMost() {
            return length;
        }
    }

    /**
     * Lets the workload's client program cause its own fault. That touches only the run's own clients, keys and tables, so no node has
     * anything to recover.
     *
     * @param length the length of the step
     */
    @JsonTypeName("provoke")
    record Provoke(Duration length) implements Step {
        @Override
        public Duration atMost() {
            return length;
        }
    }

    /**
     * Injects a fault, keeps it open while the inner steps run, and recovers it.
     *
     * @param fault the fault
     * @param target the members to inject it into
     * @param holds how long the fault stays open
     * @param steps the steps that run in the meantime; their own faults are recovered first
     * @param untilNewLeader true to end the fault as soon as a majority follows a leader that it did not hit
     */
    @JsonTypeName("inject")
    record Inject(Fault fault, Target target, Duration holds, List<Step> steps, boolean untilNewLeader)
            implements Step {
        public Inject {
            steps = List.copyOf(steps);
        }

        /** Creates a fault that lasts its whole time. */
        public Inject(Fault fault, Target target, Duration holds, List<Step> steps) {
            this(fault, target, holds, steps, false);
        }

        /** Returns the level of {@code synchronous_commit} that its fault sets; empty if it sets none. */
        public Optional<String> synchronousCommit() {
            return fault instanceof ChangedSettings changed
                            && !changed.synchronousCommit().isEmpty()
                    ? Optional.of(changed.synchronousCommit())
                    : Optional.empty();
        }

        /**
         * True if an inner step rebuilds the cluster without the disks that the fault takes offline. After that, keeping the fault open has
         * no purpose, so the step ends early.
         */
        public boolean superseded() {
            return (fault instanceof DiskLoss || fault instanceof WalArchiving)
                    && flatten(steps)
                            .anyMatch(step -> step instanceof Perform performed
                                    && (performed.action() instanceof Action.Recover
                                            || performed.action() instanceof Action.Restore));
        }

        @Override
        public Duration length() {
            Duration inner = steps.stream().map(Step::length).reduce(Duration.ZERO, Duration::plus);
            return inner.compareTo(holds) > 0 ? inner : holds;
        }

        @Override
        public Duration atMost() {
            Duration inner = steps.stream().map(Step::atMost).reduce(Duration.ZERO, Duration::plus);
            return inner.compareTo(holds) > 0 ? inner : holds;
        }
    }

    /**
     * Runs an operator's action on a member. It is not reverted. If it fails, the run stops and recovers the open faults.
     *
     * @param action the action
     * @param target the member
     * @param within the timeout
     */
    @JsonTypeName("action")
    record Perform(Action action, Target target, Duration within) implements Step {
        @Override
        public Duration length() {
            return Duration.ZERO;
        }

        @Override
        public Duration atMost() {
            return within;
        }
    }

    /**
     * Waits until every voter answers, follows the same leader and has no replication lag.
     *
     * @param within the timeout; if it expires, the run fails
     */
    @JsonTypeName("await-redundancy")
    record AwaitRedundancy(Duration within) implements Step {
        @Override
        public Duration length() {
            return Duration.ZERO;
        }

        @Override
        public Duration atMost() {
            return within;
        }
    }
}
