package muster.engine.run;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.engine.cluster.ProgramStore;
import muster.engine.drill.Drill;
import muster.engine.evidence.Event;
import muster.engine.member.LeadershipView;
import muster.engine.member.StatusSample;
import muster.engine.member.StoreKind;
import muster.engine.plan.Redundancy;

/**
 * Decides what the steps of a drill wait for if the members are the user's own program. Such a cluster need not be healthy: what it fails
 * to do is for the checks to say, and is no reason to refuse the run.
 */
final class ProgramWatch {
    /** How long a step waits for a leader. */
    static final Duration ELECTION_LIMIT = Duration.ofSeconds(10);

    private final ProgramStore store;
    private final boolean needsLeader;
    private final boolean needsMessages;
    private boolean leaderless;
    private boolean skipping;

    ProgramWatch(ProgramStore store, Drill drill) {
        this.store = store;
        this.needsLeader = drill.workload().needsLeader();
        this.needsMessages = !drill.hasClients();
    }

    /** True if further steps would show nothing. */
    boolean hopeless() {
        return leaderless || store.failed() || (needsMessages && store.flooded());
    }

    /** True once a fault was left out. */
    boolean skipping() {
        return skipping;
    }

    /** True if the first step may begin without further waiting. */
    boolean started(LeadershipView view) {
        return StoreKind.of(store.name()).leader() == StoreKind.Leader.NONE || led(view);
    }

    /** True if a fault has no leader to wait for: there is one, or the program shows none. */
    boolean aimed(LeadershipView view) {
        return led(view) || !store.leaderSeen();
    }

    /** Notes that a fault which no other one encloses is due. Returns the events that say why, if it is the first one to be left out. */
    List<Event> faultDue(LeadershipView view, String step) {
        leaderless |= needsLeader && !led(view);
        if (skipping || !hopeless()) {
            return List.of();
        }
        skipping = true;
        String why = store.failed()
                ? "the program has failed"
                : store.flooded() && needsMessages
                        ? "the nodes flood each other with more messages than Muster records"
                        : store.leaderSeen() ? "the nodes agree on no leader" : "no node shows that it leads";
        return List.of(
                new Event.StepStarted(step, Event.StepStarted.SKIPPED, "this fault and all later ones"),
                new Event.StepEnded(step, "no further fault is injected", why));
    }

    /** All nodes run; and if the program shows its leader, they follow one. */
    Redundancy.State redundancy(LeadershipView view, int nodes) {
        Optional<String> absent = view.statusSamples().stream()
                .filter(sample -> sample.state() == null)
                .map(StatusSample::member)
                .findFirst();
        if (absent.isPresent()) {
            return new Redundancy.State(false, "%s does not run".formatted(absent.get()));
        }
        if (!store.leaderSeen()) {
            return new Redundancy.State(true, "all nodes run");
        }
        return view.leadership() instanceof LeadershipView.AgreedLeader agreed && agreed.supporters() == nodes
                ? new Redundancy.State(true, "all follow %s in term %d".formatted(agreed.leader(), agreed.term()))
                : new Redundancy.State(
                        false,
                        "not every node follows one leader: "
                                + view.states().entrySet().stream()
                                        .map(node -> "%s %s in term %d"
                                                .formatted(
                                                        node.getKey(),
                                                        node.getValue().leader() == null
                                                                ? "has none"
                                                                : "has "
                                                                        + node.getValue()
                                                                                .leader(),
                                                        node.getValue().term()))
                                        .collect(Collectors.joining(", ")));
    }

    private static boolean led(LeadershipView view) {
        return view.leadership() instanceof LeadershipView.AgreedLeader;
    }
}
