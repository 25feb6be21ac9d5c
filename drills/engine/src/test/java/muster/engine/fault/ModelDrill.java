package muster.engine.fault;

import java.util.ArrayList;
import java.util.List;
import muster.engine.error.ClusterException;
import muster.engine.error.FakeError;
import muster.engine.fault.ModelWorld.Drill;

/**
 * One drill in the {@link ModelWorld}. Each phase succeeds, fails, succeeds without an answer, takes effect late, or is the last one before a
 * crash. A crashed process does nothing more; another instance models the process that recovers its faults.
 */
final class ModelDrill implements InjectionProtocol.Opener, InjectionProtocol.Closer {

    /** The process has crashed. In a real crash, no {@code finally} block would run either. */
    static final class Crash extends Error {
        private static final long serialVersionUID = 1L;

        Crash() {
            // Stack traces would take most of the time of an exploration.
            super("a crash of the model", null, false, false);
        }
    }

    /** Decides how each phase of one process ends, and what else happens before it. */
    interface Fates {

        /** True if the process has crashed. */
        boolean dead();

        /** Marks the process as crashed. */
        void die();

        /** Lets another event happen, or none. */
        void meanwhile();

        /** Chooses how a phase ends. The first option is success. */
        Fate of(List<Fate> ways);

        /** Delays a command, which reaches the node later. */
        void late(Runnable command);

        /** True if the node's guard checks the lock and the recovery timer before an injection. */
        boolean fenced();
    }

    /** How a phase ends. */
    enum Fate {
        DONE,
        NOT_DONE,
        NO_ANSWER,
        LATE,
        NOBODY_WAITS,
        WITHOUT_EFFECT,
        CRASH_BEFORE,
        CRASH_AFTER
    }

    // Created once, for the same reason.
    @SuppressWarnings("StaticAssignmentOfThrowable")
    private static final ClusterException UNREACHABLE = failure("the node cannot be reached");

    @SuppressWarnings("StaticAssignmentOfThrowable")
    private static final ClusterException NO_ANSWER = failure("no answer");

    @SuppressWarnings("StaticAssignmentOfThrowable")
    private static final ClusterException REFUSED = failure("the node says no");

    private final ModelWorld world;
    private final List<ModelWorld> targets;
    private final Drill drill;
    private final Fates fates;
    private boolean healed;

    /**
     * @param world the node of this fault
     * @param targets the nodes of all faults that are injected together, including its own
     */
    ModelDrill(ModelWorld world, List<ModelWorld> targets, Drill drill, Fates fates) {
        this.world = world;
        this.targets = List.copyOf(targets);
        this.drill = drill;
        this.fates = fates;
    }

    InjectionProtocol.Part part() {
        return new InjectionProtocol.Part(this, this);
    }

    @Override
    public void perform(InjectPhase stage) {
        switch (stage) {
            case INTEND -> step(List.of(Fate.NOT_DONE), () -> world.intend(drill));
            case ARM ->
                step(
                        List.of(Fate.NOT_DONE, Fate.NO_ANSWER, Fate.LATE, Fate.NOBODY_WAITS),
                        () -> demand(world.arm(drill, true)));
            case READ_BACK -> step(List.of(Fate.NOT_DONE), () -> demand(world.armed(drill)));
            case INJECT -> step(List.of(Fate.NOT_DONE, Fate.NO_ANSWER, Fate.LATE), this::inject);
            case PROVE ->
                step(List.of(Fate.NOT_DONE), () -> {
                    if (!world.wasBroken(drill)) {
                        world.blame("proved before it was done");
                    }
                });
        }
    }

    @Override
    public boolean perform(RecoverPhase stage) {
        List<Fate> remote = List.of(Fate.NOT_DONE, Fate.NO_ANSWER, Fate.LATE);
        try {
            switch (stage) {
                case HELD ->
                    step(List.of(Fate.NOT_DONE), () -> {
                        if (healed) {
                            world.blame("looked for the effect after the heal");
                        }
                    });
                case RECOVER ->
                    step(List.of(Fate.NOT_DONE, Fate.NO_ANSWER, Fate.LATE, Fate.WITHOUT_EFFECT), () -> {
                        world.heal(drill, true);
                        healed = true;
                    });
                case VERIFY -> step(List.of(Fate.NOT_DONE), () -> demand(world.clean(drill)));
                case DISARM -> step(remote, () -> demand(world.disarm(drill)));
                case CLOSE_ENTRY -> step(List.of(Fate.NOT_DONE), () -> world.markRecovered(drill));
            }
            return true;
        } catch (ClusterException e) {
            return stage == RecoverPhase.HELD || stage == RecoverPhase.RECOVER;
        }
    }

    @Override
    public void left(RecoverPhase stage) {}

    private void inject() {
        demand(world.inject(drill, fates.fenced()));
        if (!targets.stream().allMatch(target -> target.wasWaitedFor(drill))) {
            world.blame("broken before every node would heal");
        }
    }

    private void step(List<Fate> others, Runnable effect) {
        if (fates.dead()) {
            throw new Crash();
        }
        fates.meanwhile();
        List<Fate> ways = new ArrayList<>(List.of(Fate.DONE, Fate.CRASH_BEFORE, Fate.CRASH_AFTER));
        ways.addAll(others);
        switch (fates.of(ways)) {
            case DONE -> effect.run();
            case NOT_DONE -> throw UNREACHABLE;
            case NO_ANSWER -> {
                effect.run();
                throw NO_ANSWER;
            }
            case LATE -> {
                fates.late(effect);
                throw NO_ANSWER;
            }
            case NOBODY_WAITS -> demand(world.arm(drill, false));
            case WITHOUT_EFFECT -> world.heal(drill, false);
            case CRASH_BEFORE -> die();
            case CRASH_AFTER -> {
                effect.run();
                die();
            }
        }
    }

    private void die() {
        fates.die();
        throw new Crash();
    }

    private static void demand(boolean holds) {
        if (!holds) {
            throw REFUSED;
        }
    }

    private static ClusterException failure(String message) {
        return new ClusterException(FakeError.FAILED.with(message));
    }
}
