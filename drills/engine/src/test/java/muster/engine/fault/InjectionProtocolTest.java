package muster.engine.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.error.ClusterException;
import muster.engine.fault.ModelWorld.Drill;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Explores the order in which faults are injected and recovered, with the code that drills and {@code muster heal} use. Each run has up to two
 * crashes, lost answers or late commands (one if two nodes are affected). Between any two phases, a recovery timer or the lease can expire, and
 * a second drill can start.
 */
class InjectionProtocolTest {

    /** The conditions of an exploration. */
    private enum Setting {
        /** The node's guard refuses injections without a valid lock and recovery timer. A second drill starts as soon as the lease expires. */
        GUARDED,
        /** One drill without timeouts, on a node that accepts every command. The order itself must be correct. */
        UNGUARDED,
        /** Like {@link #GUARDED}, on a node that accepts every command. */
        UNFENCED,
        /** One drill that injects faults into two guarded nodes together. */
        PAIRED,
        /** The same drill, if it handled one node after the other. */
        IN_TURN;

        boolean fenced() {
            return switch (this) {
                case GUARDED, PAIRED, IN_TURN -> true;
                case UNGUARDED, UNFENCED -> false;
            };
        }

        int nodes() {
            return switch (this) {
                case GUARDED, UNGUARDED, UNFENCED -> 1;
                case PAIRED, IN_TURN -> 2;
            };
        }

        int troubles() {
            return nodes() == 1 ? 2 : 1;
        }
    }

    private record Explored(Set<String> wrong, long runs) {}

    @Test
    void standardOrder_leavesNoOpenOrUnrecordedFault() {
        Explored guarded = explore(InjectionProtocol.STANDARD, Setting.GUARDED);
        Explored unguarded = explore(InjectionProtocol.STANDARD, Setting.UNGUARDED);
        Explored paired = explore(InjectionProtocol.STANDARD, Setting.PAIRED);

        assertThat(guarded.wrong()).isEmpty();
        assertThat(unguarded.wrong()).isEmpty();
        assertThat(paired.wrong()).isEmpty();
        assertThat(paired.runs()).isGreaterThan(10_000);
        assertThat(guarded.runs()).isGreaterThan(10_000);
        assertThat(unguarded.runs()).isGreaterThan(500);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void swappedInjectPhases_causeViolation(int index) {
        List<InjectPhase> swapped = new ArrayList<>(List.of(InjectPhase.values()));
        Collections.swap(swapped, index, index + 1);

        assertThat(wrong(new InjectionProtocol(swapped, List.of(RecoverPhase.values()))))
                .isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void swappedRecoverPhases_causeViolation(int index) {
        List<RecoverPhase> swapped = new ArrayList<>(List.of(RecoverPhase.values()));
        Collections.swap(swapped, index, index + 1);

        assertThat(wrong(new InjectionProtocol(List.of(InjectPhase.values()), swapped)))
                .isNotEmpty();
    }

    @Test
    void nodesInTurn_areFaultedBeforeAllAreArmed() {
        assertThat(explore(InjectionProtocol.STANDARD, Setting.IN_TURN).wrong())
                .containsExactly("broken before every node would heal");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void swappedInjectPhasesOnTwoNodes_causeViolation(int index) {
        List<InjectPhase> swapped = new ArrayList<>(List.of(InjectPhase.values()));
        Collections.swap(swapped, index, index + 1);

        assertThat(explore(new InjectionProtocol(swapped, List.of(RecoverPhase.values())), Setting.PAIRED)
                        .wrong())
                .isNotEmpty();
    }

    @Test
    void missingGuardChecks_causeViolationWithSecondDrill() {
        assertThat(explore(InjectionProtocol.STANDARD, Setting.UNFENCED).wrong())
                .isNotEmpty();
    }

    private static Set<String> wrong(InjectionProtocol protocol) {
        Set<String> wrong = explore(protocol, Setting.UNGUARDED).wrong();
        return wrong.isEmpty() ? explore(protocol, Setting.GUARDED).wrong() : wrong;
    }

    private static Explored explore(InjectionProtocol protocol, Setting setting) {
        Set<String> wrong = new TreeSet<>();
        long runs = Choices.explore(choices -> {
            wrong.addAll(new Run(protocol, setting, choices).play());
            return wrong.isEmpty();
        });
        return new Explored(wrong, runs);
    }

    /** One run of drill A, with the events between its phases. */
    private static final class Run implements ModelDrill.Fates {

        private final InjectionProtocol protocol;
        private final Setting setting;
        private final Choices choices;
        private final List<ModelWorld> nodes;
        private final List<Runnable> pending = new ArrayList<>();
        private final ModelDrill second;
        private int troubles;
        private boolean dead;
        private boolean disturbed;

        Run(InjectionProtocol protocol, Setting setting, Choices choices) {
            this.protocol = protocol;
            this.setting = setting;
            this.choices = choices;
            this.troubles = setting.troubles();
            this.nodes = Stream.generate(ModelWorld::new).limit(setting.nodes()).toList();
            this.second = new ModelDrill(nodes.getFirst(), nodes, Drill.B, new Undisturbed());
            if (setting != Setting.UNGUARDED) {
                nodes.forEach(node -> pending.add(() -> node.deadline(Drill.A)));
            }
            if (setting == Setting.GUARDED || setting == Setting.UNFENCED) {
                pending.add(this::secondComes);
            }
        }

        Set<String> play() {
            try {
                perform();
            } catch (ClusterException | ModelDrill.Crash e) {
                if (!disturbed) {
                    blame("a drill that nothing disturbs fails");
                }
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            recover(this);
            recover(new Undisturbed());
            List.copyOf(pending).forEach(Runnable::run);
            recover(new Undisturbed());
            if (nodes.stream()
                    .anyMatch(node -> node.inLedger(Drill.A) || node.leftOnNode(Drill.A) || !node.clean(Drill.A))) {
                blame("something is left at the end");
            }
            return nodes.stream().flatMap(node -> node.wrong().stream()).collect(Collectors.toSet());
        }

        private void perform() throws InterruptedException {
            List<ModelDrill> faults = nodes.stream()
                    .map(node -> new ModelDrill(node, nodes, Drill.A, this))
                    .toList();
            Deque<ModelDrill> open = new ArrayDeque<>();
            try {
                if (setting == Setting.IN_TURN) {
                    for (ModelDrill fault : faults) {
                        protocol.open(List.of(fault.part()));
                        open.push(fault);
                    }
                } else {
                    protocol.open(faults.stream().map(ModelDrill::part).toList());
                    faults.forEach(open::push);
                }
            } finally {
                open.forEach(protocol::close);
            }
        }

        private void blame(String what) {
            nodes.getFirst().blame(what);
        }

        /** Recovers the open faults of the ledger, as {@code muster heal} does. */
        private void recover(ModelDrill.Fates fates) {
            dead = false;
            try {
                for (ModelWorld node : nodes.reversed()) {
                    if (node.inLedger(Drill.A)) {
                        protocol.close(new ModelDrill(node, nodes, Drill.A, fates));
                    }
                }
            } catch (ModelDrill.Crash e) {
                troubles = 0;
            }
        }

        private void secondComes() {
            nodes.getFirst().leaseRunsOut();
            if (!nodes.getFirst().acquire(Drill.B)) {
                return;
            }
            try {
                protocol.open(List.of(second.part()));
                pending.add(() -> protocol.close(second));
            } catch (ClusterException e) {
                blame("a drill that holds the lock is refused");
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void meanwhile() {
            int chosen = choices.of(1 + pending.size());
            if (chosen > 0) {
                disturbed = true;
                pending.remove(chosen - 1).run();
            }
        }

        @Override
        public ModelDrill.Fate of(List<ModelDrill.Fate> ways) {
            List<ModelDrill.Fate> open = new ArrayList<>(ways);
            if (!setting.fenced()) {
                open.remove(ModelDrill.Fate.LATE);
            }
            if (troubles == 0) {
                return ModelDrill.Fate.DONE;
            }
            ModelDrill.Fate fate = open.get(choices.of(open.size()));
            if (fate != ModelDrill.Fate.DONE) {
                disturbed = true;
                troubles--;
            }
            return fate;
        }

        @Override
        public void late(Runnable command) {
            pending.add(() -> {
                try {
                    command.run();
                } catch (ClusterException e) {
                    assertThat(e).hasMessage("the node says no");
                }
            });
        }

        @Override
        public boolean fenced() {
            return setting.fenced();
        }

        @Override
        public boolean dead() {
            return dead;
        }

        @Override
        public void die() {
            dead = true;
        }

        /** Every phase succeeds, and nothing happens in between. */
        private final class Undisturbed implements ModelDrill.Fates {

            @Override
            public void meanwhile() {}

            @Override
            public ModelDrill.Fate of(List<ModelDrill.Fate> ways) {
                return ways.getFirst();
            }

            @Override
            public void late(Runnable command) {
                command.run();
            }

            @Override
            public boolean fenced() {
                return setting.fenced();
            }

            @Override
            public boolean dead() {
                return false;
            }

            @Override
            public void die() {}
        }
    }
}
